package io.fencegate.client.replay;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.PayloadEncodingDecoder;
import io.fencegate.codecs.wire.ReplayBegunDecoder;
import io.fencegate.codecs.wire.ReplayOffsetDecoder;
import io.fencegate.codecs.wire.ReplayProgressDecoder;
import io.fencegate.codecs.wire.ReplayedRecordDecoder;
import io.fencegate.core.grant.PayloadCrc;
import org.agrona.DirectBuffer;

/**
 * Decodes a gateway's replay messages.
 *
 * <p>Runs on the client's thread; does not allocate.
 */
final class ReplayAdapter {
    /** Receives the decoded messages. */
    interface Listener {
        /** The gateway has accepted the request. */
        void onStarted(long journalId, long generation);

        /** The next record, as a reused view that includes the payload. */
        void onRecord(ReplayedRecord record, int payloadCrc);

        /** Every requested record up to a position was sent. The other values are those of {@code ReplayProgress}. */
        void onProgress(long position, long positionEnd, long generationTrimmed);

        /** Whether the replay starts at the oldest retained record, and retention has removed earlier ones. */
        void onHistory(boolean isMissing);
    }

    private final ReplayBegunDecoder begun = new ReplayBegunDecoder();
    private final ReplayedRecordDecoder replayed = new ReplayedRecordDecoder();
    private final ReplayProgressDecoder progress = new ReplayProgressDecoder();
    private final ReplayOffsetDecoder offsets = new ReplayOffsetDecoder();
    private final ReplayedRecord record = new ReplayedRecord();
    private final Listener listener;
    private long offsetNext = WireLimits.NO_OFFSET;

    ReplayAdapter(final Listener listener) {
        this.listener = listener;
    }

    /** Offsets do not carry over to the next connection. */
    void reset() {
        offsetNext = WireLimits.NO_OFFSET;
    }

    /** Returns false if the message is unknown or malformed. */
    boolean onMessage(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int body, final int bodyLength) {
        return switch (header.templateId()) {
            case ReplayedRecordDecoder.TEMPLATE_ID -> onRecord(header, buffer, body, bodyLength);
            case ReplayBegunDecoder.TEMPLATE_ID -> onBegun(header, buffer, body);
            case ReplayProgressDecoder.TEMPLATE_ID -> onProgress(header, buffer, body);
            case ReplayOffsetDecoder.TEMPLATE_ID -> onOffset(header, buffer, body);
            default -> false;
        };
    }

    private boolean onRecord(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int body, final int bodyLength) {
        final int payload = header.blockLength() + PayloadEncodingDecoder.varDataEncodingOffset();
        if (header.blockLength() < ReplayedRecordDecoder.BLOCK_LENGTH || payload > bodyLength) {
            return false;
        }
        replayed.wrap(buffer, body, header.blockLength(), header.version());
        final int payloadLength = replayed.payloadLength();
        if (payloadLength < 0 || payloadLength > bodyLength - payload) {
            return false;
        }
        record.identity(replayed.token(), replayed.sequence(), replayed.generation(), replayed.position());
        record.content(replayed.timestampNs(), buffer, body + payload, payloadLength);
        record.isDeletion(PayloadCrc.isDeletion((int) replayed.payloadCrc(), payloadLength));
        record.offset(record.isDeletion() ? WireLimits.NO_OFFSET : offsetNext);
        offsetNext = record.offset() < 0 ? WireLimits.NO_OFFSET : record.offset() + 1;
        listener.onRecord(record, (int) replayed.payloadCrc());
        return true;
    }

    private boolean onOffset(final MessageHeaderDecoder header, final DirectBuffer buffer, final int body) {
        if (header.blockLength() < ReplayOffsetDecoder.BLOCK_LENGTH) {
            return false;
        }
        offsets.wrap(buffer, body, header.blockLength(), header.version());
        offsetNext = Math.max(offsets.recordOffset(), WireLimits.NO_OFFSET);
        listener.onHistory(offsets.isHistoryMissing() != 0);
        return true;
    }

    private boolean onBegun(final MessageHeaderDecoder header, final DirectBuffer buffer, final int body) {
        if (header.blockLength() < ReplayBegunDecoder.BLOCK_LENGTH) {
            return false;
        }
        begun.wrap(buffer, body, header.blockLength(), header.version());
        listener.onStarted(begun.journalId(), begun.generation());
        return true;
    }

    private boolean onProgress(final MessageHeaderDecoder header, final DirectBuffer buffer, final int body) {
        if (header.blockLength() < ReplayProgressDecoder.BLOCK_LENGTH) {
            return false;
        }
        progress.wrap(buffer, body, header.blockLength(), header.version());
        listener.onProgress(progress.position(), progress.positionEnd(), progress.generationTrimmed());
        return true;
    }
}

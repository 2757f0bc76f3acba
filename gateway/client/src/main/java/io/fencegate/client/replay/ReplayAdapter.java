package io.fencegate.client.replay;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.PayloadEncodingDecoder;
import io.fencegate.codecs.wire.ReplayBegunDecoder;
import io.fencegate.codecs.wire.ReplayEndedDecoder;
import io.fencegate.codecs.wire.ReplayOffsetDecoder;
import io.fencegate.codecs.wire.ReplayProgressDecoder;
import io.fencegate.codecs.wire.ReplayedRecordDecoder;
import io.fencegate.codecs.wire.RequestRefusedDecoder;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Decodes a gateway's replay messages. It reports an undecodable message to the handler instead of throwing.
 *
 * <p>Runs on the client's thread; does not allocate.
 */
final class ReplayAdapter implements FragmentHandler {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReplayBegunDecoder begun = new ReplayBegunDecoder();
    private final ReplayedRecordDecoder replayed = new ReplayedRecordDecoder();
    private final ReplayProgressDecoder progress = new ReplayProgressDecoder();
    private final ReplayOffsetDecoder offsets = new ReplayOffsetDecoder();
    private final ReplayEndedDecoder ended = new ReplayEndedDecoder();
    private final ReplayedRecord record = new ReplayedRecord();
    private final RequestRefusedDecoder refused = new RequestRefusedDecoder();
    private final ReplayResponseHandler responseHandler;
    private final Consumer<Verdict> refusals;
    private long offsetNext = WireLimits.NO_OFFSET;

    /** Passes replay messages to the handler, and the verdict of a {@code RequestRefused} to {@code refusals}. */
    ReplayAdapter(final ReplayResponseHandler responseHandler, final Consumer<Verdict> refusals) {
        this.responseHandler = responseHandler;
        this.refusals = refusals;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header ignored) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            responseHandler.onUnreadable("length=" + length);
            return;
        }
        header.wrap(buffer, offset);
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        final int bodyLength = length - MessageHeaderDecoder.ENCODED_LENGTH;
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.blockLength() > bodyLength
                || !dispatch(buffer, body, bodyLength)) {
            responseHandler.onUnreadable("schemaId=" + header.schemaId() + " templateId=" + header.templateId()
                    + " version=" + header.version() + " length=" + length);
        }
    }

    private boolean dispatch(final DirectBuffer buffer, final int body, final int bodyLength) {
        switch (header.templateId()) {
            case ReplayedRecordDecoder.TEMPLATE_ID:
                return onRecord(buffer, body, bodyLength);
            case ReplayBegunDecoder.TEMPLATE_ID:
                return onBegun(buffer, body);
            case ReplayProgressDecoder.TEMPLATE_ID:
                return onProgress(buffer, body);
            case ReplayOffsetDecoder.TEMPLATE_ID:
                return onOffset(buffer, body);
            case ReplayEndedDecoder.TEMPLATE_ID:
                return onEnded(buffer, body);
            case RequestRefusedDecoder.TEMPLATE_ID:
                return onRefused(buffer, body);
            default:
                return false;
        }
    }

    private boolean onRecord(final DirectBuffer buffer, final int body, final int bodyLength) {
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
        responseHandler.onRecord(record, (int) replayed.payloadCrc());
        return true;
    }

    private boolean onOffset(final DirectBuffer buffer, final int body) {
        if (header.blockLength() < ReplayOffsetDecoder.BLOCK_LENGTH) {
            return false;
        }
        offsets.wrap(buffer, body, header.blockLength(), header.version());
        offsetNext = Math.max(offsets.recordOffset(), WireLimits.NO_OFFSET);
        responseHandler.onHistory(offsets.isHistoryMissing() != 0);
        return true;
    }

    private boolean onBegun(final DirectBuffer buffer, final int body) {
        if (header.blockLength() < ReplayBegunDecoder.BLOCK_LENGTH) {
            return false;
        }
        begun.wrap(buffer, body, header.blockLength(), header.version());
        responseHandler.onStarted(begun.journalId(), begun.generation());
        return true;
    }

    private boolean onProgress(final DirectBuffer buffer, final int body) {
        if (header.blockLength() < ReplayProgressDecoder.BLOCK_LENGTH) {
            return false;
        }
        progress.wrap(buffer, body, header.blockLength(), header.version());
        responseHandler.onProgress(progress.position(), progress.positionEnd(), progress.generationTrimmed());
        return true;
    }

    private boolean onEnded(final DirectBuffer buffer, final int body) {
        if (header.blockLength() < ReplayEndedDecoder.BLOCK_LENGTH) {
            return false;
        }
        ended.wrap(buffer, body, header.blockLength(), header.version());
        final Verdict verdict = Verdict.ofCode(ended.verdict());
        if (verdict == null || verdict.isSuccess() && verdict != Verdict.FOUND) {
            return false;
        }
        responseHandler.onEnded(verdict, ended.positionFirst());
        return true;
    }

    private boolean onRefused(final DirectBuffer buffer, final int body) {
        if (header.blockLength() < RequestRefusedDecoder.BLOCK_LENGTH) {
            return false;
        }
        refused.wrap(buffer, body, header.blockLength(), header.version());
        final Verdict verdict = Verdict.ofCode(refused.verdict());
        if (verdict == null || verdict.isSuccess()) {
            return false;
        }
        refusals.accept(verdict);
        return true;
    }
}

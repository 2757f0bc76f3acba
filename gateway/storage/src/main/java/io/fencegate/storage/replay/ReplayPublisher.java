package io.fencegate.storage.replay;

import io.aeron.ExclusivePublication;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReplayBegunEncoder;
import io.fencegate.codecs.wire.ReplayEndedEncoder;
import io.fencegate.codecs.wire.ReplayProgressEncoder;
import io.fencegate.codecs.wire.ReplayedRecordEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.transport.PendingMessage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes one client's replay messages one at a time, and keeps each until it is sent.
 *
 * <p>The replay agent's thread; does not allocate.
 */
final class ReplayPublisher {
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ReplayBegunEncoder begun = new ReplayBegunEncoder();
    private final ReplayedRecordEncoder replayed = new ReplayedRecordEncoder();
    private final ReplayProgressEncoder progress = new ReplayProgressEncoder();
    private final ReplayEndedEncoder ended = new ReplayEndedEncoder();
    private final PendingMessage pending;
    private final UnsafeBuffer message;

    ReplayPublisher(final ExclusivePublication publication) {
        pending = new PendingMessage(publication, WireLimits.MESSAGE_LENGTH_MAX);
        message = pending.message();
    }

    /** Sends the pending message. Returns false under back pressure; no other message may be put until it succeeds. */
    boolean flush() {
        return pending.flush();
    }

    void putBegun(final long journalId, final long generation) {
        begun.wrapAndApplyHeader(message, 0, header).journalId(journalId).generation(generation);
        pending.put(begun.encodedLength());
    }

    void putRecord(final RecordView record) {
        final DirectBuffer payload = record.bytes();
        replayed.wrapAndApplyHeader(message, 0, header)
                .token(record.token())
                .sequence(record.sequence())
                .generation(record.generation())
                .position(record.position())
                .timestampNs(record.timestampNs())
                .payloadCrc(Integer.toUnsignedLong(record.payloadCrc()))
                .putPayload(payload, 0, payload.capacity());
        pending.put(replayed.encodedLength());
    }

    void putProgress(final long position, final long positionEnd, final long generationTrimmed) {
        progress.wrapAndApplyHeader(message, 0, header)
                .position(position)
                .positionEnd(positionEnd)
                .generationTrimmed(generationTrimmed);
        pending.put(progress.encodedLength());
    }

    void putEnded(final Verdict verdict, final long positionFirst) {
        ended.wrapAndApplyHeader(message, 0, header)
                .positionFirst(positionFirst)
                .verdict((short) verdict.code());
        pending.put(ended.encodedLength());
    }
}

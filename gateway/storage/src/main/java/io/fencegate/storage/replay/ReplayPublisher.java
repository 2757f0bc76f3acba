package io.fencegate.storage.replay;

import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReplayBegunEncoder;
import io.fencegate.codecs.wire.ReplayEndedEncoder;
import io.fencegate.codecs.wire.ReplayOffsetEncoder;
import io.fencegate.codecs.wire.ReplayProgressEncoder;
import io.fencegate.codecs.wire.ReplayedRecordEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.recovery.RecordView;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the messages of a replay. Each method returns the message's length without its header.
 *
 * <p>The replay agent's thread; does not allocate.
 */
final class ReplayPublisher {
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ReplayBegunEncoder begun = new ReplayBegunEncoder();
    private final ReplayedRecordEncoder replayed = new ReplayedRecordEncoder();
    private final ReplayOffsetEncoder offsets = new ReplayOffsetEncoder();
    private final ReplayProgressEncoder progress = new ReplayProgressEncoder();
    private final ReplayEndedEncoder ended = new ReplayEndedEncoder();
    private final UnsafeBuffer message;

    ReplayPublisher(final UnsafeBuffer message) {
        this.message = message;
    }

    int begun(final long journalId, final long generation) {
        return begun.wrapAndApplyHeader(message, 0, header)
                .journalId(journalId)
                .generation(generation)
                .encodedLength();
    }

    int record(final RecordView record) {
        final DirectBuffer payload = record.bytes();
        return replayed.wrapAndApplyHeader(message, 0, header)
                .token(record.token())
                .sequence(record.sequence())
                .generation(record.generation())
                .position(record.position())
                .timestampNs(record.timestampNs())
                .payloadCrc(Integer.toUnsignedLong(record.payloadCrc()))
                .putPayload(payload, 0, payload.capacity())
                .encodedLength();
    }

    int offset(final long offset, final boolean isHistoryMissing) {
        return offsets.wrapAndApplyHeader(message, 0, header)
                .recordOffset(offset)
                .isHistoryMissing((short) (isHistoryMissing ? 1 : 0))
                .encodedLength();
    }

    int progress(final long position, final long positionEnd, final long generationTrimmed) {
        return progress.wrapAndApplyHeader(message, 0, header)
                .position(position)
                .positionEnd(positionEnd)
                .generationTrimmed(generationTrimmed)
                .encodedLength();
    }

    int ended(final Verdict verdict, final long positionFirst) {
        return ended.wrapAndApplyHeader(message, 0, header)
                .positionFirst(positionFirst)
                .verdict((short) verdict.code())
                .encodedLength();
    }
}

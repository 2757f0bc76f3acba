package io.fencegate.replica.log;

import static io.fencegate.replica.log.BatchDescriptor.BARRIER_OFFSET;
import static io.fencegate.replica.log.BatchDescriptor.HEADER_LENGTH;
import static io.fencegate.replica.log.BatchDescriptor.JOURNAL_ID_OFFSET;
import static io.fencegate.replica.log.BatchDescriptor.PREVIOUS_FINGERPRINT_OFFSET;
import static io.fencegate.replica.log.BatchDescriptor.PREVIOUS_POSITION_OFFSET;
import static io.fencegate.replica.log.BatchDescriptor.SNAPSHOT_FORMAT;
import static io.fencegate.replica.log.BatchDescriptor.SNAPSHOT_IN_BATCH_FORMAT;
import static io.fencegate.replica.log.BatchDescriptor.SNAPSHOT_RETIRED_FORMAT;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.state.ReplicaState;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A snapshot of a replicated gateway. The state itself is in the journal, which is synced up to this point first.
 *
 * @param point the last record that the log had delivered
 * @param writerSession the cluster session whose entries count, or {@link #NO_SESSION}
 * @param partialBatch the records after {@code point} of an atomic batch whose rest follows in the log; usually empty
 * @param isRetired whether a resize has ended the log, so that no leader serves
 */
public record ReplicaSnapshot(LogPoint point, long writerSession, DirectBuffer partialBatch, boolean isRetired) {
    public static final long NO_SESSION = -1;

    /** The state at the start of the log. */
    public static final ReplicaSnapshot NONE = new ReplicaSnapshot(LogPoint.NONE, NO_SESSION);

    private static final int PARTIAL_BATCH_OFFSET = HEADER_LENGTH + Integer.BYTES;

    /** Creates a snapshot that is not inside an atomic batch. */
    public ReplicaSnapshot(final LogPoint point, final long writerSession) {
        this(point, writerSession, new UnsafeBuffer(new byte[0]), false);
    }

    /** Takes a snapshot of a state whose journal is synced. */
    public static ReplicaSnapshot of(final ReplicaState state, final long writerSession) {
        return new ReplicaSnapshot(state.logged(), writerSession, state.partialBatch(), false);
    }

    /** Returns a copy for a retired log. The rest of an atomic batch can no longer follow. */
    public ReplicaSnapshot retired() {
        return new ReplicaSnapshot(point, writerSession, NONE.partialBatch, true);
    }

    /** Returns whether a snapshot's first {@code length} bytes are all of it. */
    public static boolean isComplete(final DirectBuffer buffer, final int offset, final int length) {
        if (!isInBatch(buffer, offset, length)) {
            return length > 0;
        }
        return length >= PARTIAL_BATCH_OFFSET
                && length - PARTIAL_BATCH_OFFSET >= buffer.getInt(offset + HEADER_LENGTH, LITTLE_ENDIAN);
    }

    private static boolean isInBatch(final DirectBuffer buffer, final int offset, final int length) {
        return length >= Integer.BYTES && buffer.getInt(offset, LITTLE_ENDIAN) == SNAPSHOT_IN_BATCH_FORMAT;
    }

    /**
     * Decodes a complete snapshot.
     *
     * @throws io.fencegate.replica.state.UnfitMemberException if a newer release wrote it
     */
    public static ReplicaSnapshot decode(final DirectBuffer buffer, final int offset, final int length) {
        final boolean isInBatch = isInBatch(buffer, offset, length);
        final boolean isRetired =
                length >= Integer.BYTES && buffer.getInt(offset, LITTLE_ENDIAN) == SNAPSHOT_RETIRED_FORMAT;
        LogAdapter.requireFormat(buffer, offset, length, formatOf(isInBatch, isRetired));
        final byte[] records = new byte[isInBatch ? length - PARTIAL_BATCH_OFFSET : 0];
        if (isInBatch) {
            buffer.getBytes(offset + PARTIAL_BATCH_OFFSET, records);
        }
        final LogPoint point = new LogPoint(
                buffer.getLong(offset + JOURNAL_ID_OFFSET, LITTLE_ENDIAN),
                buffer.getLong(offset + PREVIOUS_POSITION_OFFSET, LITTLE_ENDIAN),
                buffer.getInt(offset + PREVIOUS_FINGERPRINT_OFFSET, LITTLE_ENDIAN));
        return new ReplicaSnapshot(
                point, buffer.getLong(offset + BARRIER_OFFSET, LITTLE_ENDIAN), new UnsafeBuffer(records), isRetired);
    }

    private static int formatOf(final boolean isInBatch, final boolean isRetired) {
        if (isRetired) {
            return SNAPSHOT_RETIRED_FORMAT;
        }
        return isInBatch ? SNAPSHOT_IN_BATCH_FORMAT : SNAPSHOT_FORMAT;
    }

    /** Makes a state that was just recovered continue the log after this snapshot. */
    public void restore(final ReplicaState state) {
        state.restore(point);
        final int length = partialBatch.capacity();
        if (length == 0) {
            return;
        }
        // Checksums are computed off the heap.
        final UnsafeBuffer records = new UnsafeBuffer(BufferUtil.allocateDirectAligned(length, Long.BYTES));
        records.putBytes(0, partialBatch, 0, length);
        final RecordAdapter adapter = new RecordAdapter();
        final RecordView record = new RecordView();
        int index = 0;
        while (index < length) {
            index += adapter.decode(records, index, length - index, record);
            state.onRecord(record);
        }
    }

    /** {@return a buffer of exactly the snapshot's bytes} */
    public DirectBuffer encode() {
        final int length = partialBatch.capacity();
        final UnsafeBuffer buffer =
                new UnsafeBuffer(new byte[length == 0 ? HEADER_LENGTH : PARTIAL_BATCH_OFFSET + length]);
        buffer.putInt(0, formatOf(length > 0, isRetired), LITTLE_ENDIAN);
        buffer.putInt(PREVIOUS_FINGERPRINT_OFFSET, point.fingerprint(), LITTLE_ENDIAN);
        buffer.putLong(JOURNAL_ID_OFFSET, point.journalId(), LITTLE_ENDIAN);
        buffer.putLong(PREVIOUS_POSITION_OFFSET, point.position(), LITTLE_ENDIAN);
        buffer.putLong(BARRIER_OFFSET, writerSession, LITTLE_ENDIAN);
        if (length > 0) {
            buffer.putInt(HEADER_LENGTH, length, LITTLE_ENDIAN);
            buffer.putBytes(PARTIAL_BATCH_OFFSET, partialBatch, 0, length);
        }
        return buffer;
    }
}

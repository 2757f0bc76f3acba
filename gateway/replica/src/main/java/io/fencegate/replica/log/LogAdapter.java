package io.fencegate.replica.log;

import static io.fencegate.replica.log.BatchDescriptor.BARRIER_OFFSET;
import static io.fencegate.replica.log.BatchDescriptor.HEADER_LENGTH;
import static io.fencegate.replica.log.BatchDescriptor.JOURNAL_ID_OFFSET;
import static io.fencegate.replica.log.BatchDescriptor.PREVIOUS_FINGERPRINT_OFFSET;
import static io.fencegate.replica.log.BatchDescriptor.PREVIOUS_POSITION_OFFSET;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.replica.state.ReplicaState;
import io.fencegate.replica.state.UnfitMemberException;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Decodes committed log entries and applies them. The service thread; does not allocate. */
public final class LogAdapter {
    /** Checksums are computed off the heap, and Aeron reassembles long entries on it. */
    private final UnsafeBuffer records =
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(BatchDescriptor.RECORDS_LENGTH_MAX, Long.BYTES));

    private final RecordAdapter adapter = new RecordAdapter();
    private final RecordView record = new RecordView();

    /**
     * Applies one entry's records to the state.
     *
     * @return the last barrier that the entry completes
     * @throws UnfitMemberException if a newer release wrote it
     */
    public long apply(final ReplicaState state, final DirectBuffer buffer, final int offset, final int length) {
        requireFormat(buffer, offset, length, BatchDescriptor.BATCH_FORMAT);
        state.onBatch(
                buffer.getLong(offset + JOURNAL_ID_OFFSET, LITTLE_ENDIAN),
                buffer.getLong(offset + PREVIOUS_POSITION_OFFSET, LITTLE_ENDIAN),
                buffer.getInt(offset + PREVIOUS_FINGERPRINT_OFFSET, LITTLE_ENDIAN));
        final int recordsLength = length - HEADER_LENGTH;
        records.putBytes(0, buffer, offset + HEADER_LENGTH, recordsLength);
        int index = 0;
        while (index < recordsLength) {
            index += BatchDescriptor.align(adapter.decode(records, index, recordsLength - index, record));
            state.onRecord(record);
        }
        return buffer.getLong(offset + BARRIER_OFFSET, LITTLE_ENDIAN);
    }

    /** Returns the entry that retires the log. No later leader serves, so the journal's last record is final. */
    public static DirectBuffer retireEntry() {
        final UnsafeBuffer entry = new UnsafeBuffer(new byte[Integer.BYTES]);
        entry.putInt(0, BatchDescriptor.RETIRE_FORMAT, LITTLE_ENDIAN);
        return entry;
    }

    /** Returns whether an entry is that of {@link #retireEntry}, which must not be applied. */
    public static boolean retires(final DirectBuffer buffer, final int offset, final int length) {
        return length == Integer.BYTES && buffer.getInt(offset, LITTLE_ENDIAN) == BatchDescriptor.RETIRE_FORMAT;
    }

    static void requireFormat(final DirectBuffer buffer, final int offset, final int length, final int format) {
        if (length < HEADER_LENGTH || buffer.getInt(offset, LITTLE_ENDIAN) != format) {
            throw new UnfitMemberException("the cluster's log or snapshot has a format that this release cannot read;"
                    + " upgrade this member to the release of the others");
        }
    }
}

package io.fencegate.replica.log;

import static io.fencegate.replica.log.BatchDescriptor.BARRIER_OFFSET;
import static io.fencegate.replica.log.BatchDescriptor.JOURNAL_ID_OFFSET;
import static io.fencegate.replica.log.BatchDescriptor.PREVIOUS_FINGERPRINT_OFFSET;
import static io.fencegate.replica.log.BatchDescriptor.PREVIOUS_POSITION_OFFSET;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.fencegate.replica.state.LogPoint;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A snapshot of a replicated gateway. The state itself is in the journal, which is synced up to this point first.
 *
 * @param point the last record that the log had delivered
 * @param writerSession the cluster session whose entries count, or {@link #NO_SESSION}
 */
public record ReplicaSnapshot(LogPoint point, long writerSession) {
    public static final long NO_SESSION = -1;

    /** The state at the start of the log. */
    public static final ReplicaSnapshot NONE = new ReplicaSnapshot(LogPoint.NONE, NO_SESSION);

    /**
     * Decodes a snapshot.
     *
     * @throws io.fencegate.replica.state.UnfitMemberException if a newer release wrote it
     */
    public static ReplicaSnapshot decode(final DirectBuffer buffer, final int offset, final int length) {
        LogAdapter.requireFormat(buffer, offset, length, BatchDescriptor.SNAPSHOT_FORMAT);
        final LogPoint point = new LogPoint(
                buffer.getLong(offset + JOURNAL_ID_OFFSET, LITTLE_ENDIAN),
                buffer.getLong(offset + PREVIOUS_POSITION_OFFSET, LITTLE_ENDIAN),
                buffer.getInt(offset + PREVIOUS_FINGERPRINT_OFFSET, LITTLE_ENDIAN));
        return new ReplicaSnapshot(point, buffer.getLong(offset + BARRIER_OFFSET, LITTLE_ENDIAN));
    }

    /** {@return a buffer of exactly the snapshot's bytes} */
    public DirectBuffer encode() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BatchDescriptor.HEADER_LENGTH]);
        buffer.putInt(0, BatchDescriptor.SNAPSHOT_FORMAT, LITTLE_ENDIAN);
        buffer.putInt(PREVIOUS_FINGERPRINT_OFFSET, point.fingerprint(), LITTLE_ENDIAN);
        buffer.putLong(JOURNAL_ID_OFFSET, point.journalId(), LITTLE_ENDIAN);
        buffer.putLong(PREVIOUS_POSITION_OFFSET, point.position(), LITTLE_ENDIAN);
        buffer.putLong(BARRIER_OFFSET, writerSession, LITTLE_ENDIAN);
        return buffer;
    }
}

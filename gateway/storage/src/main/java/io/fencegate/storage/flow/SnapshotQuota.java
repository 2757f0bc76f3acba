package io.fencegate.storage.flow;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.storage.session.BatchHeader;
import org.agrona.collections.Long2LongHashMap;

/**
 * Shares the disk reserve among the snapshots on a full disk. A resource never takes more than it leaves, so one whose
 * snapshots are too long, unfinished or repeated leaves half to the others.
 *
 * <p>A trim gives nothing back, because retention may not reach the trimmed chunks for a long time. The counts start
 * again once the disk has space.
 *
 * <p>Event loop only. Allocates only if hundreds of resources take snapshots on a full disk.
 */
final class SnapshotQuota {
    private static final int INITIAL_CAPACITY = 1024;
    private static final float LOAD_FACTOR = 0.75f;

    /** By handle: the bytes that were taken from the reserve. */
    private final Long2LongHashMap lengths = new Long2LongHashMap(INITIAL_CAPACITY, LOAD_FACTOR, 0);

    private final Recorder recorder;

    SnapshotQuota(final Recorder recorder) {
        this.recorder = recorder;
    }

    void onDutyCycle() {
        if (!lengths.isEmpty() && recorder.hasRoom(0)) {
            lengths.clear();
        }
    }

    /** Returns whether the reserve takes a batch for which there is no other room. */
    Recorder.Room roomFor(final BatchHeader batch) {
        final boolean isAllowed = (batch.flags() & RecordFlags.CHUNK) != 0
                && lengthWith(batch) <= recorder.snapshotReserveLength() - lengthOf(batch);
        return isAllowed ? recorder.roomInReserve(batch.count(), batch.payloadLength()) : Recorder.Room.NONE;
    }

    void onAccepted(final BatchHeader batch) {
        lengths.put(batch.handle(), lengthWith(batch));
    }

    private long lengthWith(final BatchHeader batch) {
        return lengths.get(batch.handle()) + lengthOf(batch);
    }

    private static long lengthOf(final BatchHeader batch) {
        return (long) batch.count() * JournalLimits.APPENDED_FIXED_LENGTH + batch.payloadLength();
    }
}

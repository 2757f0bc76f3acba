package io.fencegate.client.takeover;

import io.fencegate.client.log.LogState;
import io.fencegate.client.session.reader.RecordQueue;

/** What a replica knows about the snapshots before its position. Not thread-safe. */
final class KnownSnapshots {
    private final SnapshotTracker tracker = new SnapshotTracker();
    private final LogState state;
    private long newest = SnapshotTracker.NONE;

    /** The offset after the newest snapshot, or after the mark at the start of the log. */
    private long end;

    private boolean hasChunk;
    private boolean isRepairDue;

    KnownSnapshots(final LogState state) {
        this.state = state;
    }

    /** After a faulty snapshot, the later ones of other holders may be as faulty. */
    void onChunkRead(final RecordQueue chunk) {
        onChunk(chunk.offset());
        final long completed = tracker.onRecord(chunk);
        if (completed != SnapshotTracker.NONE) {
            isRepairDue |= !state.acceptsSnapshot(completed);
            if (!isRepairDue) {
                onSnapshot(completed, chunk.offset() + 1);
            }
        }
    }

    void onChunk(final long offset) {
        hasChunk = true;
        if (offset == 0) {
            end = 1;
        }
    }

    void onSnapshot(final long offset, final long offsetAfter) {
        hasChunk = true;
        newest = offset;
        end = offsetAfter;
        isRepairDue = false;
    }

    /** Returns the offset of the newest complete snapshot, which is where the next one trims. */
    long newest() {
        return newest;
    }

    /** A log that has only its mark has none. Repeated snapshots of one state would only push the history out. */
    boolean hasRecordsToSave(final long offsetNext) {
        return offsetNext != end;
    }

    /** Returns whether the resource is known to have a chunk, by which a {@link TrimCheck} recognises a log. */
    boolean hasChunk() {
        return hasChunk;
    }

    /** Returns whether the state has rejected a snapshot, which the next take-over has to supersede. */
    boolean isRepairDue() {
        return isRepairDue;
    }

    boolean accepts(final long offset) {
        return state.acceptsSnapshot(offset);
    }
}

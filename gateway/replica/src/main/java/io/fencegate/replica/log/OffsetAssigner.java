package io.fencegate.replica.log;

import io.fencegate.core.fence.OffHeapFenceTable;

/**
 * Numbers a journal from before offsets. Its members have kept different parts of its history, so their counts differ.
 * The leader proposes its own for each resource that has a record, and then a record that makes them final. Requests
 * are served in between: all members count them alike, and a resource without a record is at 0 on all of them.
 *
 * <p>The service thread; does not allocate.
 */
final class OffsetAssigner {
    private static final int HANDLES_PER_CYCLE = 256;
    private static final long NOT_PROPOSED = Long.MAX_VALUE;

    private final OffHeapFenceTable fences;
    private final BatchPublisher batches;
    private int handleNext;
    private long numberedPosition = NOT_PROPOSED;

    /** {@code fences} is the leader's table, which includes its uncommitted records. */
    OffsetAssigner(final OffHeapFenceTable fences, final BatchPublisher batches) {
        this.fences = fences;
        this.batches = batches;
    }

    /** Proposes the next few assignments, unless a whole log entry is waiting already. Returns the work count. */
    int propose() {
        int work = 0;
        while (isDue() && work < HANDLES_PER_CYCLE && !batches.hasFullBatch() && batches.hasRoom(0)) {
            if (handleNext < fences.size()) {
                assign(handleNext++);
            } else {
                numberedPosition = batches.appendNumbered();
            }
            work++;
        }
        return work;
    }

    /** Until the last record is acknowledged, another leader may assign other offsets, so no client may see these. */
    void onAcknowledged(final long position) {
        if (position >= numberedPosition) {
            fences.isNumbered(true);
        }
    }

    private boolean isDue() {
        return !fences.isNumbered() && numberedPosition == NOT_PROPOSED;
    }

    private void assign(final int handle) {
        if (fences.hasRecord(handle)) {
            batches.appendOffsetsAssigned(
                    handle, fences.token(handle), fences.provisionalOffsetTrimmed(handle), fences.offsetNext(handle));
        }
    }
}

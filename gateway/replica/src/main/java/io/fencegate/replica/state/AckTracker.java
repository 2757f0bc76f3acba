package io.fencegate.replica.state;

import io.fencegate.storage.flow.SyncProgress;

/**
 * Tracks the batches that the leader may acknowledge: those that it has applied and a majority has confirmed. To the
 * fencing rules this looks like a disk that has synced up to a position.
 *
 * <p>The service thread; does not allocate.
 */
public final class AckTracker implements SyncProgress {
    private static final int CAPACITY = 1024;

    private final long[] logPositions = new long[CAPACITY];
    private final long[] barriers = new long[CAPACITY];
    private final long[] positions = new long[CAPACITY];
    private int head;
    private int count;
    private long barrier;
    private long position;

    /**
     * Notes a batch that this leader has applied.
     *
     * @param logPosition the end of the batch in the log
     * @param batchBarrier the last barrier that the batch completes
     * @param journalPosition the journal's position after the batch
     */
    public void onApplied(final long logPosition, final long batchBarrier, final long journalPosition) {
        // When full, the newest entry is replaced, which only delays its acknowledgement.
        count = Math.min(count + 1, CAPACITY);
        final int index = (head + count - 1) % CAPACITY;
        logPositions[index] = logPosition;
        barriers[index] = batchBarrier;
        positions[index] = journalPosition;
    }

    /**
     * Acknowledges the applied batches up to a log position.
     *
     * @param logPosition the position that a majority has confirmed in this term
     * @return the number of batches
     */
    public int onConfirmed(final long logPosition) {
        int batches = 0;
        while (count > 0 && logPositions[head] <= logPosition) {
            onBarrier(barriers[head]);
            position = positions[head];
            head = (head + 1) % CAPACITY;
            count--;
            batches++;
        }
        return batches;
    }

    /** Acknowledges the barriers up to one that a log entry or a round has completed. */
    public void onBarrier(final long completed) {
        barrier = Math.max(barrier, completed);
    }

    @Override
    public void requestSync(final long requested) {
        // Every batch is replicated anyway.
    }

    @Override
    public long syncedPosition() {
        return position;
    }

    /** {@return the last acknowledged barrier, which takes the place of the fence log's offset} */
    @Override
    public long fenceOffsetSynced() {
        return barrier;
    }
}

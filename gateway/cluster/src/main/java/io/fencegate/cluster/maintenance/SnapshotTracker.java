package io.fencegate.cluster.maintenance;

/**
 * Decides when the leader requests a snapshot, and detects a request that failed. A failure is counted, and the request
 * is repeated after another snapshot interval of log. The caller passes in the time, from a monotonic clock.
 *
 * <p>Not thread-safe.
 */
final class SnapshotTracker {
    /** The time after which a snapshot in progress counts as failed. */
    static final long TIMEOUT_MS = 60_000;

    /** The delay before a failed first snapshot is requested again for a member that has no log. */
    static final long RETRY_MS = 10_000;

    private static final long NOT_REQUESTED = Long.MIN_VALUE;

    private final long snapshotLength;
    private long requestedPosition = NOT_REQUESTED;
    private long requestedMs;
    private long lastRequestedPosition;
    private boolean hasFailed;
    private long failures;

    SnapshotTracker(final long snapshotLength) {
        this.snapshotLength = snapshotLength;
    }

    /** Discards any pending request, because only a leader tracks the outcome. */
    void onFollowing() {
        requestedPosition = NOT_REQUESTED;
        lastRequestedPosition = 0;
        hasFailed = false;
    }

    /**
     * Checks the outcome of the pending request.
     *
     * @param newest the position of the newest snapshot, which must be read after {@code isUnderWay}
     * @param isUnderWay whether the consensus module is taking a snapshot
     * @return true once for each failed request
     */
    boolean isFailed(final long nowMs, final long newest, final boolean isUnderWay) {
        if (requestedPosition == NOT_REQUESTED) {
            return false;
        }
        if (newest >= requestedPosition) {
            requestedPosition = NOT_REQUESTED;
            return false;
        }
        if (isUnderWay && nowMs - requestedMs < TIMEOUT_MS) {
            return false;
        }
        requestedPosition = NOT_REQUESTED;
        hasFailed = true;
        failures++;
        return true;
    }

    /**
     * Returns whether a snapshot is due and no request is pending.
     *
     * @param committed the commit position
     * @param newest the position of the newest snapshot, or a negative value if there is none
     * @param isSeedWanted whether a member without a log is waiting for a snapshot
     */
    boolean isDue(final long nowMs, final long committed, final long newest, final boolean isSeedWanted) {
        if (requestedPosition != NOT_REQUESTED) {
            return false;
        }
        if (isSeedWanted && newest < 0 && (!hasFailed || nowMs - requestedMs >= RETRY_MS)) {
            return true;
        }
        return committed - Math.max(newest, lastRequestedPosition) >= snapshotLength;
    }

    /** Records a request, with the commit position at that time. */
    void onRequested(final long nowMs, final long committed) {
        requestedPosition = committed;
        lastRequestedPosition = committed;
        requestedMs = nowMs;
    }

    /** Returns the number of requested snapshots that did not complete. */
    long failures() {
        return failures;
    }
}

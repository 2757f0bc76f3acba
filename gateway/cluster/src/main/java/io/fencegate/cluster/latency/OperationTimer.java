package io.fencegate.cluster.latency;

/**
 * Times one operation after another. An operation that hangs shows while it is still in progress.
 *
 * <p>One thread starts and stops it, and any thread may read it. Does not allocate.
 */
public final class OperationTimer {
    private static final long IDLE = Long.MIN_VALUE;

    private volatile long startNs = IDLE;
    private volatile long lastNs;

    /** Starts to time an operation. */
    public void start(final long nowNs) {
        startNs = nowNs;
    }

    /** Notes that the operation has completed. */
    public void stop(final long nowNs) {
        lastNs = Math.max(1, nowNs - startNs);
        startNs = IDLE;
    }

    /** Forgets the operation in progress. */
    public void cancel() {
        startNs = IDLE;
    }

    /** {@return whether an operation is in progress} */
    public boolean isRunning() {
        return startNs != IDLE;
    }

    /** Returns the age of the operation in progress, or 0 if there is none. */
    public long pendingNs(final long nowNs) {
        final long sinceNs = startNs;
        return sinceNs == IDLE ? 0 : Math.max(0, nowNs - sinceNs);
    }

    /** Returns the duration of the last operation, or the age of the current one if that is more; 0 before the first. */
    public long durationNs(final long nowNs) {
        return Math.max(pendingNs(nowNs), lastNs);
    }
}

package io.fencegate.sequencer.service;

import io.aeron.cluster.service.Cluster;

/**
 * The lease table's only timer. While any lease, wait or watch exists, or grants are withheld, it fires once per tick
 * to trigger a check for expiries, or sooner if a tick left work undone. Its IDs only increase and are stored in
 * snapshots. A timer other than the last one scheduled is left over from a leader change, and is ignored.
 *
 * <p>Its state comes only from the log, and all timestamps are those of log entries. Runs on the service thread.
 */
final class TickTimer {
    private static final long CONTINUE_DELAY_MS = 1;

    private final long tickMs;
    private long timerId;
    private boolean isRunning;

    /** Creates a stopped timer with the given tick interval. */
    TickTimer(final long tickMs) {
        this.tickMs = tickMs;
    }

    /** Schedules the next tick, unless one is already scheduled. */
    void start(final Cluster cluster, final long timestamp) {
        if (!isRunning) {
            schedule(cluster, timestamp + tickMs);
        }
    }

    /** Schedules the next tick as soon as possible, to continue unfinished work. Commands are applied in between. */
    void scheduleSoon(final Cluster cluster, final long timestamp) {
        schedule(cluster, timestamp + CONTINUE_DELAY_MS);
    }

    /** Reschedules a running timer, because the previous leader's may be lost or late. */
    void onNewTerm(final Cluster cluster, final long timestamp) {
        if (isRunning) {
            schedule(cluster, timestamp + tickMs);
        }
    }

    /** Returns whether a fired timer is the last one scheduled. If so, the timer is now stopped. */
    boolean onFired(final long firedId) {
        if (!isRunning || firedId != timerId) {
            return false;
        }
        isRunning = false;
        return true;
    }

    /** Returns the last timer ID used, or 0 before the first. */
    long timerId() {
        return timerId;
    }

    /** Returns whether a timer is scheduled and has not yet fired. */
    boolean isRunning() {
        return isRunning;
    }

    /** Restores the state from a snapshot. The scheduled timer itself is in the consensus module's snapshot. */
    void restore(final long lastTimerId, final boolean wasRunning) {
        timerId = lastTimerId;
        isRunning = wasRunning;
    }

    private void schedule(final Cluster cluster, final long deadlineMs) {
        timerId++;
        isRunning = true;
        while (!cluster.scheduleTimer(timerId, deadlineMs)) {
            cluster.idleStrategy().idle();
        }
    }
}

package io.fencegate.sequencer.service;

import io.aeron.cluster.service.Cluster;

/**
 * Ends a sequencer's log for a resize. The entry is a timer whose ID carries the resize's plan. The first such entry
 * counts, and the state never changes after it. Every node therefore has the same final state, from which the next
 * epoch's log begins. {@code Resize.tla} models this.
 *
 * <p>Runs on the service thread, except where a method says otherwise.
 */
public final class Retirement {
    /** The highest ID of a plan. The lowest is 1. */
    public static final long PLAN_MAX = (1L << 60) - 1;

    /** Above the IDs of the ticks and the feature levels. */
    private static final long TIMER_BASE = 3L << 61;

    private volatile long requested;
    private volatile Outcome outcome;
    private long proposed;
    private long plan;

    /**
     * What a retired sequencer leaves. It counts only once a majority has confirmed the log position.
     *
     * @param plan of the resize that has retired it
     * @param logPosition at or after the entry
     * @param state with which the next epoch begins; not to be changed
     */
    public record Outcome(long plan, long logPosition, byte[] state) {}

    /** Has a leader propose a plan with its next log entry; 0 withdraws the request. Any thread. */
    public void request(final long wanted) {
        requested = wanted;
    }

    /** Returns null until this node has applied the entry. Any thread. */
    public Outcome outcome() {
        return outcome;
    }

    static boolean isTimer(final long timerId) {
        return timerId > TIMER_BASE && timerId <= TIMER_BASE + PLAN_MAX;
    }

    boolean isRetired() {
        return plan != 0;
    }

    /** Returns the plan that has retired the sequencer, or 0. */
    long plan() {
        return plan;
    }

    /** Only a leader schedules the timer, because a follower's would fire whenever it is elected. */
    void propose(final Cluster cluster, final long timestamp) {
        final long wanted = requested;
        if (wanted != 0 && proposed == 0 && cluster.role() == Cluster.Role.LEADER) {
            proposed = wanted;
            while (!cluster.scheduleTimer(TIMER_BASE + wanted, timestamp)) {
                cluster.idleStrategy().idle();
            }
        }
    }

    /** Withdraws the proposal of a deposed leader, for which nobody may be waiting any more. */
    void onNewTerm(final Cluster cluster) {
        while (proposed != 0 && !cluster.cancelTimer(TIMER_BASE + proposed)) {
            cluster.idleStrategy().idle();
        }
        proposed = 0;
    }

    void onFired(final long timerId) {
        plan = timerId - TIMER_BASE;
    }

    void restore(final long storedPlan) {
        plan = storedPlan;
    }

    void publish(final long logPosition, final byte[] state) {
        outcome = new Outcome(plan, logPosition, state);
    }
}

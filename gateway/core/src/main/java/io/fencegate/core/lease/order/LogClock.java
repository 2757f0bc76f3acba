package io.fencegate.core.lease.order;

/**
 * Computes log time: the sum of the forward steps between the log's timestamps within one leadership term, each capped
 * at {@link #STEP_MAX_MS}. A term's first timestamp adds nothing. So no lease expires while there is no leader, and a
 * lease keeps its remaining time across a leader change. A wall clock that jumps can neither freeze log time nor expire
 * all leases.
 *
 * <p>Driven by the log; not thread-safe.
 */
public final class LogClock {
    /** The most that one step counts, in milliseconds. */
    public static final long STEP_MAX_MS = 5_000;

    /** The value that means no leadership term. */
    public static final long NO_TERM = -1;

    private long leadershipTermId = NO_TERM;
    private long timestampMs;
    private long logTimeMs;

    /**
     * Applies the timestamp of a log entry. Call it once for each entry, in order.
     *
     * @param timestampMs the leader's wall-clock time, which may go backwards
     * @return the new log time in milliseconds, which never decreases
     */
    public long advance(final long leadershipTermId, final long timestampMs) {
        if (leadershipTermId == this.leadershipTermId && timestampMs > this.timestampMs) {
            final long difference = timestampMs - this.timestampMs;
            // A negative difference here is an overflow between distant timestamps, so it counts as the longest step.
            logTimeMs += difference < 0 ? STEP_MAX_MS : Math.min(difference, STEP_MAX_MS);
        }
        this.leadershipTermId = leadershipTermId;
        this.timestampMs = timestampMs;
        return logTimeMs;
    }

    /** Returns log time in milliseconds, from 0. */
    public long logTimeMs() {
        return logTimeMs;
    }

    /** Returns the leadership term of the last timestamp, or {@link #NO_TERM}. */
    public long leadershipTermId() {
        return leadershipTermId;
    }

    /** Returns the last timestamp, in milliseconds of the leader's wall clock. */
    public long timestampMs() {
        return timestampMs;
    }

    /**
     * Restores the clock from a snapshot.
     *
     * @throws IllegalStateException if the values are invalid
     */
    public void restore(final long leadershipTermId, final long timestampMs, final long logTimeMs) {
        if (leadershipTermId < NO_TERM || logTimeMs < 0) {
            throw new IllegalStateException(
                    "invalid log clock state: leadershipTermId=" + leadershipTermId + " logTimeMs=" + logTimeMs);
        }
        this.leadershipTermId = leadershipTermId;
        this.timestampMs = timestampMs;
        this.logTimeMs = logTimeMs;
    }
}

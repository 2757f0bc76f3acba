package io.fencegate.sequencer;

import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.Ranges;

/**
 * The intervals and timeouts of a sequencer node, in milliseconds. They affect recovery time but not safety.
 *
 * <p>Immutable.
 *
 * @param heartbeatIntervalMs the interval between leader heartbeats, at least 1
 * @param heartbeatTimeoutMs the time after which a silent leader is replaced, at least twice the heartbeat interval
 * @param electionTimeoutMs the time after which a candidate retries, at least 1
 * @param startupCanvassMs how long a starting node waits for all members before a majority suffices, at least twice the
 *     heartbeat timeout
 * @param sessionTimeoutMs the time after which a silent client's session is closed, at least 1000; its leases are
 *     unaffected
 * @param tickMs the log time between checks for expired leases and waits, 10 to 1000
 */
public record SequencerTimings(
        long heartbeatIntervalMs,
        long heartbeatTimeoutMs,
        long electionTimeoutMs,
        long startupCanvassMs,
        long sessionTimeoutMs,
        long tickMs) {
    /** The minimum tick interval in milliseconds. */
    public static final long TICK_MIN_MS = 10;

    /** The maximum tick interval in milliseconds, well below the 5 s by which log time can advance in one step. */
    public static final long TICK_MAX_MS = 1000;

    private static final long TICK_DEFAULT_MS = 100;

    /**
     * Creates the timings, all in milliseconds.
     *
     * @param heartbeatIntervalMs the interval between leader heartbeats, at least 1
     * @param heartbeatTimeoutMs the time after which a silent leader is replaced, at least twice the heartbeat interval
     * @param electionTimeoutMs the time after which a candidate retries, at least 1
     * @param startupCanvassMs how long a starting node waits for all members before a majority suffices, at least twice
     *     the heartbeat timeout
     * @param sessionTimeoutMs the time after which a silent client's session is closed, at least 1000; its leases are
     *     unaffected
     * @param tickMs the log time between checks for expired leases and waits, 10 to 1000
     * @throws IllegalArgumentException if a value is out of range
     */
    public SequencerTimings {
        // The internal type validates the values.
        new ClusterTimings(
                heartbeatIntervalMs, heartbeatTimeoutMs, electionTimeoutMs, startupCanvassMs, sessionTimeoutMs);
        Ranges.check(
                tickMs >= TICK_MIN_MS && tickMs <= TICK_MAX_MS, "tickMs", tickMs, TICK_MIN_MS + " to " + TICK_MAX_MS);
    }

    /** {@return the defaults for nodes on separate hosts, with a 1 s heartbeat timeout} */
    public static SequencerTimings deployed() {
        return of(ClusterTimings.deployed());
    }

    /**
     * Returns the timings for nodes on separate hosts, with another heartbeat timeout.
     *
     * @param leaderTimeoutMs the silence after which a leader is replaced, 200 to 5000
     * @return the timings
     */
    public static SequencerTimings deployed(final long leaderTimeoutMs) {
        return of(ClusterTimings.deployed(leaderTimeoutMs));
    }

    /** {@return the defaults for nodes in one process, with a 2 s heartbeat timeout} */
    public static SequencerTimings embedded() {
        return of(ClusterTimings.embedded());
    }

    ClusterTimings toCluster() {
        return new ClusterTimings(
                heartbeatIntervalMs, heartbeatTimeoutMs, electionTimeoutMs, startupCanvassMs, sessionTimeoutMs);
    }

    private static SequencerTimings of(final ClusterTimings timings) {
        return new SequencerTimings(
                timings.heartbeatIntervalMs(),
                timings.heartbeatTimeoutMs(),
                timings.electionTimeoutMs(),
                timings.startupCanvassMs(),
                timings.sessionTimeoutMs(),
                TICK_DEFAULT_MS);
    }
}

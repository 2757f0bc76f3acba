package io.fencegate.cluster.config;

/**
 * The intervals and timeouts of a cluster node, in milliseconds. They affect recovery time but not safety.
 *
 * <p>Immutable.
 *
 * @param heartbeatIntervalMs the interval between leader heartbeats, at least 1
 * @param heartbeatTimeoutMs the time after which a silent leader is replaced, at least twice the heartbeat interval
 * @param electionTimeoutMs the time after which a candidate counts its votes, at least 1; its voters wait twice as long
 * @param startupCanvassMs how long a starting node waits for all members before a majority suffices, at least twice the
 *     heartbeat timeout
 * @param sessionTimeoutMs the time after which a silent client's session is closed, at least 1000
 */
public record ClusterTimings(
        long heartbeatIntervalMs,
        long heartbeatTimeoutMs,
        long electionTimeoutMs,
        long startupCanvassMs,
        long sessionTimeoutMs) {
    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public ClusterTimings {
        Ranges.check(heartbeatIntervalMs >= 1, "heartbeatIntervalMs", heartbeatIntervalMs, "at least 1");
        Ranges.check(
                heartbeatTimeoutMs >= 2 * heartbeatIntervalMs,
                "heartbeatTimeoutMs",
                heartbeatTimeoutMs,
                "at least twice heartbeatIntervalMs=" + heartbeatIntervalMs);
        Ranges.check(electionTimeoutMs >= 1, "electionTimeoutMs", electionTimeoutMs, "at least 1");
        Ranges.check(
                startupCanvassMs >= 2 * heartbeatTimeoutMs,
                "startupCanvassMs",
                startupCanvassMs,
                "at least twice heartbeatTimeoutMs=" + heartbeatTimeoutMs);
        Ranges.check(sessionTimeoutMs >= 1000, "sessionTimeoutMs", sessionTimeoutMs, "at least 1000");
    }

    /**
     * {@return the defaults for nodes on separate hosts, with a 1 s heartbeat timeout and a 250 ms election timeout}
     */
    public static ClusterTimings deployed() {
        return deployed(1000);
    }

    /**
     * Returns the timings for nodes on separate hosts.
     *
     * @param leaderTimeoutMs the silence after which a leader is replaced, 200 to 5000; a ballot takes a quarter of it
     * @return the timings
     */
    public static ClusterTimings deployed(final long leaderTimeoutMs) {
        return new ClusterTimings(100, leaderTimeoutMs, leaderTimeoutMs / 4, 10_000, 10_000);
    }

    /** {@return the defaults for nodes in one process, with a 2 s heartbeat timeout} */
    public static ClusterTimings embedded() {
        return new ClusterTimings(100, 2000, 500, 4000, 10_000);
    }
}

package io.fencegate.verification.network.resilience;

/**
 * The TTLs, timeouts and fault durations of a run, in milliseconds.
 *
 * @param leaseShortMs the TTL of a lease that expires while its holder is paused
 * @param leaseMs the TTL of a lease that outlasts its holder's pause
 * @param leaseOutageMs the TTL of a lease that outlasts the network outage
 * @param leaseElectionMs the TTL of a lease that outlasts an election
 * @param livenessMs how long the client's media driver waits for a silent client
 * @param driverMs how long the client waits for a silent media driver
 * @param pauseLivenessMs a pause longer than {@code livenessMs}
 * @param pauseDriverMs a pause longer than {@code driverMs} and {@code livenessMs}
 * @param outageMs the duration of the network outage
 * @param writeMs the write timeout of the client whose writes are meant to time out
 */
record Timeouts(
        long leaseShortMs,
        long leaseMs,
        long leaseOutageMs,
        long leaseElectionMs,
        long livenessMs,
        long driverMs,
        long pauseLivenessMs,
        long pauseDriverMs,
        long outageMs,
        long writeMs) {
    /** Shortened timeouts of the client's media driver, and an outage of 15 s. */
    static final Timeouts SHORT =
            new Timeouts(2_000, 15_000, 30_000, 15_000, 4_000, 4_500, 5_000, 6_500, 15_000, 3_000);

    /** Aeron's default timeouts, and an outage of a minute. */
    static final Timeouts FULL =
            new Timeouts(3_000, 60_000, 180_000, 30_000, 10_000, 10_000, 12_000, 20_000, 60_000, 30_000);
}

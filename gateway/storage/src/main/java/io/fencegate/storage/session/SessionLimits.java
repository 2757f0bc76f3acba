package io.fencegate.storage.session;

/**
 * The limits and timeouts of a gateway's client sessions.
 *
 * <p>Immutable.
 *
 * @param sessionsMax the maximum number of concurrent sessions, 1 to 65,536
 * @param responsesPendingMax the maximum number of pending responses per session, 1 to 65,536
 * @param responseSlots how many of them a session stores separately, 1 to 65,536; a run of acceptances takes one slot
 * @param sessionTimeoutNs the time after which a silent session is closed, in nanoseconds; 100 ms to 24 h
 * @param responseTimeoutNs the time after which a session that sends no hello or reads no responses is closed, in
 *     nanoseconds; 100 ms to 24 h
 * @param refusalsPerSecond the refusals journaled per resource per second, 1 to 1,000; the limit across resources is
 *     {@value RefusalLimit#RESOURCES_PER_SECOND} times as high, and further refusals are only counted
 */
public record SessionLimits(
        int sessionsMax,
        int responsesPendingMax,
        int responseSlots,
        long sessionTimeoutNs,
        long responseTimeoutNs,
        int refusalsPerSecond) {
    /**
     * The defaults: 1,024 sessions, 16,384 pending responses in 256 slots, a 30 s session timeout, a 5 s response timeout
     * and 8 refusals per second.
     */
    public static final SessionLimits DEFAULT = new SessionLimits(1024, 16_384, 30_000_000_000L, 5_000_000_000L, 8);

    private static final int RESPONSE_SLOTS_DEFAULT = 256;
    private static final long TIMEOUT_MIN_NS = 100_000_000L;
    private static final long TIMEOUT_MAX_NS = 86_400_000_000_000L;

    /**
     * Creates the limits.
     *
     * @param sessionsMax the maximum number of concurrent sessions, 1 to 65,536
     * @param responsesPendingMax the maximum number of pending responses per session, 1 to 65,536
     * @param responseSlots how many of them a session stores separately, 1 to 65,536
     * @param sessionTimeoutNs the time after which a silent session is closed, in nanoseconds; 100 ms to 24 h
     * @param responseTimeoutNs the time after which a session that sends no hello or reads no responses is closed, in
     *     nanoseconds; 100 ms to 24 h
     * @param refusalsPerSecond the refusals journaled per resource per second, 1 to 1,000; the limit across resources
     *     is {@value RefusalLimit#RESOURCES_PER_SECOND} times as high, and further refusals are only counted
     * @throws IllegalArgumentException if a value is out of range
     */
    public SessionLimits {
        check("sessionsMax", sessionsMax, 1, 1 << 16);
        check("responsesPendingMax", responsesPendingMax, 1, 1 << 16);
        check("responseSlots", responseSlots, 1, 1 << 16);
        check("sessionTimeoutNs", sessionTimeoutNs, TIMEOUT_MIN_NS, TIMEOUT_MAX_NS);
        check("responseTimeoutNs", responseTimeoutNs, TIMEOUT_MIN_NS, TIMEOUT_MAX_NS);
        check("refusalsPerSecond", refusalsPerSecond, 1, 1000);
    }

    /** Creates limits with the default number of response slots. */
    public SessionLimits(
            final int sessionsMax,
            final int responsesPendingMax,
            final long sessionTimeoutNs,
            final long responseTimeoutNs,
            final int refusalsPerSecond) {
        this(
                sessionsMax,
                responsesPendingMax,
                RESPONSE_SLOTS_DEFAULT,
                sessionTimeoutNs,
                responseTimeoutNs,
                refusalsPerSecond);
    }

    /**
     * Returns a copy with a different session limit.
     *
     * @param count the maximum number of concurrent sessions, 1 to 65,536
     * @return the modified copy
     * @throws IllegalArgumentException if a value is out of range
     */
    public SessionLimits withSessionsMax(final int count) {
        return new SessionLimits(
                count, responsesPendingMax, responseSlots, sessionTimeoutNs, responseTimeoutNs, refusalsPerSecond);
    }

    /**
     * Returns a copy with a different limit on pending responses.
     *
     * @param count the maximum number of pending responses per session, 1 to 65,536
     * @return the modified copy
     * @throws IllegalArgumentException if a value is out of range
     */
    public SessionLimits withResponsesPendingMax(final int count) {
        return new SessionLimits(
                sessionsMax, count, responseSlots, sessionTimeoutNs, responseTimeoutNs, refusalsPerSecond);
    }

    /** {@return a copy with this many response slots per session} */
    public SessionLimits withResponseSlots(final int count) {
        return new SessionLimits(
                sessionsMax, responsesPendingMax, count, sessionTimeoutNs, responseTimeoutNs, refusalsPerSecond);
    }

    /** {@return a copy that allows only one pending response per session} */
    public SessionLimits withoutPipeline() {
        return withResponsesPendingMax(1);
    }

    private static void check(final String name, final long value, final long min, final long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("out of range: " + name + "=" + value + " min=" + min + " max=" + max);
        }
    }
}

package io.fencegate.client.session;

/**
 * Public API: call timeouts and reconnect delays, all in nanoseconds.
 *
 * <p>Immutable and thread-safe.
 *
 * @param callTimeoutNs the timeout of a call
 * @param attemptTimeoutNs the timeout of a call's first attempt; doubles with each retry
 * @param reconnectFirstNs the first reconnect delay; doubles with each failure
 * @param reconnectLongestNs the longest reconnect delay
 */
public record CallTimes(long callTimeoutNs, long attemptTimeoutNs, long reconnectFirstNs, long reconnectLongestNs) {
    /**
     * Validates the times.
     *
     * @param callTimeoutNs the timeout of a call
     * @param attemptTimeoutNs the timeout of a call's first attempt; doubles with each retry
     * @param reconnectFirstNs the first reconnect delay; doubles with each failure
     * @param reconnectLongestNs the longest reconnect delay
     * @throws IllegalArgumentException if a time is not positive, the attempt timeout exceeds the call timeout, or the
     *     first delay exceeds the longest
     */
    public CallTimes {
        if (callTimeoutNs <= 0 || attemptTimeoutNs <= 0 || reconnectFirstNs <= 0) {
            throw new IllegalArgumentException("timeouts and delays must be positive: callTimeoutNs=" + callTimeoutNs
                    + " attemptTimeoutNs=" + attemptTimeoutNs + " reconnectFirstNs=" + reconnectFirstNs);
        }
        if (attemptTimeoutNs > callTimeoutNs) {
            throw new IllegalArgumentException("the attempt timeout must not exceed the call timeout: attemptTimeoutNs="
                    + attemptTimeoutNs + " callTimeoutNs=" + callTimeoutNs);
        }
        if (reconnectFirstNs > reconnectLongestNs) {
            throw new IllegalArgumentException(
                    "the first reconnect delay must not exceed the longest: reconnectFirstNs=" + reconnectFirstNs
                            + " reconnectLongestNs=" + reconnectLongestNs);
        }
    }

    /**
     * Internal: creates a timer whose attempts grow up to the call timeout.
     *
     * @return the timer
     */
    public RetryTimer newRetryTimer() {
        return new RetryTimer(attemptTimeoutNs, callTimeoutNs);
    }

    /**
     * Internal: creates the reconnect backoff.
     *
     * @param jitter randomizes half of each delay
     * @return the backoff
     */
    public Backoff newBackoff(final Jitter jitter) {
        return new Backoff(reconnectFirstNs, reconnectLongestNs, jitter);
    }
}

package io.fencegate.client.session;

/** The timeout of an attempt. It doubles with each retry, up to a maximum. Not thread-safe. */
public final class RetryTimer {
    private final long firstNs;
    private final long longestNs;
    private long waitNs;
    private long deadlineNs;
    private boolean wasLate;

    /**
     * Creates a timer that is not running.
     *
     * @param firstNs the timeout of the first attempt; positive
     * @param longestNs the longest timeout; at least {@code firstNs}
     */
    public RetryTimer(final long firstNs, final long longestNs) {
        if (firstNs <= 0 || longestNs < firstNs) {
            throw new IllegalArgumentException(
                    "the first timeout must be positive and must not exceed the longest: firstNs=" + firstNs
                            + " longestNs=" + longestNs);
        }
        this.firstNs = firstNs;
        this.longestNs = longestNs;
    }

    /** Starts the first attempt. */
    public void start(final long nowNs) {
        waitNs = firstNs;
        deadlineNs = nowNs + waitNs;
    }

    /** Starts a retry, with twice the previous timeout. */
    public void again(final long nowNs) {
        waitNs = Math.min(longestNs, waitNs * 2);
        deadlineNs = nowNs + waitNs;
    }

    /** Gives the current attempt its whole timeout again, because it has made progress. */
    public void extend(final long nowNs) {
        deadlineNs = nowNs + waitNs;
    }

    /** Starts a retry if {@link #isLate} has seen a timeout since the last response, and otherwise a first attempt. */
    public void next(final long nowNs) {
        if (wasLate) {
            again(nowNs);
        } else {
            start(nowNs);
        }
    }

    /** Like {@link #isExpired}, but also records the timeout for {@link #next}. */
    public boolean isLate(final long nowNs) {
        wasLate |= isExpired(nowNs);
        return isExpired(nowNs);
    }

    /** Notes a response, which clears the recorded timeout. */
    public void onAnswered() {
        wasLate = false;
    }

    /** Returns whether the current attempt has timed out. */
    public boolean isExpired(final long nowNs) {
        return nowNs - deadlineNs >= 0;
    }
}

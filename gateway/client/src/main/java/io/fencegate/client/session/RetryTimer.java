package io.fencegate.client.session;

/**
 * When an attempt has waited long enough for its answer: each attempt waits twice as long as the one before, up to a
 * limit.
 *
 * <p>One thread.
 */
public final class RetryTimer {
    private final long firstNs;
    private final long longestNs;
    private long waitNs;
    private long deadlineNs;
    private boolean wasLate;

    /**
     * A timer that is not started.
     *
     * @param firstNs wait of the first attempt in nanoseconds, positive
     * @param longestNs longest wait in nanoseconds, not below the first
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

    /** The first attempt begins. @param nowNs the time */
    public void start(final long nowNs) {
        waitNs = firstNs;
        deadlineNs = nowNs + waitNs;
    }

    /** The next attempt begins. @param nowNs the time */
    public void again(final long nowNs) {
        waitNs = Math.min(longestNs, waitNs * 2);
        deadlineNs = nowNs + waitNs;
    }

    /** An attempt of its own begins: it waits longer than the one before only if that was late. @param nowNs the time */
    public void next(final long nowNs) {
        if (wasLate) {
            again(nowNs);
        } else {
            start(nowNs);
        }
    }

    /** Whether this attempt is late, which the next one remembers. @param nowNs the time @return true from its deadline on */
    public boolean isLate(final long nowNs) {
        wasLate |= isExpired(nowNs);
        return isExpired(nowNs);
    }

    /** The answer came: whatever was late before is forgotten. */
    public void onAnswered() {
        wasLate = false;
    }

    /** Whether this attempt has waited long enough. @param nowNs the time @return true from its deadline on */
    public boolean isExpired(final long nowNs) {
        return nowNs - deadlineNs >= 0;
    }
}

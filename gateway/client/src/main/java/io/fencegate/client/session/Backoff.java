package io.fencegate.client.session;

/**
 * Exponential backoff with a maximum. Half of each delay is random, so that clients that lost the same server do not
 * all return at once.
 *
 * <p>Not thread-safe.
 */
public final class Backoff {
    private final long firstNs;
    private final long longestNs;
    private final Jitter jitter;
    private long pauseNs;
    private long notBeforeNs;
    private boolean isPausing;

    /**
     * Creates a backoff that allows an attempt at once.
     *
     * @param firstNs the longest delay after the first failure; positive
     * @param longestNs the longest delay after any failure; at least {@code firstNs}
     * @param jitter randomizes half of each delay
     */
    public Backoff(final long firstNs, final long longestNs, final Jitter jitter) {
        if (firstNs <= 0 || longestNs < firstNs) {
            throw new IllegalArgumentException(
                    "the first delay must be positive and must not exceed the longest: firstNs=" + firstNs
                            + " longestNs=" + longestNs);
        }
        this.firstNs = firstNs;
        this.longestNs = longestNs;
        this.jitter = jitter;
    }

    /** Starts the next delay. */
    public void onFailure(final long nowNs) {
        pauseNs = pauseNs == 0 ? firstNs : Math.min(longestNs, pauseNs > longestNs / 2 ? longestNs : pauseNs * 2);
        notBeforeNs = nowNs + pauseNs - jitter.draw(pauseNs / 2);
        isPausing = true;
    }

    /** Ends the delay, and resets its length. */
    public void onSuccess() {
        pauseNs = 0;
        isPausing = false;
    }

    /** Returns whether the delay has passed. */
    public boolean mayTry(final long nowNs) {
        if (isPausing && nowNs - notBeforeNs >= 0) {
            isPausing = false;
        }
        return !isPausing;
    }

    /** Returns what is left of the delay. */
    public long leftNs(final long nowNs) {
        return isPausing ? Math.max(0, notBeforeNs - nowNs) : 0;
    }
}

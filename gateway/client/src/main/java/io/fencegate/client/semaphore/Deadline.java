package io.fencegate.client.semaphore;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The end of a wait that spans several calls.
 *
 * @param startNs by {@link System#nanoTime}
 * @param waitNs at least 0
 */
public record Deadline(long startNs, long waitNs) {
    /** Returns a deadline that passes in 292 years. */
    public static Deadline never() {
        return new Deadline(System.nanoTime(), Long.MAX_VALUE);
    }

    public static Deadline after(final Duration wait) {
        return new Deadline(System.nanoTime(), Math.max(0, TimeUnit.NANOSECONDS.convert(wait)));
    }

    /** Returns the time that is left, or zero. */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, waitNs - (System.nanoTime() - startNs)));
    }

    /** Returns the nanoseconds that are left, but no more than a limit. */
    public long remainingNsUpTo(final Duration limit) {
        return Math.min(remaining().toNanos(), limit.toNanos());
    }

    public boolean hasPassed() {
        return remaining().isZero();
    }
}

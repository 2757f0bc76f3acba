package io.fencegate.storage.flow;

/** The smallest value of the current period and of the one before it. One thread; does not allocate. */
final class RecentMinimum {
    private final long periodNs;
    private long startNs;
    private long current = Long.MAX_VALUE;
    private long previous = Long.MAX_VALUE;

    /** A period is half of {@code memoryNs}. */
    RecentMinimum(final long memoryNs) {
        periodNs = memoryNs / 2;
    }

    void add(final long value, final long nowNs) {
        if (current == Long.MAX_VALUE || nowNs - startNs >= periodNs) {
            previous = current;
            current = value;
            startNs = nowNs;
        }
        current = Math.min(current, value);
    }

    /** Requires a value. */
    long get() {
        return Math.min(current, previous);
    }

    void clear() {
        current = Long.MAX_VALUE;
        previous = Long.MAX_VALUE;
    }
}

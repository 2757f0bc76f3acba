package io.fencegate.benchmarks.steps;

import org.agrona.UnsafeApi;

/**
 * The cost of memory alone: a random read of one cache line from a table with a line for each resource. Each line holds
 * the index of the next, so no read can begin before the last has ended. One thread.
 */
final class MemoryBaseline implements AutoCloseable {
    private static final int LINE_SHIFT = 6;

    private final long memory;
    private final long lines;

    MemoryBaseline(final int[] successors) {
        final long length = (long) successors.length << LINE_SHIFT;
        memory = UnsafeApi.allocateMemory(length + (1 << LINE_SHIFT));
        lines = (memory + (1 << LINE_SHIFT) - 1) & -(1L << LINE_SHIFT);
        UnsafeApi.setMemory(lines, length, (byte) 0);
        for (int i = 0; i < successors.length; i++) {
            UnsafeApi.putLong(lines + ((long) i << LINE_SHIFT), successors[i]);
        }
    }

    /** Reads a cache line, and returns the index of the next. */
    int read(final int index) {
        return (int) UnsafeApi.getLong(lines + ((long) index << LINE_SHIFT));
    }

    /** Makes so many reads from an index on, and returns the index to read next. */
    int walk(final int index, final int steps) {
        int next = index;
        for (int i = 0; i < steps; i++) {
            next = read(next);
        }
        return next;
    }

    @Override
    public void close() {
        UnsafeApi.freeMemory(memory);
    }
}

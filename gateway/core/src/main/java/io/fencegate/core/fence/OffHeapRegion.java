package io.fencegate.core.fence;

import org.agrona.UnsafeApi;

/**
 * A block of off-heap memory. It is not initialised, so the operating system commits its pages as they are first used.
 * Users address it directly, because a buffer's index is an int and the names of many resources can exceed 2 GiB.
 *
 * <p>Not thread-safe.
 */
final class OffHeapRegion implements AutoCloseable {
    /** The alignment of a region's start: one cache line. */
    static final int ALIGNMENT = 64;

    private final long length;
    private final long address;
    private long allocation;

    /** Allocates {@code length} bytes, or throws {@link OutOfMemoryError}. */
    OffHeapRegion(final long length) {
        this.length = length;
        allocation = UnsafeApi.allocateMemory(length + ALIGNMENT);
        address = align(allocation);
    }

    /** Rounds an address or a length up to a multiple of {@link #ALIGNMENT}. */
    static long align(final long value) {
        return (value + ALIGNMENT - 1) & -ALIGNMENT;
    }

    long address() {
        return address;
    }

    /** Returns the allocated bytes, including the padding for alignment. */
    long allocatedLength() {
        return length + ALIGNMENT;
    }

    /** Frees the memory. Its addresses must not be used afterwards. */
    @Override
    public void close() {
        if (allocation != 0) {
            UnsafeApi.freeMemory(allocation);
            allocation = 0;
        }
    }
}

package io.fencegate.journal.recovery;

import org.agrona.UnsafeApi;

/**
 * Internal: a growable block of off-heap memory. Growing may change its address.
 *
 * <p>Not thread-safe.
 */
public final class GrowingMemory implements AutoCloseable {
    private static final long LENGTH_INITIAL = 64 << 10;

    private long address;
    private long length;

    public GrowingMemory() {}

    /** Grows the block to at least {@code needed} bytes. New bytes are not zeroed. */
    public void ensureCapacity(final long needed) {
        if (needed > length) {
            final long grown = Math.max(needed, Math.max(LENGTH_INITIAL, 2 * length));
            address = address == 0 ? UnsafeApi.allocateMemory(grown) : UnsafeApi.reallocateMemory(address, grown);
            length = grown;
        }
    }

    public long address() {
        return address;
    }

    @Override
    public void close() {
        if (address != 0) {
            UnsafeApi.freeMemory(address);
            address = 0;
            length = 0;
        }
    }
}

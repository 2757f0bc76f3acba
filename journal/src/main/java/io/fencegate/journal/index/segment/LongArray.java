package io.fencegate.journal.index.segment;

import java.util.Objects;
import org.agrona.UnsafeApi;

/** A growable array of longs outside the heap. Not thread-safe. */
public final class LongArray implements AutoCloseable {
    private static final int CAPACITY_MIN = 512;

    private long address;
    private long capacity;
    private int size;

    public int size() {
        return size;
    }

    public long get(final int index) {
        return UnsafeApi.getLong(addressOf(index));
    }

    public void set(final int index, final long value) {
        UnsafeApi.putLong(addressOf(index), value);
    }

    /** Appends zeros until the array has at least this size. */
    public void growTo(final int sizeMin) {
        if (sizeMin > size) {
            reserve(sizeMin);
            UnsafeApi.setMemory(address + (long) size * Long.BYTES, (long) (sizeMin - size) * Long.BYTES, (byte) 0);
            size = sizeMin;
        }
    }

    public void add(final long value) {
        reserve(size + 1);
        set(size++, value);
    }

    /** Empties the array, and keeps its memory. */
    public void clear() {
        size = 0;
    }

    private void reserve(final int needed) {
        if (needed > capacity) {
            capacity = Math.max(needed, Math.max(CAPACITY_MIN, 2 * capacity));
            address = UnsafeApi.reallocateMemory(address, capacity * Long.BYTES);
        }
    }

    private long addressOf(final int index) {
        return address + (long) Objects.checkIndex(index, size) * Long.BYTES;
    }

    /** Empties the array, and frees its memory. It can be used again. */
    @Override
    public void close() {
        UnsafeApi.freeMemory(address);
        address = 0;
        capacity = 0;
        size = 0;
    }
}

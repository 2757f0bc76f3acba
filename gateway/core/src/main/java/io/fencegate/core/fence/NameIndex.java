package io.fencegate.core.fence;

import static io.fencegate.core.fence.FenceTable.NO_HANDLE;

import io.fencegate.core.grant.ResourceName;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Maps names to handles: open addressing with linear probing, one int per bucket, and a load factor of at most 2/3. The
 * hash is seeded, so a search probes two buckets on average, whatever names the clients choose.
 *
 * <p>The owner supplies the memory. Not thread-safe.
 */
final class NameIndex {
    private final long address;
    private final long bucketCount;
    private final NameIndexHash nameHash;
    private final FenceArena arena;
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);

    NameIndex(final long address, final int capacity, final NameIndexHash nameHash, final FenceArena arena) {
        this.address = address;
        bucketCount = bucketCount(capacity);
        this.nameHash = nameHash;
        this.arena = arena;
        UnsafeApi.setMemory(address, length(capacity), (byte) NO_HANDLE);
    }

    /** Returns the bytes that an index needs for {@code capacity} resources. */
    static long length(final int capacity) {
        return bucketCount(capacity) * Integer.BYTES;
    }

    private static long bucketCount(final int capacity) {
        return capacity + (capacity + 1L) / 2;
    }

    int find(final DirectBuffer buffer, final int offset, final int length) {
        long bucket = homeBucket(buffer, offset, length);
        int handle = handleAt(bucket);
        while (handle != NO_HANDLE && !arena.nameEquals(handle, buffer, offset, length)) {
            bucket = next(bucket);
            handle = handleAt(bucket);
        }
        return handle;
    }

    void add(final int handle, final DirectBuffer buffer, final int offset, final int length) {
        long bucket = homeBucket(buffer, offset, length);
        while (handleAt(bucket) != NO_HANDLE) {
            bucket = next(bucket);
        }
        UnsafeApi.putInt(address + bucket * Integer.BYTES, handle);
    }

    /** Replaces the content with that of an index with the same seed, whose names the arena has too. */
    void copyFrom(final NameIndex source, final int handles) {
        if (source.bucketCount == bucketCount) {
            UnsafeApi.copyMemory(source.address, address, bucketCount * Integer.BYTES);
            return;
        }
        UnsafeApi.setMemory(address, bucketCount * Integer.BYTES, (byte) NO_HANDLE);
        for (int handle = 0; handle < handles; handle++) {
            if (arena.isNamed(handle)) {
                add(handle, name, 0, arena.copyName(handle, name, 0));
            }
        }
    }

    /** Removes a handle that still has its name, and closes the gap so that no search ends early. */
    void remove(final int handle) {
        long gap = homeBucket(handle);
        while (handleAt(gap) != handle) {
            gap = next(gap);
        }
        UnsafeApi.putInt(address + gap * Integer.BYTES, NO_HANDLE);
        for (long bucket = next(gap); handleAt(bucket) != NO_HANDLE; bucket = next(bucket)) {
            if (distance(homeBucket(handleAt(bucket)), bucket) >= distance(gap, bucket)) {
                UnsafeApi.putInt(address + gap * Integer.BYTES, handleAt(bucket));
                UnsafeApi.putInt(address + bucket * Integer.BYTES, NO_HANDLE);
                gap = bucket;
            }
        }
    }

    private long distance(final long from, final long to) {
        return to >= from ? to - from : to - from + bucketCount;
    }

    private long homeBucket(final int handle) {
        return homeBucket(name, 0, arena.copyName(handle, name, 0));
    }

    private long homeBucket(final DirectBuffer buffer, final int offset, final int length) {
        // Multiply and shift: uniform for any bucket count, without a division.
        return (nameHash.hash(buffer, offset, length) >>> Integer.SIZE) * bucketCount >>> Integer.SIZE;
    }

    private long next(final long bucket) {
        return bucket + 1 == bucketCount ? 0 : bucket + 1;
    }

    private int handleAt(final long bucket) {
        return UnsafeApi.getInt(address + bucket * Integer.BYTES);
    }
}

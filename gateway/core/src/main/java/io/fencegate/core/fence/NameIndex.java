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
    private final long places;
    private final NameHash nameHash;
    private final FenceArena arena;
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);

    NameIndex(final long address, final int capacity, final NameHash nameHash, final FenceArena arena) {
        this.address = address;
        places = places(capacity);
        this.nameHash = nameHash;
        this.arena = arena;
        UnsafeApi.setMemory(address, length(capacity), (byte) NO_HANDLE);
    }

    /** Returns the bytes that an index needs for {@code capacity} resources. */
    static long length(final int capacity) {
        return places(capacity) * Integer.BYTES;
    }

    private static long places(final int capacity) {
        return capacity + (capacity + 1L) / 2;
    }

    int find(final DirectBuffer buffer, final int offset, final int length) {
        long place = firstPlace(buffer, offset, length);
        int handle = handleAt(place);
        while (handle != NO_HANDLE && !arena.nameEquals(handle, buffer, offset, length)) {
            place = next(place);
            handle = handleAt(place);
        }
        return handle;
    }

    void add(final int handle, final DirectBuffer buffer, final int offset, final int length) {
        long place = firstPlace(buffer, offset, length);
        while (handleAt(place) != NO_HANDLE) {
            place = next(place);
        }
        UnsafeApi.putInt(address + place * Integer.BYTES, handle);
    }

    /** Removes a handle that still has its name, and closes the gap so that no search ends early. */
    void remove(final int handle) {
        long gap = firstPlace(handle);
        while (handleAt(gap) != handle) {
            gap = next(gap);
        }
        UnsafeApi.putInt(address + gap * Integer.BYTES, NO_HANDLE);
        for (long place = next(gap); handleAt(place) != NO_HANDLE; place = next(place)) {
            if (distance(firstPlace(handleAt(place)), place) >= distance(gap, place)) {
                UnsafeApi.putInt(address + gap * Integer.BYTES, handleAt(place));
                UnsafeApi.putInt(address + place * Integer.BYTES, NO_HANDLE);
                gap = place;
            }
        }
    }

    private long distance(final long from, final long to) {
        return to >= from ? to - from : to - from + places;
    }

    private long firstPlace(final int handle) {
        return firstPlace(name, 0, arena.copyName(handle, name, 0));
    }

    private long firstPlace(final DirectBuffer buffer, final int offset, final int length) {
        // Multiply and shift: uniform for any bucket count, without a division.
        return (nameHash.hash(buffer, offset, length) >>> Integer.SIZE) * places >>> Integer.SIZE;
    }

    private long next(final long place) {
        return place + 1 == places ? 0 : place + 1;
    }

    private int handleAt(final long place) {
        return UnsafeApi.getInt(address + place * Integer.BYTES);
    }
}

package io.fencegate.core.fence;

import static io.fencegate.core.fence.FenceSlotDescriptor.SLOT_LENGTH;

import org.agrona.UnsafeApi;

/**
 * The one allocation of a fence table. Only the index is resident from the start, with 6 bytes for each resource.
 * <pre>
 *   +-----------+-----------------------------+------------+
 *   | NameIndex | FenceSlotDescriptor, each   | FenceArena |
 *   +-----------+-----------------------------+------------+
 * </pre>
 *
 * <p>Not thread-safe.
 */
final class FenceMemory implements AutoCloseable {
    private final int capacity;
    private final OffHeapRegion region;
    private final long slotsAddress;
    private final FenceArena arena;
    private final NameIndex index;

    FenceMemory(final int capacity, final long nameBytesMax, final long nameSeed) {
        this.capacity = capacity;
        final long indexLength = OffHeapRegion.align(NameIndex.length(capacity));
        final long slotsLength = (long) capacity * SLOT_LENGTH;
        region = new OffHeapRegion(indexLength + slotsLength + FenceArena.length(capacity, nameBytesMax));
        slotsAddress = region.address() + indexLength;
        arena = new FenceArena(slotsAddress + slotsLength, capacity, nameBytesMax);
        index = new NameIndex(region.address(), capacity, new NameIndexHash(nameSeed), arena);
    }

    int capacity() {
        return capacity;
    }

    long length() {
        return region.allocatedLength();
    }

    long slotsAddress() {
        return slotsAddress;
    }

    FenceArena arena() {
        return arena;
    }

    NameIndex index() {
        return index;
    }

    /** Prepares the slots of a handle that has never been used. */
    void clear(final int handle) {
        UnsafeApi.setMemory(slotsAddress + (long) handle * SLOT_LENGTH, SLOT_LENGTH, (byte) 0);
        arena.clear(handle);
    }

    /** Replaces the content with that of a memory that is no larger, and has {@code handles} in use. */
    void copyFrom(final FenceMemory source, final int handles) {
        UnsafeApi.copyMemory(source.slotsAddress, slotsAddress, (long) handles * SLOT_LENGTH);
        arena.copyFrom(source.arena, handles);
        index.copyFrom(source.index, handles);
    }

    @Override
    public void close() {
        region.close();
    }
}

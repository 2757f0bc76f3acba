package io.fencegate.core.fence;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.UnsafeApi;

/**
 * The cold part of the fence table, which only opens and refusals read: one slot per handle, and the names packed end
 * to end.
 * <pre>
 *    0               8               16                                24              32
 *   +---------------+---------------+-------------+-------------+-----+---------------+
 *   |   clientId    |     seal      | incarnation |m|name offset| len |   refusals    |   one slot per handle
 *   +---------------+---------------+-------------+-------------+-----+---------------+
 *                                       16 bits    1  39 bits    8 bits                   m: marked since the last deletion
 *   +----------------+---------+-------+----------------------+
 *   | name of 0      | of 1    | (gap) | of 3 ...             |   names; a removed one leaves a gap until compaction
 *   +----------------+---------+-------+----------------------+
 * </pre>
 *
 * <p>The owner supplies the memory and checks the handles. Not thread-safe.
 */
final class FenceArena {
    private static final int CLIENT_ID_OFFSET = 0;
    private static final int SEAL_OFFSET = CLIENT_ID_OFFSET + Long.BYTES;
    private static final int NAME_OFFSET = SEAL_OFFSET + Long.BYTES;
    private static final int REFUSALS_OFFSET = NAME_OFFSET + Long.BYTES;
    private static final int SLOT_LENGTH = REFUSALS_OFFSET + Long.BYTES;
    private static final int NAME_LENGTH_BITS = 8;
    private static final int NAME_LENGTH_MASK = (1 << NAME_LENGTH_BITS) - 1;
    private static final int INCARNATION_SHIFT = 48;
    private static final int INCARNATION_MAX = (1 << Long.SIZE - INCARNATION_SHIFT) - 1;
    private static final long MARK_BIT = 1L << INCARNATION_SHIFT - 1;
    private static final long NAME_MASK = MARK_BIT - 1;

    /** Compaction sorts handles by offset, with both packed into one long. */
    private static final int HANDLE_BITS = 30;

    private static final long COMPACTABLE_LENGTH_MAX = 1L << Long.SIZE - 1 - HANDLE_BITS;

    /** Gaps may take as much space as the names, and this much more, before compaction closes them. */
    private static final long GAPS_LENGTH = 1 << 20;

    private final long slotsAddress;
    private final long namesAddress;
    private final long nameBytesMax;
    private long nameBytes;
    private long namesEnd;

    FenceArena(final long address, final int capacity, final long nameBytesMax) {
        slotsAddress = address;
        namesAddress = address + slotsLength(capacity);
        this.nameBytesMax = nameBytesMax;
    }

    /** Returns the bytes that an arena needs for {@code capacity} resources whose names total {@code nameBytesMax}. */
    static long length(final int capacity, final long nameBytesMax) {
        return slotsLength(capacity) + nameBytesMax;
    }

    long nameBytesMax() {
        return nameBytesMax;
    }

    boolean hasRoom(final int nameLength) {
        return (nameBytesMax <= COMPACTABLE_LENGTH_MAX ? nameBytes : namesEnd) + nameLength <= nameBytesMax;
    }

    /** Prepares the slot of a handle that has never been used. */
    void clear(final int handle) {
        UnsafeApi.setMemory(slot(handle), SLOT_LENGTH, (byte) 0);
    }

    /** Names a handle that has no name. {@code handles} is the number of handles in use. */
    void addName(final int handle, final int handles, final DirectBuffer buffer, final int offset, final int length) {
        // Without the second condition, short-lived names would make the whole space resident.
        final boolean hasLongGaps = namesEnd > 2 * nameBytes + GAPS_LENGTH && namesEnd <= COMPACTABLE_LENGTH_MAX;
        if (namesEnd + length > nameBytesMax || hasLongGaps) {
            compact(handles);
        }
        final long address = namesAddress + namesEnd;
        for (int i = 0; i < length; i++) {
            UnsafeApi.putByte(address + i, buffer.getByte(offset + i));
        }
        putName(handle, namesEnd, length);
        namesEnd += length;
        nameBytes += length;
    }

    /** Removes the handle's name and mark, if it has them, and starts its next incarnation. */
    void vacate(final int handle) {
        nameBytes -= nameLength(nameReference(handle));
        final long incarnation = incarnation(handle) % INCARNATION_MAX + 1;
        UnsafeApi.putLong(slot(handle) + NAME_OFFSET, incarnation << INCARNATION_SHIFT);
        refusals(handle, 0);
    }

    void markReused(final int handle) {
        UnsafeApi.putLong(slot(handle) + NAME_OFFSET, nameReference(handle) | 1L << INCARNATION_SHIFT);
    }

    boolean isMarked(final int handle) {
        return (nameReference(handle) & MARK_BIT) != 0;
    }

    void isMarked(final int handle, final boolean isMarked) {
        UnsafeApi.putLong(slot(handle) + NAME_OFFSET, nameReference(handle) & ~MARK_BIT | (isMarked ? MARK_BIT : 0));
    }

    boolean isNamed(final int handle) {
        return nameLength(nameReference(handle)) > 0;
    }

    int nameLengthOf(final int handle) {
        return nameLength(nameReference(handle));
    }

    int incarnation(final int handle) {
        return (int) (nameReference(handle) >>> INCARNATION_SHIFT);
    }

    private void compact(final int handles) {
        final long[] byOffset = new long[handles];
        for (int handle = 0; handle < handles; handle++) {
            byOffset[handle] = nameAddress(nameReference(handle)) - namesAddress << HANDLE_BITS | handle;
        }
        Arrays.sort(byOffset);
        namesEnd = 0;
        for (final long key : byOffset) {
            final int handle = (int) key & (1 << HANDLE_BITS) - 1;
            final long reference = nameReference(handle);
            final int length = nameLength(reference);
            UnsafeApi.copyMemory(nameAddress(reference), namesAddress + namesEnd, length);
            putName(handle, namesEnd, length);
            namesEnd += length;
        }
    }

    private void putName(final int handle, final long offset, final int length) {
        UnsafeApi.putLong(
                slot(handle) + NAME_OFFSET, nameReference(handle) & ~NAME_MASK | offset << NAME_LENGTH_BITS | length);
    }

    boolean nameEquals(final int handle, final DirectBuffer buffer, final int offset, final int length) {
        final long reference = nameReference(handle);
        if (nameLength(reference) != length) {
            return false;
        }
        final long address = nameAddress(reference);
        for (int i = 0; i < length; i++) {
            if (UnsafeApi.getByte(address + i) != buffer.getByte(offset + i)) {
                return false;
            }
        }
        return true;
    }

    int copyName(final int handle, final MutableDirectBuffer buffer, final int offset) {
        final long reference = nameReference(handle);
        final long address = nameAddress(reference);
        final int length = nameLength(reference);
        for (int i = 0; i < length; i++) {
            buffer.putByte(offset + i, UnsafeApi.getByte(address + i));
        }
        return length;
    }

    void grant(final int handle, final long clientId, final long seal) {
        final long slot = slot(handle);
        UnsafeApi.putLong(slot + CLIENT_ID_OFFSET, clientId);
        UnsafeApi.putLong(slot + SEAL_OFFSET, seal);
    }

    long clientId(final int handle) {
        return UnsafeApi.getLong(slot(handle) + CLIENT_ID_OFFSET);
    }

    long seal(final int handle) {
        return UnsafeApi.getLong(slot(handle) + SEAL_OFFSET);
    }

    long refusals(final int handle) {
        return UnsafeApi.getLong(slot(handle) + REFUSALS_OFFSET);
    }

    void refusals(final int handle, final long refusals) {
        UnsafeApi.putLong(slot(handle) + REFUSALS_OFFSET, refusals);
    }

    private static long slotsLength(final int capacity) {
        return (long) capacity * SLOT_LENGTH;
    }

    private long slot(final int handle) {
        return slotsAddress + (long) handle * SLOT_LENGTH;
    }

    private long nameReference(final int handle) {
        return UnsafeApi.getLong(slot(handle) + NAME_OFFSET);
    }

    private long nameAddress(final long reference) {
        return namesAddress + ((reference & NAME_MASK) >>> NAME_LENGTH_BITS);
    }

    private static int nameLength(final long reference) {
        return (int) (reference & NAME_LENGTH_MASK);
    }

    /** Replaces the content with that of an arena that is no larger, and has {@code handles} in use. */
    void copyFrom(final FenceArena original, final int handles) {
        UnsafeApi.copyMemory(original.slotsAddress, slotsAddress, slotsLength(handles));
        UnsafeApi.copyMemory(original.namesAddress, namesAddress, original.namesEnd);
        nameBytes = original.nameBytes;
        namesEnd = original.namesEnd;
    }
}

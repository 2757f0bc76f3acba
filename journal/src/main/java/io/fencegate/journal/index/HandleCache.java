package io.fencegate.journal.index;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.WireLimits;
import io.fencegate.journal.recovery.GrowingMemory;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What the scans of all feeds know about handles at their positions, in one direct-mapped table outside the heap. A slot
 * belongs to one scan and one handle, and another may take it at any time.
 *
 * <pre>
 *   0 scan   8 next offset   16 handle   20 name's length   22 principal's length   24 name   152 principal
 * </pre>
 */
final class HandleCache implements AutoCloseable {
    /** For a length or an offset. */
    static final int UNKNOWN = -1;

    /** For a principal's length: it was looked up, but the journal does not have it. */
    private static final int LOST = -2;

    private static final int SCAN = 0;
    private static final int OFFSET_NEXT = 8;
    private static final int HANDLE = 16;
    private static final int NAME_LENGTH = 20;
    private static final int PRINCIPAL_LENGTH = 22;
    private static final int NAME = 24;
    private static final int PRINCIPAL = NAME + WireLimits.NAME_LENGTH_MAX;
    private static final int SLOT_LENGTH = PRINCIPAL + JournalLimits.PRINCIPAL_LENGTH_MAX;
    private static final int SLOTS_MIN = 1 << 12;
    private static final int SLOTS_MAX = 1 << 17;

    /** Spreads the scans over the table. */
    private static final int SCAN_STRIDE = 0x9E37_79B1;

    private final GrowingMemory memory = new GrowingMemory();
    private final UnsafeBuffer table = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer principal = new UnsafeBuffer(0, 0);
    private int slots;
    private int slot;

    /** Selects the slot for the other methods, and empties it if it was another's. {@code scan} is positive. */
    HandleCache select(final long scan, final int handle) {
        if (handle >= slots / 2 && slots < SLOTS_MAX) {
            growFor(handle);
        }
        slot = (handle + (int) scan * SCAN_STRIDE & slots - 1) * SLOT_LENGTH;
        if (table.getLong(slot + SCAN) != scan || table.getInt(slot + HANDLE) != handle) {
            table.putLong(slot + SCAN, scan);
            table.putInt(slot + HANDLE, handle);
            table.putLong(slot + OFFSET_NEXT, UNKNOWN);
            table.putShort(slot + NAME_LENGTH, (short) UNKNOWN);
            table.putShort(slot + PRINCIPAL_LENGTH, (short) UNKNOWN);
        }
        return this;
    }

    /** Forgets everything. */
    private void growFor(final int handle) {
        slots = BitUtil.findNextPositivePowerOfTwo(Math.clamp(2L * handle + 2, SLOTS_MIN, SLOTS_MAX));
        memory.ensureCapacity((long) slots * SLOT_LENGTH);
        table.wrap(memory.address(), slots * SLOT_LENGTH);
        table.setMemory(0, table.capacity(), (byte) 0);
    }

    long offsetNext() {
        return table.getLong(slot + OFFSET_NEXT);
    }

    void offsetNext(final long offset) {
        table.putLong(slot + OFFSET_NEXT, offset);
    }

    /** Returns null if it is unknown. */
    DirectBuffer name() {
        return get(NAME_LENGTH, NAME, name);
    }

    void name(final DirectBuffer bytes) {
        put(NAME_LENGTH, NAME, bytes);
    }

    /** Returns null if it is unknown, and no bytes if it is lost. */
    DirectBuffer principal() {
        return get(PRINCIPAL_LENGTH, PRINCIPAL, principal);
    }

    void principal(final DirectBuffer bytes) {
        put(PRINCIPAL_LENGTH, PRINCIPAL, bytes);
    }

    void losePrincipal() {
        table.putShort(slot + PRINCIPAL_LENGTH, (short) LOST);
    }

    boolean isPrincipalLost() {
        return table.getShort(slot + PRINCIPAL_LENGTH) == LOST;
    }

    private DirectBuffer get(final int lengthField, final int field, final UnsafeBuffer view) {
        final int length = table.getShort(slot + lengthField);
        if (length == UNKNOWN) {
            return null;
        }
        view.wrap(memory.address() + slot + field, Math.max(0, length));
        return view;
    }

    private void put(final int lengthField, final int field, final DirectBuffer bytes) {
        table.putShort(slot + lengthField, (short) bytes.capacity());
        table.putBytes(slot + field, bytes, 0, bytes.capacity());
    }

    @Override
    public void close() {
        table.wrap(0, 0);
        slots = 0;
        memory.close();
    }
}

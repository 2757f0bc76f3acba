package io.fencegate.codecs.packed;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Writes one entry of a {@link PackedList}: {@link #wrap}, every field of the head, and last the body.
 *
 * <p>A flyweight: for one thread, and does not allocate.
 *
 * @param <E> the subclass, which the setters return
 */
public abstract class EntryEncoder<E extends EntryEncoder<E>> {
    private MutableDirectBuffer buffer;
    private int entry;

    EntryEncoder() {}

    /** Starts an entry at an offset. */
    public final E wrap(final MutableDirectBuffer buffer, final int offset) {
        this.buffer = buffer;
        entry = offset;
        return self();
    }

    abstract E self();

    final E putLong(final int field, final long value) {
        buffer.putLong(entry + field, value, LITTLE_ENDIAN);
        return self();
    }

    final E putInt(final int field, final int value) {
        buffer.putInt(entry + field, value, LITTLE_ENDIAN);
        return self();
    }

    final E putShort(final int field, final int value) {
        buffer.putShort(entry + field, (short) value, LITTLE_ENDIAN);
        return self();
    }

    final E putByte(final int field, final int value) {
        buffer.putByte(entry + field, (byte) value);
        return self();
    }

    /** Copies a whole buffer, and returns the field after it. */
    final int putBytes(final int field, final DirectBuffer source) {
        buffer.putBytes(entry + field, source, 0, source.capacity());
        return field + source.capacity();
    }

    final int entryOffset() {
        return entry;
    }

    final int putBody(final int headLength, final DirectBuffer source, final int offset, final int length) {
        return PackedList.putBody(buffer, entry + headLength, source, offset, length);
    }
}

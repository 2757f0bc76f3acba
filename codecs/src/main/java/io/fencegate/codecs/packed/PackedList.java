package io.fencegate.codecs.packed;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Iterates over entries that follow each other without padding. An entry is a fixed head, whose last four bytes are
 * the length of its body, and the body. {@link #wrap} validates every length, so iteration stays within the list.
 *
 * <p>A flyweight: for one thread, and does not allocate.
 */
public abstract class PackedList {
    /** The result of {@link #wrap} for bytes that are not a list. */
    public static final int MALFORMED = -1;

    private final int headLength;
    private DirectBuffer buffer;
    private int start;
    private int entry;
    private int next;
    private int limit;
    private int bodiesLength;

    PackedList(final int headLength) {
        this.headLength = headLength;
    }

    /**
     * Moves before the first entry of a list.
     *
     * @return the number of entries; or {@link #MALFORMED}, and then the list is empty
     */
    public final int wrap(final DirectBuffer buffer, final int offset, final int length) {
        this.buffer = buffer;
        start = offset;
        next = offset;
        limit = offset;
        bodiesLength = 0;
        if (offset < 0 || length < 0 || length > buffer.capacity() - offset) {
            return MALFORMED;
        }
        final int end = offset + length;
        int count = 0;
        for (int at = offset; at < end; count++) {
            if (end - at < headLength) {
                return MALFORMED;
            }
            at += headLength;
            final int bodyLength = buffer.getInt(at - Integer.BYTES, LITTLE_ENDIAN);
            if (bodyLength < 0 || bodyLength > end - at || !isBodyLength(bodyLength)) {
                return MALFORMED;
            }
            at += bodyLength;
        }
        limit = end;
        bodiesLength = length - count * headLength;
        return count;
    }

    /** Moves before the first entry again. */
    public final void rewind() {
        next = start;
    }

    /** Moves to the next entry, and returns false if there is none. */
    public final boolean next() {
        if (next == limit) {
            return false;
        }
        entry = next;
        next = bodyOffset() + buffer.getInt(bodyOffset() - Integer.BYTES, LITTLE_ENDIAN);
        return true;
    }

    public final DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the sum of the lengths of all bodies, in bytes. */
    public final int bodiesLength() {
        return bodiesLength;
    }

    /** Writes a body at {@code at} and its length before it, and returns the offset after the body. */
    static int putBody(
            final MutableDirectBuffer target,
            final int at,
            final DirectBuffer source,
            final int offset,
            final int length) {
        target.putInt(at - Integer.BYTES, length, LITTLE_ENDIAN);
        target.putBytes(at, source, offset, length);
        return at + length;
    }

    abstract boolean isBodyLength(int length);

    final int bodyOffset() {
        return entry + headLength;
    }

    final int bodyLength() {
        return next - bodyOffset();
    }

    final long longAt(final int field) {
        return buffer.getLong(entry + field, LITTLE_ENDIAN);
    }

    final int intAt(final int field) {
        return buffer.getInt(entry + field, LITTLE_ENDIAN);
    }

    final int unsignedShortAt(final int field) {
        return Short.toUnsignedInt(buffer.getShort(entry + field, LITTLE_ENDIAN));
    }

    final int unsignedByteAt(final int field) {
        return Byte.toUnsignedInt(buffer.getByte(entry + field));
    }
}

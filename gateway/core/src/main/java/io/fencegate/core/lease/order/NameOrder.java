package io.fencegate.core.lease.order;

import io.fencegate.core.lease.command.DecodedCommand;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Compares and copies names. They are ordered by their unsigned bytes, which for UTF-8 is the order of the code points.
 */
public final class NameOrder {
    private NameOrder() {}

    /**
     * Returns a negative number, 0 or a positive number as the first name sorts before, equal to or after the second.
     */
    public static int compare(final DirectBuffer one, final DirectBuffer other) {
        final int length = Math.min(one.capacity(), other.capacity());
        int start = 0;
        while (start + Long.BYTES <= length && one.getLong(start) == other.getLong(start)) {
            start += Long.BYTES; // Neighbouring names mostly share a prefix.
        }
        for (int i = start; i < length; i++) {
            final int difference = (one.getByte(i) & 0xFF) - (other.getByte(i) & 0xFF);
            if (difference != 0) {
                return difference;
            }
        }
        return one.capacity() - other.capacity();
    }

    /** Returns whether a name equals the command's name. */
    public static boolean isSame(final DirectBuffer name, final DecodedCommand command) {
        return isSame(name, command.nameBuffer(), command.nameOffset(), command.nameLength());
    }

    /** Returns whether a name equals a range of bytes. */
    public static boolean isSame(
            final DirectBuffer name, final DirectBuffer buffer, final int offset, final int length) {
        return name.capacity() == length && isSamePart(name, buffer, offset, length);
    }

    public static boolean startsWith(final DirectBuffer name, final DirectBuffer prefix) {
        return name.capacity() >= prefix.capacity() && isSamePart(name, prefix, 0, prefix.capacity());
    }

    /** Copies a command's name into a new buffer. */
    public static DirectBuffer copy(final DecodedCommand command) {
        return copy(command.nameBuffer(), command.nameOffset(), command.nameLength());
    }

    /** Copies a name into a new buffer. */
    static DirectBuffer copy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }

    private static boolean isSamePart(
            final DirectBuffer name, final DirectBuffer buffer, final int offset, final int length) {
        for (int i = 0; i < length; i++) {
            if (name.getByte(i) != buffer.getByte(offset + i)) {
                return false;
            }
        }
        return true;
    }
}

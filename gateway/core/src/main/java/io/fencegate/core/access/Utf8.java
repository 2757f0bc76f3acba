package io.fencegate.core.access;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** UTF-8 encoding and comparison for the state machines. Thread-safe. */
public final class Utf8 {
    /** The most bytes for one char; a surrogate pair takes four. */
    private static final int BYTES_PER_CHAR_MAX = 3;

    private Utf8() {}

    public static byte[] bytes(final String text) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BYTES_PER_CHAR_MAX * text.length()]);
        return Arrays.copyOf(buffer.byteArray(), buffer.putStringWithoutLengthUtf8(0, text));
    }

    /** Returns how many leading bytes equal those of a name, up to a limit. Does not allocate. */
    static int commonPrefixLength(final byte[] bytes, final DirectBuffer name, final int offset, final int limit) {
        int length = 0;
        while (length < limit && name.getByte(offset + length) == bytes[length]) {
            length++;
        }
        return length;
    }
}

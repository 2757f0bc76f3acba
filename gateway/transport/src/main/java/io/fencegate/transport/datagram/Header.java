package io.fencegate.transport.datagram;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.protocol.HeaderFlyweight;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The header of every sealed datagram. To Aeron's pollers it looks like that of a data frame, so they pass it to the
 * endpoint. Its length field is negative, which that of no plain frame is.
 */
final class Header {
    static final int LENGTH = 16;

    /** The rest of the header is the nonce. */
    static final int NONCE_OFFSET = LENGTH - Gcm.NONCE_LENGTH;

    static final int DATA = 1;
    static final int DATA_AFTER_PLAIN = 2;
    static final int HELLO = 3;
    static final int WELCOME = 4;
    static final int CONFIRM = 5;
    static final int RETRY = 6;
    static final int INVALID = -1;

    private static final int SESSION_OFFSET = 8;
    private static final int COUNTER_OFFSET = 12;

    /** Aeron's version, which is 0, and its frame type, around the byte that holds the kind. */
    private static final int FIXED = HeaderFlyweight.HDR_TYPE_DATA << Short.SIZE;

    private static final int KIND_MASK = 0xFF << Byte.SIZE;

    private Header() {}

    static void write(
            final MutableDirectBuffer buffer,
            final int offset,
            final int length,
            final int kind,
            final int sessionId,
            final int counter) {
        buffer.putInt(offset, Integer.MIN_VALUE | length, LITTLE_ENDIAN);
        buffer.putInt(offset + NONCE_OFFSET, FIXED | kind << Byte.SIZE, LITTLE_ENDIAN);
        buffer.putInt(offset + SESSION_OFFSET, sessionId, LITTLE_ENDIAN);
        buffer.putInt(offset + COUNTER_OFFSET, counter, LITTLE_ENDIAN);
    }

    static boolean isSealed(final DirectBuffer buffer, final int offset, final int end) {
        return end - offset >= Integer.BYTES && buffer.getInt(offset, LITTLE_ENDIAN) < 0;
    }

    /** Returns the datagram's length, or {@link #INVALID} if the header is malformed or claims more than has arrived. */
    static int length(final DirectBuffer buffer, final int offset, final int end) {
        if (end - offset < LENGTH || !isSealed(buffer, offset, end)) {
            return INVALID;
        }
        final int length = buffer.getInt(offset, LITTLE_ENDIAN) & Integer.MAX_VALUE;
        final int fixed = buffer.getInt(offset + NONCE_OFFSET, LITTLE_ENDIAN) & ~KIND_MASK;
        return length >= LENGTH && length <= end - offset && fixed == FIXED ? length : INVALID;
    }

    static int kind(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + HeaderFlyweight.FLAGS_FIELD_OFFSET);
    }

    static int sessionId(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + SESSION_OFFSET, LITTLE_ENDIAN);
    }

    static int counter(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + COUNTER_OFFSET, LITTLE_ENDIAN);
    }
}

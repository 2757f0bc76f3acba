package io.fencegate.core.grant;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Validates and encodes resource names. A name is 1 to 128 bytes of well-formed UTF-8 without control characters
 * (U+0000 to U+001F, U+007F to U+009F). Names are compared byte for byte, without case folding or normalization.
 *
 * <p>Stateless and thread-safe.
 */
public final class ResourceName {
    /** Longest name, in bytes. */
    public static final int LENGTH_MAX = 128;

    /** The naming rule, for error messages. */
    public static final String RULE = "a resource name must be 1 to 128 bytes of UTF-8 without control characters";

    /** The name that a client describes when it connects, to see that the sequencer responds. It expects no right to it. */
    public static final String PROBE = "fencegate";

    private static final int INVALID = -1;
    private static final int CODE_POINT_MAX = 0x10FFFF;
    private static final int[] CODE_POINT_MIN_OF_LENGTH = {0, 0, 0x80, 0x800, 0x10000};

    private ResourceName() {}

    /**
     * Checks an encoded name without allocating.
     *
     * @param buffer the buffer containing the name
     * @param offset the offset of the first byte
     * @param length the length in bytes
     * @return whether the name is valid
     */
    public static boolean isValid(final DirectBuffer buffer, final int offset, final int length) {
        if (length < 1 || length > LENGTH_MAX) {
            return false;
        }
        final int end = offset + length;
        int index = offset;
        while (index < end) {
            final int sequenceLength = sequenceLength(buffer.getByte(index));
            if (sequenceLength == INVALID || index + sequenceLength > end) {
                return false;
            }
            final int codePoint = codePoint(buffer, index, sequenceLength);
            if (codePoint == INVALID || Character.isISOControl(codePoint)) {
                return false;
            }
            index += sequenceLength;
        }
        return true;
    }

    /**
     * Checks a name without allocating.
     *
     * @param name any string, or null
     * @return whether the name is valid
     */
    public static boolean isValid(final String name) {
        if (name == null || name.isEmpty() || name.length() > LENGTH_MAX) {
            return false;
        }
        int length = 0;
        int index = 0;
        while (index < name.length()) {
            final int codePoint = name.codePointAt(index);
            if (Character.isISOControl(codePoint) || isSurrogate(codePoint)) {
                return false;
            }
            length += encodedLength(codePoint);
            index += Character.charCount(codePoint);
        }
        return length <= LENGTH_MAX;
    }

    /**
     * Encodes a name as UTF-8.
     *
     * @param name the name
     * @param buffer the destination, with space for up to {@link #LENGTH_MAX} bytes
     * @param offset the offset of the first byte
     * @return the number of bytes written
     * @throws IllegalArgumentException if the name is invalid
     */
    public static int encode(final String name, final MutableDirectBuffer buffer, final int offset) {
        if (!isValid(name)) {
            throw new IllegalArgumentException(RULE);
        }
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) > Byte.MAX_VALUE) {
                return buffer.putStringWithoutLengthUtf8(offset, name);
            }
        }
        // Unlike the UTF-8 form, this one does not allocate.
        return buffer.putStringWithoutLengthAscii(offset, name);
    }

    /**
     * Decodes a name from UTF-8.
     *
     * @param buffer the buffer containing the name
     * @param offset the offset of the first byte
     * @param length the length in bytes
     * @return the name
     * @throws IllegalArgumentException if the name is invalid
     */
    public static String decode(final DirectBuffer buffer, final int offset, final int length) {
        if (!isValid(buffer, offset, length)) {
            throw new IllegalArgumentException(RULE);
        }
        return buffer.getStringWithoutLengthUtf8(offset, length);
    }

    private static int sequenceLength(final byte lead) {
        if (lead >= 0) {
            return 1;
        }
        if ((lead & 0xE0) == 0xC0) {
            return 2;
        }
        if ((lead & 0xF0) == 0xE0) {
            return 3;
        }
        return (lead & 0xF8) == 0xF0 ? 4 : INVALID;
    }

    private static int codePoint(final DirectBuffer buffer, final int index, final int sequenceLength) {
        final byte lead = buffer.getByte(index);
        if (sequenceLength == 1) {
            return lead;
        }
        int codePoint = lead & (0xFF >> (sequenceLength + 1));
        for (int i = 1; i < sequenceLength; i++) {
            final byte next = buffer.getByte(index + i);
            if ((next & 0xC0) != 0x80) {
                return INVALID;
            }
            codePoint = codePoint << 6 | (next & 0x3F);
        }
        final boolean isShortest = codePoint >= CODE_POINT_MIN_OF_LENGTH[sequenceLength];
        return isShortest && codePoint <= CODE_POINT_MAX && !isSurrogate(codePoint) ? codePoint : INVALID;
    }

    private static int encodedLength(final int codePoint) {
        if (codePoint < 0x80) {
            return 1;
        }
        if (codePoint < 0x800) {
            return 2;
        }
        return codePoint < 0x10000 ? 3 : 4;
    }

    private static boolean isSurrogate(final int codePoint) {
        return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    }
}

package io.fencegate.core.access;

import io.fencegate.core.grant.ResourceName;
import org.agrona.DirectBuffer;

/**
 * The prefix of the resource names that a principal may use. Names are compared byte by byte.
 *
 * <p>Immutable and thread-safe.
 */
public final class NamePrefix {
    /** The empty prefix, which matches every name. */
    public static final NamePrefix NONE = new NamePrefix("");

    private final String text;
    private final byte[] bytes;

    /**
     * Creates a prefix.
     *
     * @throws IllegalArgumentException if the text is neither empty nor a valid resource name
     */
    public NamePrefix(final String text) {
        if (!text.isEmpty() && !ResourceName.isValid(text)) {
            throw new IllegalArgumentException("invalid prefix: " + ResourceName.RULE);
        }
        this.text = text;
        bytes = Utf8.bytes(text);
    }

    /** Returns whether a name starts with this prefix. Does not allocate. */
    public boolean isBeginningOf(final DirectBuffer name, final int offset, final int length) {
        return length >= bytes.length && Utf8.commonPrefixLength(bytes, name, offset, bytes.length) == bytes.length;
    }

    /** Returns whether a name can start both with this prefix and with another. Does not allocate. */
    public boolean overlaps(final DirectBuffer other, final int offset, final int length) {
        final int shorter = Math.min(length, bytes.length);
        return Utf8.commonPrefixLength(bytes, other, offset, shorter) == shorter;
    }

    /** Returns whether this prefix matches every name. */
    public boolean isEmpty() {
        return bytes.length == 0;
    }

    public String text() {
        return text;
    }
}

package io.fencegate.core.access;

import io.fencegate.core.grant.ResourceName;
import org.agrona.DirectBuffer;

/**
 * With what the names of resources begin that somebody may use. Bytes are compared, as everywhere with names.
 *
 * <p>Immutable; any thread.
 */
public final class NamePrefix {
    /** With which every name begins. */
    public static final NamePrefix NONE = new NamePrefix("");

    private final String text;
    private final byte[] bytes;

    /**
     * Keeps a prefix.
     *
     * @param text the beginning of a name, or empty
     * @throws IllegalArgumentException if no name begins so
     */
    public NamePrefix(final String text) {
        if (!text.isEmpty() && !ResourceName.isValid(text)) {
            throw new IllegalArgumentException("invalid prefix: " + ResourceName.RULE);
        }
        this.text = text;
        bytes = Utf8.bytes(text);
    }

    /**
     * Whether a name begins so. Does not allocate.
     *
     * @param name buffer that holds it
     * @param offset of its first byte
     * @param length in bytes
     * @return true if so
     */
    public boolean isBeginningOf(final DirectBuffer name, final int offset, final int length) {
        return length >= bytes.length && Utf8.same(bytes, name, offset, bytes.length) == bytes.length;
    }

    /** Whether every name begins so. @return true if it limits nobody */
    public boolean isEmpty() {
        return bytes.length == 0;
    }

    /** As text. @return the beginning of a name, or empty */
    public String text() {
        return text;
    }
}

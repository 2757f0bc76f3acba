package io.fencegate.storage.session;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.ResourceName;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A session's label and login principal, as the bytes that the journal stores. Neither affects a verdict.
 *
 * <p>The session's thread. Allocates only when it is created.
 */
public final class SessionIdentity {
    /** The principal, a line feed and the label. */
    private final byte[] bytes;

    private final UnsafeBuffer principal;
    private final UnsafeBuffer label;
    private final UnsafeBuffer key;
    private int version;

    SessionIdentity(final Principal login) {
        final int length = login.name().length();
        bytes = new byte[length + 1 + HolderIdentity.LABEL_LENGTH_MAX];
        principal = new UnsafeBuffer(bytes, 0, length);
        principal.putStringWithoutLengthAscii(0, login.name());
        bytes[length] = '\n';
        label = new UnsafeBuffer(bytes, length + 1, 0);
        key = new UnsafeBuffer(bytes, 0, length + 1);
    }

    /**
     * Replaces the label with a copy of the given one, if that follows {@link HolderIdentity#LABEL_RULE}.
     *
     * @param buffer that holds the label
     * @param offset of its first byte
     * @param length in bytes; 0 removes the label
     * @return false if it is invalid, in which case the previous label stays
     */
    public boolean tryLabel(final DirectBuffer buffer, final int offset, final int length) {
        if (length != 0 && !ResourceName.isValid(buffer, offset, length)) {
            return false;
        }
        final int start = principal.capacity() + 1;
        buffer.getBytes(offset, bytes, start, length);
        label.wrap(bytes, start, length);
        key.wrap(bytes, 0, start + length);
        version++;
        return true;
    }

    /** Returns a number that changes whenever the label is set. */
    public int version() {
        return version;
    }

    /** Returns a view that is equal for two sessions only if their labels and their principals are. */
    public DirectBuffer key() {
        return key;
    }

    /** Returns the label that the client sent last, or an empty buffer. */
    public DirectBuffer label() {
        return label;
    }

    /** Returns the name under which the client logged in, or an empty buffer. */
    public DirectBuffer principal() {
        return principal;
    }
}

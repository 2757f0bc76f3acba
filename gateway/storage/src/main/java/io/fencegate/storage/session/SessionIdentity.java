package io.fencegate.storage.session;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.ResourceName;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A session's label and login principal, as the bytes that the journal stores. Neither affects a verdict.
 *
 * <p>The session's thread. Allocates only when it is created, and for the first {@link #key()} of a label.
 */
public final class SessionIdentity {
    private final byte[] labelBytes = new byte[HolderIdentity.LABEL_LENGTH_MAX];
    private final UnsafeBuffer label = new UnsafeBuffer(labelBytes, 0, 0);
    private final UnsafeBuffer principal;
    private String key;

    SessionIdentity(final Principal principal) {
        this.principal = new UnsafeBuffer(new byte[principal.name().length()]);
        this.principal.putStringWithoutLengthAscii(0, principal.name());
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
        buffer.getBytes(offset, labelBytes, 0, length);
        label.wrap(labelBytes, 0, length);
        key = null;
        return true;
    }

    /** Returns a text that is equal for two sessions only if their labels and their principals are. */
    public String key() {
        if (key == null) {
            key = principal.getStringWithoutLengthAscii(0, principal.capacity())
                    + '\n'
                    + label.getStringWithoutLengthUtf8(0, label.capacity());
        }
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

package io.fencegate.core.lease.command;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.ResourceName;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A valid holder label, kept as UTF-8 so that sending it does not allocate. Immutable. */
public final class Label {
    /** No label. */
    public static final Label NONE = new Label(new byte[0]);

    private final DirectBuffer bytes;

    private Label(final byte[] bytes) {
        this.bytes = new UnsafeBuffer(bytes);
    }

    /** Returns whether the bytes follow {@link HolderIdentity#LABEL_RULE}. */
    public static boolean isValid(final DirectBuffer buffer, final int offset, final int length) {
        return length == 0 || ResourceName.isValid(buffer, offset, length);
    }

    /** Copies a label out of a message, or throws {@link IllegalArgumentException} if it is invalid. */
    public static Label copyOf(final DirectBuffer buffer, final int offset, final int length) {
        if (!isValid(buffer, offset, length)) {
            throw new IllegalArgumentException(HolderIdentity.LABEL_RULE);
        }
        final byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        return new Label(copy);
    }

    /** Returns the label's bytes, which fill the buffer. */
    public DirectBuffer bytes() {
        return bytes;
    }

    public int length() {
        return bytes.capacity();
    }

    public boolean isEmpty() {
        return length() == 0;
    }
}

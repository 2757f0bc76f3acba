package io.fencegate.core.access;

import io.fencegate.core.grant.ResourceName;
import java.util.Objects;

/**
 * Who a client is, for operators. Neither part affects who holds a lease.
 *
 * <p>Immutable and thread-safe.
 *
 * @param label the name that the client chose, which servers do not verify; empty if it sent none
 * @param principal the name under which it logged in, or {@link Principal#ANONYMOUS}
 */
public record HolderIdentity(String label, Principal principal) {
    /** A client without a label or a login, or one that the server does not know. */
    public static final HolderIdentity UNKNOWN = new HolderIdentity("", Principal.ANONYMOUS);

    /** Longest label, in bytes of UTF-8. */
    public static final int LABEL_LENGTH_MAX = ResourceName.LENGTH_MAX;

    /** The rule for labels, for error messages. */
    public static final String LABEL_RULE = "a label must be at most 128 bytes of UTF-8 without control characters";

    /**
     * Validates the label.
     *
     * @param label the name that the client chose; empty if it sent none
     * @param principal the name under which it logged in, or {@link Principal#ANONYMOUS}
     * @throws IllegalArgumentException if the label is too long or contains control characters
     */
    public HolderIdentity {
        Objects.requireNonNull(principal, "principal");
        if (!isLabel(label)) {
            throw new IllegalArgumentException(LABEL_RULE);
        }
    }

    /**
     * Checks a label.
     *
     * @param text any string, or null
     * @return whether it is empty or follows {@link #LABEL_RULE}
     */
    public static boolean isLabel(final String text) {
        return "".equals(text) || ResourceName.isValid(text);
    }
}

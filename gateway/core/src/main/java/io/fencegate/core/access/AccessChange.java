package io.fencegate.core.access;

/**
 * A command that adds or removes rights.
 *
 * <p>Immutable and thread-safe.
 *
 * @param revisionExpected the revision of the rules that the client last read
 * @param isAllowed true to add the rights, false to remove them
 * @param rule the principal, the prefix and the rights to add or remove
 */
public record AccessChange(long clientId, long requestId, long revisionExpected, boolean isAllowed, AccessRule rule) {
    /** The last change of a table that no command has changed. */
    public static final AccessChange NONE = new AccessChange(0, 0, 0, true, new AccessRule("", "", 0));

    /** Returns whether both have the same client ID and request ID. */
    boolean isSameRequest(final AccessChange other) {
        return other.clientId == clientId && other.requestId == requestId;
    }
}

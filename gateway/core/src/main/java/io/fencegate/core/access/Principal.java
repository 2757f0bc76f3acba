package io.fencegate.core.access;

/**
 * Public API: the name under which a client logged in. Clients that share a principal are still separate holders,
 * distinguished by client ID.
 *
 * <p>Immutable and thread-safe.
 *
 * @param name 1 to 64 ASCII letters, digits and {@code ._@-}; empty if anonymous
 */
public record Principal(String name) {
    /** The principal of a client that did not log in. */
    public static final Principal ANONYMOUS = new Principal("");

    /** Longest name, in bytes. */
    public static final int NAME_LENGTH_MAX = 64;

    /** The naming rule, for error messages. */
    public static final String RULE = "a principal name must be 1 to 64 characters from A-Z a-z 0-9 . _ @ -";

    /**
     * Validates the name.
     *
     * @param name 1 to 64 ASCII letters, digits and {@code ._@-}; empty if anonymous
     * @throws IllegalArgumentException if the name is neither valid nor empty
     */
    public Principal {
        if (!name.isEmpty() && !isName(name)) {
            throw new IllegalArgumentException(RULE);
        }
    }

    /** {@return false if this principal is anonymous} */
    public boolean isNamed() {
        return !name.isEmpty();
    }

    /**
     * Checks a principal name.
     *
     * @param text any string, or null
     * @return whether it is a valid, non-empty name
     */
    public static boolean isName(final String text) {
        if (text == null || text.isEmpty() || text.length() > NAME_LENGTH_MAX) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            if (!isNameCharacter(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isNameCharacter(final char character) {
        return character >= 'a' && character <= 'z'
                || character >= 'A' && character <= 'Z'
                || character >= '0' && character <= '9'
                || character == '.'
                || character == '_'
                || character == '@'
                || character == '-';
    }
}

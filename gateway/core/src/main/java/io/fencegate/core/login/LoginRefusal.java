package io.fencegate.core.login;

/** Public API: why a login at the sequencer failed. The numeric codes are stable across releases. */
public enum LoginRefusal {
    /** The name or secret is wrong, or the server's signature was not accepted. */
    WRONG_CREDENTIALS(1),
    /** The sequencer requires a login. */
    LOGIN_REQUIRED(2),
    /** The sequencer's session limit is reached. */
    SESSION_LIMIT(3);

    private final int code;

    LoginRefusal(final int code) {
        this.code = code;
    }

    /** {@return the numeric code used on the wire} */
    public int code() {
        return code;
    }

    /**
     * Looks up a constant by its code.
     *
     * @param code the encoded value
     * @return the constant, or null if the code is unknown
     */
    public static LoginRefusal ofCode(final int code) {
        return switch (code) {
            case 1 -> WRONG_CREDENTIALS;
            case 2 -> LOGIN_REQUIRED;
            case 3 -> SESSION_LIMIT;
            default -> null;
        };
    }
}

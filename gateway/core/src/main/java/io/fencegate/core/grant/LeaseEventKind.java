package io.fencegate.core.grant;

/** The type of a lease event. The numeric codes are stable across releases. */
public enum LeaseEventKind {
    /** The lease was granted with a new token. */
    GRANTED(1),
    /** The lease was extended. */
    RENEWED(2),
    /** Its holder released it. */
    RELEASED(3),
    /** It expired. */
    EXPIRED(4),
    /** An operator revoked it. */
    REVOKED(5);

    private static final LeaseEventKind[] KINDS = values();

    private final int code;

    LeaseEventKind(final int code) {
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
    public static LeaseEventKind ofCode(final int code) {
        return code >= 1 && code <= KINDS.length ? KINDS[code - 1] : null;
    }
}

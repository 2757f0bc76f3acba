package io.fencegate.core.grant;

/** How a lease ended. The numeric codes are stable across releases. */
public enum LeaseEnd {
    /** The lease ended too long ago, or was never the caller's. */
    UNKNOWN(0),
    /** It expired. */
    EXPIRED(1),
    /** Its holder released it. */
    RELEASED(2),
    /** An operator revoked it. */
    REVOKED(3);

    private static final LeaseEnd[] BY_CODE = values();

    private final int code;

    LeaseEnd(final int code) {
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
    public static LeaseEnd ofCode(final int code) {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}

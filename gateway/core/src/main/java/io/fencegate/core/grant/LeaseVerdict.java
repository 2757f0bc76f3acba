package io.fencegate.core.grant;

/** The result of a sequencer command. The numeric codes are stable across releases. */
public enum LeaseVerdict {
    /** The lease was granted to the caller. */
    GRANTED(1),
    /** Another client holds the lease, and the caller is queued. */
    QUEUED(2),
    /** The lease was renewed. */
    RENEWED(3),
    /** The lease was ended by its holder. */
    RELEASED(4),
    /** The lease was ended by an operator, who got a fresh token. */
    REVOKED(5),
    /** The wait was ended by its client. */
    CANCELLED(6),
    /** The token floor was raised above the given token. */
    FLOOR_RAISED(7),
    /** The next token was already above the given one; nothing changed. */
    FLOOR_KEPT(8),
    /** Another client holds the lease, and the caller did not ask to wait. */
    DENIED(10),
    /** The wait timed out before the lease became free. */
    WAIT_TIMED_OUT(11),
    /** The lease is not held: it expired or was released or revoked. */
    LEASE_LOST(12),
    /** The acquire was cancelled before the lease became free. */
    WAIT_CANCELLED(13),
    /** There is no matching wait to cancel. */
    NOT_WAITING(14),
    /** The command has an unknown schema, template or version, a bad length, or an invalid token floor. */
    MALFORMED(20),
    /** The name is not UTF-8 of 1 to 128 bytes without control characters. */
    BAD_NAME(21),
    /** The TTL is outside 50 ms to 24 h. */
    TTL_OUT_OF_RANGE(22),
    /** The wait is negative or longer than 24 h. */
    WAIT_OUT_OF_RANGE(23),
    /** The request ID was already used for a different command. */
    REQUEST_MISMATCH(24),
    /** No token is left in this term or in all terms. */
    TOKENS_EXHAUSTED(25),
    /** The limit on live leases is reached. */
    TOO_MANY_LEASES(26),
    /** The limit on waiters for this resource is reached. */
    TOO_MANY_WAITERS_FOR_RESOURCE(27),
    /** The limit on waiters for all resources is reached. */
    TOO_MANY_WAITERS(28),
    /** The limit on tracked clients is reached. */
    TOO_MANY_CLIENTS(29),
    /** The request is older than the client's cached responses, and is not run again. */
    REQUEST_TOO_OLD(30),
    /** The limit on watches is reached, in total or for this session. */
    TOO_MANY_WATCHES(31),
    /** The gateway's proof is invalid, or there is no key to verify it. */
    BAD_SEAL(32),
    /** The key change is not signed with the newest live key. */
    BAD_KEY_SEAL(40),
    /** The keys have changed since the given revision. */
    KEYS_CHANGED(41),
    /** The key to add is already live. */
    KEY_LIVE(42),
    /** The key to retire is not live. */
    KEY_NOT_LIVE(43),
    /** The limit on live keys is reached; retire one first. */
    TOO_MANY_KEYS(44),
    /** The only live key cannot be retired. */
    LAST_KEY(45),
    /** The cluster has not yet logged its bootstrap configuration; retry shortly. */
    NOT_FOUNDED(46),
    /** The principal lacks the right, or the client ID belongs to another principal. */
    NOT_ALLOWED(50),
    /** The access rules have changed since the given revision. */
    ACCESS_CHANGED(51),
    /** The limit on access rules is reached. */
    TOO_MANY_RULES(52),
    /** The access rule is invalid. */
    BAD_RULE(53),
    /** The change would leave no operator. */
    LAST_OPERATOR(54),
    /** The limits have changed since the given revision. */
    LIMITS_CHANGED(55),
    /** A limit is out of range or exceeds the corresponding total. */
    LIMIT_OUT_OF_RANGE(56);

    private static final LeaseVerdict[] BY_CODE = new LeaseVerdict[64];

    static {
        for (final LeaseVerdict verdict : values()) {
            if (BY_CODE[verdict.code] != null) {
                throw new ExceptionInInitializerError("code given twice: verdict=" + verdict);
            }
            BY_CODE[verdict.code] = verdict;
        }
    }

    private final int code;

    LeaseVerdict(final int code) {
        this.code = code;
    }

    /** {@return the numeric code used on the wire} */
    public int code() {
        return code;
    }

    /** {@return whether the command was refused or the wait ended without a grant} */
    public boolean isRefusal() {
        return code >= DENIED.code;
    }

    /**
     * Looks up a constant by its code.
     *
     * @param code the encoded value
     * @return the constant, or null if the code is unknown
     */
    public static LeaseVerdict ofCode(final int code) {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}

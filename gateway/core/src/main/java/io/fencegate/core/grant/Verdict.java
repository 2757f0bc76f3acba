package io.fencegate.core.grant;

/** The result of a gateway request. The numeric codes are stable across releases. */
public enum Verdict {
    /** The write was appended to the journal. */
    ACCEPTED(1),
    /** The write was already accepted and was not written again. This is a success. */
    DUPLICATE(2),
    /** The caller's token is the fence, synced to disk, and its session owns the resource. */
    OPENED(3),
    /** A read found its record, or a replay delivered all of its records. */
    FOUND(4),
    /** The request has an unknown schema, template or version, or an invalid length, token or sequence. */
    MALFORMED(10),
    /** The gateway is still recovering its journal, or is a member of a replicated gateway that does not lead. */
    RECOVERING(11),
    /** The session has too many pending requests, or the journal cannot be opened for a replay now. */
    OVERLOADED(12),
    /** The gateway's limit on sessions or replays is reached. */
    SESSION_LIMIT(13),
    /** The seal does not belong to this token, client and resource. */
    BAD_SEAL(20),
    /** The token is below the resource's fence or the gateway's token floor, or not above its reclaimed fences. */
    STALE_TOKEN(21),
    /** The token is the fence, but this client or this session does not own it. */
    NOT_OWNER(22),
    /** The fence table is full. */
    TABLE_FULL(23),
    /** The journal has no space left. */
    STORAGE_FULL(24),
    /** The gateway does not know the resource or handle. */
    UNKNOWN_RESOURCE(25),
    /** The token has not been opened, or its open has not completed. */
    NOT_OPEN(26),
    /** The last accepted sequence was sent again with a different payload. */
    PAYLOAD_MISMATCH(27),
    /** A sequence before this one is missing. */
    SEQUENCE_GAP(28),
    /** The payload or the batch exceeds the gateway's limit. */
    TOO_LARGE(29),
    /** The payload does not match its CRC, or the journal is damaged where a replay reads. */
    CORRUPT_PAYLOAD(30),
    /** The resource has no accepted write, or was deleted. */
    NO_RECORD(31),
    /** Retention or a trim has removed a requested record. */
    TRIMMED(32),
    /** The gateway requires a login. */
    LOGIN_REQUIRED(33),
    /** Authentication failed: the name, secret or login message is wrong. */
    WRONG_CREDENTIALS(34),
    /** The name does not begin with the prefix that the principal is limited to. */
    NOT_ALLOWED(35),
    /** The token comes from another issuer than the one that the gateway enforces. */
    WRONG_ISSUER(36),
    /** The resource belongs to another partition. */
    WRONG_PARTITION(37),
    /** The resource's next offset is not the expected one, or is below the offset of a trim or read. */
    OFFSET_MISMATCH(38),
    /** The resource was deleted since the reader's last record, or the journal has lost that record. */
    HISTORY_CHANGED(39),
    /** The request needs offsets, which a replicated gateway has only once all of its members are upgraded. */
    UNSUPPORTED(40);

    private static final Verdict[] BY_CODE = new Verdict[64];

    static {
        for (final Verdict verdict : values()) {
            if (BY_CODE[verdict.code] != null) {
                throw new ExceptionInInitializerError("code given twice: verdict=" + verdict);
            }
            BY_CODE[verdict.code] = verdict;
        }
    }

    private final int code;

    Verdict(final int code) {
        this.code = code;
    }

    /** {@return the numeric code used on the wire} */
    public int code() {
        return code;
    }

    /**
     * Whether this verdict acknowledges a request: everything else is a refusal.
     *
     * @return true for ACCEPTED, DUPLICATE, OPENED and FOUND
     */
    public boolean isSuccess() {
        return code < MALFORMED.code;
    }

    /**
     * Whether refused opens, writes and trims with this verdict are journaled for audit.
     *
     * @return true for STALE_TOKEN, BAD_SEAL, NOT_OWNER, PAYLOAD_MISMATCH, WRONG_ISSUER and NOT_ALLOWED
     */
    public boolean isAudited() {
        return this == STALE_TOKEN
                || this == BAD_SEAL
                || this == NOT_OWNER
                || this == PAYLOAD_MISMATCH
                || this == WRONG_ISSUER
                || this == NOT_ALLOWED;
    }

    /**
     * Looks up a constant by its code.
     *
     * @param code the encoded value
     * @return the constant, or null if the code is unknown
     */
    public static Verdict ofCode(final int code) {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}

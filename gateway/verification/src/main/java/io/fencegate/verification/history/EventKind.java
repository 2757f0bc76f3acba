package io.fencegate.verification.history;

/**
 * What an event of a history is about, and which of its fields it fills. A field that is not named here stays 0 or empty,
 * except {@code clientId} and {@code resource}, which an event may always tell.
 *
 * <p>Callers tell of calls and of their ends: a call and its end share {@code actor} and {@code op}. Sequencer and gateway
 * tell of what they decide, where it can be seen. What survived in the journal stands at the end.
 *
 * <p>Immutable; any thread.
 */
public enum EventKind {
    /** A caller asks for a lease: op, resource, clientId. */
    ACQUIRE_CALLED,
    /** What it was told in the end (QUEUED is no end): op, word (a lease verdict or UNANSWERED), token if GRANTED. */
    ACQUIRE_ENDED,
    /** A holder gives its lease back: op, resource, clientId, token. */
    RELEASE_CALLED,
    /** What it was told: op, word. */
    RELEASE_ENDED,
    /** An operator revokes: op, resource, clientId (the operator's), token (of the lease that is to end). */
    REVOKE_CALLED,
    /** What the operator was told: op, word, token (the operator's fresh one) if REVOKED. */
    REVOKE_ENDED,
    /** A holder was told, or found out, that its lease is gone: resource, clientId, token, word (the reason). */
    LEASE_LOST,
    /** A caller opens at the gateway: op, resource, clientId, token. */
    OPEN_CALLED,
    /**
     * What it was told: op, word (OPENED, a verdict, UNANSWERED). OPENED tells sequence (S), crc (the running CRC over the
     * current token's records), generation and position of the last accepted record of the resource; a refusal tells the
     * fence.
     */
    OPEN_ENDED,
    /**
     * A caller writes: op, resource, clientId, token, sequence, crc (of the payload), offset if it must get that one. The
     * writes of a batch have consecutive ops, an index and a count. A snapshot's chunk has one of the {@link Words}.
     */
    WRITE_CALLED,
    /**
     * What it was told: op, word (ACCEPTED, DUPLICATE, a verdict, IN_DOUBT, UNANSWERED), generation and position of the
     * record if it was told them, fence if it was told one, offset if its receipt has one.
     */
    WRITE_ENDED,
    /** A caller reads: op, resource. */
    READ_CALLED,
    /** What it was told: op, word (FOUND, NO_RECORD, a verdict, UNANSWERED); of the record: token, sequence, crc, generation, position. */
    READ_ENDED,
    /** The actor is gone: its calls that have not ended never will. */
    CRASHED,

    /** A leader of the sequencer began a term: token (the term, a bare number). */
    TERM_BEGAN,
    /** The sequencer lives again from nothing: position (the number of the life; the first is 0 or 1 and may go untold). */
    LIFE_BEGAN,
    /**
     * The sequencer's cluster lost a suffix of its log that it had acknowledged: word (FLOOR_RAISED if a raised floor was
     * in it; any other word: none was; empty: nobody knows).
     */
    SUFFIX_LOST,
    /** The sequencer raised its floor: token (the one that was proven). */
    FLOOR_RAISED,
    /**
     * The sequencer decided a new grant, told once whatever its number of nodes: resource, clientId, token; op of the call
     * that asked for it, if known; word REVOKED for an operator's token, which has no lease.
     */
    ISSUED,
    /** A lease ended at the sequencer, before the next one is ISSUED: resource, clientId, token, word (a lease end). */
    LEASE_ENDED,

    /** A gateway raised a fence, and appended that: resource, token, clientId, generation, position (of its record). */
    FENCE_RAISED,
    /** The holder of the fence took over from its own older session: resource, token, clientId. */
    OPEN_TAKEN,
    /** A raised fence is on disk: resource, token. */
    FENCE_SYNCED,
    /** An OPENED left the gateway: resource, token, clientId, sequence (S). */
    OPEN_ANSWERED,
    /** A write was appended: resource, token, sequence, crc, generation, position. */
    APPENDED,
    /** The journal is on disk up to here: position. */
    JOURNAL_SYNCED,
    /**
     * A gateway (the actor) came back, and has done nothing yet in this run: generation (the new one), position (of the
     * last record that it found and keeps).
     */
    RECOVERED,
    /** Something was done to the actor: word (a {@link Fault}, or any other). */
    FAULT,
    /** Faults have stopped: from here on things are to get well. */
    HEALED,
    /** What came of a gateway's check-in: word, token (a floor). It is for the reader, and no checker uses it. */
    CHECKED_IN,

    /** A journal was read to its end when all was over: what follows of this actor is all that it holds. */
    JOURNAL_READ,
    /** The journal holds this fence at the end: resource, token, clientId, generation, position. In order of position. */
    JOURNALED_FENCE,
    /** The journal holds this write at the end: resource, token, sequence, crc, generation, position. In order of position. */
    JOURNALED_WRITE,

    /** A gateway forgot a fence without a record: token. */
    FENCE_RECLAIMED,

    /** A trim was appended: resource, token, offset (the lowest that stays readable). */
    TRIMMED,

    /** A leader numbered the records that a resource already has: resource, offset (the next one). */
    OFFSETS_ASSIGNED,

    /** A reader starts, with no records: op (its number within the actor), resource, offset unless any will do. */
    READER_STARTED,

    /** A reader delivers a record: op, resource, offset, token, sequence, generation, position, crc if it has the payload. */
    DELIVERED,

    /** A reader ends with an error: op, resource, word (a verdict), offset (the first one) if it is TRIMMED. */
    READER_REFUSED,

    /** A new holder has caught up, and its state is what this reader has delivered: op, resource, token. */
    TAKEN_OVER,

    /** A gateway's token ceiling is on disk: token, which is 0 if it was retired. */
    CEILING_STORED,

    /** A start may have lost fences, and refuses every token up to its ceiling: token. */
    CEILING_APPLIED,

    /** The sequencer got an acquire again, so late that it may have forgotten the first copy: resource, clientId. */
    ACQUIRE_REPEATED_LATE,
    /** The journal holds the start of a generation at the end: token (its floor). */
    JOURNALED_FLOOR,
    /** The journal holds this trim at the end: resource, token, offset (the lowest that stays readable). */
    JOURNALED_TRIM,
    /** A holder's trim was acknowledged: resource, token, offset (it has trimmed at least up to there). */
    TRIM_ACKNOWLEDGED,
    /** A standby has taken over: resource, token, crc (its state, which is a digest of the records that it applied). */
    STATE_BUILT,
    /** A lock was delivered without an open, because of its mark: resource, clientId, token. */
    OPEN_SKIPPED;

    private static final String CALLED = "_CALLED";
    private static final String ENDED = "_ENDED";

    /**
     * Whether a caller begins something with this event.
     *
     * @return true for ACQUIRE_CALLED and its like
     */
    public boolean isCall() {
        return name().endsWith(CALLED);
    }

    /**
     * Whether a caller's call ends with this event.
     *
     * @return true for ACQUIRE_ENDED and its like
     */
    public boolean isEnd() {
        return name().endsWith(ENDED) && this != LEASE_ENDED;
    }
}

package io.fencegate.core.lease.command;

import io.fencegate.core.access.Principal;
import org.agrona.DirectBuffer;

/**
 * The decoded fields of one sequencer command. Fields that a command does not use are 0. Durations are milliseconds of
 * log time. The name's buffer is borrowed, and is valid only during the call that receives this command.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class DecodedCommand {
    private Principal principal = Principal.ANONYMOUS;
    private Label label = Label.NONE;
    private long clientId;
    private long requestId;
    private long token;
    private long ttlMs;
    private long waitMs;
    private long waitRequestId;
    private long provenClientId;
    private long proof;
    private long mark;
    private DirectBuffer nameBuffer;
    private int nameOffset;
    private int nameLength;

    /** Sets the client ID and the request ID, and resets every other field except the name. */
    public DecodedCommand from(final long clientId, final long requestId) {
        this.clientId = clientId;
        this.requestId = requestId;
        principal = Principal.ANONYMOUS;
        label = Label.NONE;
        waitRequestId = 0;
        provenClientId = 0;
        proof = 0;
        mark = 0;
        return arguments(0, 0, 0);
    }

    /** Sets the principal of the command's session. */
    public DecodedCommand by(final Principal sessionPrincipal) {
        principal = sessionPrincipal;
        return this;
    }

    /** Sets the label that the session sent for this client, which may be empty. */
    public DecodedCommand label(final Label sessionLabel) {
        label = sessionLabel;
        return this;
    }

    public Label label() {
        return label;
    }

    public DecodedCommand arguments(final long token, final long ttlMs, final long waitMs) {
        this.token = token;
        this.ttlMs = ttlMs;
        this.waitMs = waitMs;
        return this;
    }

    public DecodedCommand waitRequestId(final long waitRequestId) {
        this.waitRequestId = waitRequestId;
        return this;
    }

    /**
     * Sets a gateway's proof that it has opened the command's token.
     *
     * @param provenClientId the client ID of that token's grant
     */
    public DecodedCommand proven(final long provenClientId, final long proof) {
        this.provenClientId = provenClientId;
        this.proof = proof;
        return this;
    }

    public DecodedCommand mark(final long settledMark) {
        mark = settledMark;
        return this;
    }

    /** Returns the mark of a settled release, which the sequencer does not interpret. */
    public long mark() {
        return mark;
    }

    public DecodedCommand name(final DirectBuffer buffer, final int offset, final int length) {
        nameBuffer = buffer;
        nameOffset = offset;
        nameLength = length;
        return this;
    }

    public long clientId() {
        return clientId;
    }

    /** Returns the principal of the command's session; anonymous by default. */
    public Principal principal() {
        return principal;
    }

    public long requestId() {
        return requestId;
    }

    /** Returns the lease's token, or the token that the floor must exceed; 0 for an acquire. */
    public long token() {
        return token;
    }

    public long ttlMs() {
        return ttlMs;
    }

    public long waitMs() {
        return waitMs;
    }

    /** Returns the request ID of the acquire to cancel, or of the watch to end. */
    public long waitRequestId() {
        return waitRequestId;
    }

    /** Returns the client ID of the grant that the proof covers. */
    public long provenClientId() {
        return provenClientId;
    }

    public long proof() {
        return proof;
    }

    public DirectBuffer nameBuffer() {
        return nameBuffer;
    }

    public int nameOffset() {
        return nameOffset;
    }

    public int nameLength() {
        return nameLength;
    }
}

package io.fencegate.storage.session;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.grant.Verdict;

/**
 * A pending response: its fields, and the positions that must be durable before it is sent. Fields that its kind does
 * not have are 0.
 *
 * <p>Mutable and reused; event loop only.
 */
public final class PendingResponse {
    /** The template ID for a message whose header could not be read. */
    public static final int NO_TEMPLATE = 0;

    private final RecordRef record = new RecordRef();
    private ResponseKind kind;
    private Verdict verdict;
    private long correlationId;
    private long token;
    private long sequence;
    private long clientId;
    private int handle;
    private int templateId;
    private int identityVersion;
    private int incarnation;
    private long sequenceLast;
    private long lastToken;
    private int crc;
    private long fenceToken;
    private long fenceClientId;
    private long proof;
    private long offset;
    private boolean hasOffset;
    private long positionNeeded;
    private long fenceOffsetNeeded;
    private int count;

    /** Makes this the response to a hello. It waits for nothing. */
    public void welcome(final long correlationId) {
        reset(ResponseKind.WELCOME, Verdict.ACCEPTED);
        this.correlationId = correlationId;
    }

    /** Makes this the response to an open. It waits until the fence log is synced up to {@code fenceOffset}. */
    public void open(
            final long correlationId, final int handle, final long token, final long clientId, final long fenceOffset) {
        reset(ResponseKind.OPENED, Verdict.OPENED);
        this.correlationId = correlationId;
        this.handle = handle;
        this.token = token;
        this.clientId = clientId;
        fenceOffsetNeeded = fenceOffset;
    }

    /** Notes the session's {@link SessionIdentity#version()} at an open. */
    public void identityVersion(final int version) {
        identityVersion = version;
    }

    public int identityVersion() {
        return identityVersion;
    }

    /** Returns whether this response waits for no later offset of the fence log than the given one. */
    public boolean isFenceDurable(final long fenceOffsetSynced) {
        return fenceOffsetNeeded <= fenceOffsetSynced;
    }

    /** Adds to an open's response that its records have just been accepted. It now also waits for them. */
    public void writtenWithOpen(final FenceTable fences) {
        kind = ResponseKind.OPENED_AND_WRITTEN;
        copyState(fences);
        positionNeeded = record.position();
    }

    /** Makes this the refusal of an open. It waits for nothing. */
    public void openRefused(final Verdict verdict, final long correlationId, final long token) {
        reset(ResponseKind.OPEN_REFUSED, verdict);
        this.correlationId = correlationId;
        this.token = token;
    }

    /**
     * Adds the grant that fences the sender of a refused open.
     *
     * @param proof shows that this grant was opened; 0 without a key
     */
    public void fencedBy(final long token, final long clientId, final long proof) {
        fenceToken = token;
        fenceClientId = clientId;
        this.proof = proof;
    }

    /**
     * Makes this the acknowledgement of a write. It waits until {@code position} is durable.
     *
     * @param verdict {@code ACCEPTED} or {@code DUPLICATE}
     */
    public void writeAccepted(
            final Verdict verdict, final int handle, final long token, final long sequence, final long position) {
        reset(ResponseKind.WRITE_ACCEPTED, verdict);
        this.handle = handle;
        this.token = token;
        this.sequence = sequence;
        positionNeeded = position;
    }

    /** Makes this the refusal of a write. It waits for nothing. */
    public void writeRefused(final Verdict verdict, final int handle, final long token, final long sequence) {
        reset(ResponseKind.WRITE_REFUSED, verdict);
        this.handle = handle;
        this.token = token;
        this.sequence = sequence;
    }

    /**
     * Adds the details of a refused write or trim.
     *
     * @param fenceToken the fence, if it differs from the request's token, else 0
     * @param fenceClientId the holder of that fence, else 0
     * @param sequenceExpected the next sequence, for {@code SEQUENCE_GAP}; the next offset, for
     *     {@code OFFSET_MISMATCH}; else 0
     */
    public void writeExpected(final long fenceToken, final long fenceClientId, final long sequenceExpected) {
        this.fenceToken = fenceToken;
        this.fenceClientId = fenceClientId;
        sequenceLast = sequenceExpected;
    }

    /**
     * Makes this the response to a trim. It waits until {@code position} is durable.
     *
     * @param offsetNext the resource's next offset, for {@code ACCEPTED} and {@code OFFSET_MISMATCH}, else 0
     * @param position of the trim's record, or 0 if it was refused
     */
    public void trimmed(final Verdict verdict, final long correlationId, final long offsetNext, final long position) {
        reset(ResponseKind.TRIMMED, verdict);
        this.correlationId = correlationId;
        offset = offsetNext;
        positionNeeded = position;
    }

    /**
     * Makes this the response to a read, with the resource's current last record. It waits until that record is
     * durable. If the record is a deletion, the response is {@code NO_RECORD}.
     */
    public void lastRecord(final long correlationId, final int templateId, final FenceTable fences, final int handle) {
        final boolean hasRecord = fences.hasRecord(handle);
        reset(
                hasRecord ? ResponseKind.LAST_RECORD : ResponseKind.REQUEST_REFUSED,
                hasRecord ? Verdict.FOUND : Verdict.NO_RECORD);
        incarnation = fences.incarnation(handle);
        this.correlationId = correlationId;
        this.templateId = templateId;
        this.handle = handle;
        token = fences.lastToken(handle);
        sequence = fences.lastSequence(handle);
        crc = fences.lastPayloadCrc(handle);
        fences.lastRecord(handle, record);
        positionNeeded = record.position();
        hasOffset = hasRecord && fences.isNumbered();
        offset = hasOffset ? fences.offsetNext(handle) - 1 : 0;
    }

    /** Points a read at the resource's current last record. If the resource has been deleted, it becomes a refusal. */
    public void refreshLastRecord(final FenceTable fences) {
        if (isOf(fences)) {
            // A member's own table is numbered before a majority has confirmed that.
            final boolean hadOffset = hasOffset;
            lastRecord(correlationId, templateId, fences, handle);
            hasOffset &= hadOffset;
        } else {
            requestRefused(Verdict.NO_RECORD, correlationId, templateId);
        }
    }

    /** Notes which resource has the handle now. Call it after {@link #open}. */
    public void bind(final FenceTable fences) {
        incarnation = fences.incarnation(handle);
    }

    /** Whether the handle still names the resource that this response is about. */
    boolean isOf(final FenceTable fences) {
        return incarnation == fences.incarnation(handle);
    }

    /**
     * Makes this the refusal of a request that has no refusal message of its own. It waits for nothing.
     *
     * @param correlationId the request's correlation ID, or 0 if it was not read
     * @param templateId the request's template ID, or {@link #NO_TEMPLATE} if it was not read
     */
    public void requestRefused(final Verdict verdict, final long correlationId, final int templateId) {
        reset(ResponseKind.REQUEST_REFUSED, verdict);
        this.correlationId = correlationId;
        this.templateId = templateId;
    }

    /** Makes this response also wait until a journal position and an offset of the fence log are durable. */
    public void holdUntil(final long position, final long fenceOffset) {
        positionNeeded = Math.max(positionNeeded, position);
        fenceOffsetNeeded = Math.max(fenceOffsetNeeded, fenceOffset);
    }

    /** Copies the resource's current state into an {@code OPENED}. */
    void copyState(final FenceTable fences) {
        sequenceLast = fences.sequenceLast(handle);
        crc = fences.runningCrc(handle);
        lastToken = fences.lastToken(handle);
        sequence = fences.lastSequence(handle);
        fences.lastRecord(handle, record);
        hasOffset = fences.isNumbered();
        offset = hasOffset ? fences.offsetNext(handle) - sequenceLast : 0;
    }

    /** Returns whether everything that this response waits for is durable. */
    boolean isReady(final long durablePosition, final long fenceOffsetSynced) {
        return positionNeeded <= durablePosition && fenceOffsetNeeded <= fenceOffsetSynced;
    }

    /** Returns whether this accepts the write and the record that come {@code distance} after those of {@code first}. */
    boolean continuesRun(final PendingResponse first, final int distance) {
        return isNewlyAccepted()
                && handle == first.handle
                && token == first.token
                && sequence == first.sequence + distance
                && record().generation() == first.record().generation()
                && record().position() == first.record().position() + distance;
    }

    /** Makes this stand for another acceptance too, if that is the next of its run. It then waits for both. */
    boolean tryJoin(final PendingResponse next) {
        final boolean joins = isNewlyAccepted() && next.continuesRun(this, count);
        if (joins) {
            count++;
            holdUntil(next.positionNeeded, next.fenceOffsetNeeded);
        }
        return joins;
    }

    /** Returns the number of responses that this stands for. The fields are those of the first. */
    int count() {
        return count;
    }

    long positionNeeded() {
        return positionNeeded;
    }

    boolean isNewlyAccepted() {
        return kind == ResponseKind.WRITE_ACCEPTED && verdict == Verdict.ACCEPTED;
    }

    public ResponseKind kind() {
        return kind;
    }

    public Verdict verdict() {
        return verdict;
    }

    /** Returns the request's correlation ID, or 0 if it has none. */
    public long correlationId() {
        return correlationId;
    }

    /** Returns the request's token or, in a {@code LAST_RECORD}, the record's. */
    public long token() {
        return token;
    }

    /**
     * Returns the write's sequence or, in a {@code LAST_RECORD} or {@code OPENED}, that of the last accepted record.
     */
    public long sequence() {
        return sequence;
    }

    /** Returns the open's clientId. */
    public long clientId() {
        return clientId;
    }

    public int handle() {
        return handle;
    }

    /** Returns the template ID of the read or the refused request, or {@link #NO_TEMPLATE}. */
    public int templateId() {
        return templateId;
    }

    /** In an {@code OPENED}, returns the last sequence accepted under its token, or 0. */
    public long sequenceLast() {
        return sequenceLast;
    }

    /** In a {@code WRITE_REFUSED}, returns the expected sequence for a gap, the next offset for a mismatch, else 0. */
    public long sequenceExpected() {
        return sequenceLast;
    }

    /** In an {@code OPENED}, returns the token of the last accepted record, or 0. */
    public long lastToken() {
        return lastToken;
    }

    /** In an {@code OPENED} or {@code LAST_RECORD}, returns whether {@link #offset()} is known. */
    public boolean hasOffset() {
        return hasOffset;
    }

    /**
     * Returns the next offset minus {@link #sequenceLast()} in an {@code OPENED}, the record's offset in a
     * {@code LAST_RECORD}, and the next offset in a {@code TRIMMED}.
     */
    public long offset() {
        return offset;
    }

    /** Returns the running CRC in an {@code OPENED}, and the payload's CRC in a {@code LAST_RECORD}. */
    public int crc() {
        return crc;
    }

    /** Returns the token that fences the sender, or 0. */
    public long fenceToken() {
        return fenceToken;
    }

    /** Returns the clientId of the grant that fences the sender, or 0. */
    public long fenceClientId() {
        return fenceClientId;
    }

    /** Returns the proof of the grant that fences the sender, or 0 without a key. */
    public long proof() {
        return proof;
    }

    /** Returns the mutable reference to the record that this response reports; its position is 0 if there is none. */
    public RecordRef record() {
        return record;
    }

    private void reset(final ResponseKind kind, final Verdict verdict) {
        this.kind = kind;
        this.verdict = verdict;
        record.set(0, 0, 0);
        correlationId = 0;
        token = 0;
        sequence = 0;
        clientId = 0;
        handle = 0;
        templateId = NO_TEMPLATE;
        sequenceLast = 0;
        incarnation = 0;
        lastToken = 0;
        crc = 0;
        fenceToken = 0;
        fenceClientId = 0;
        proof = 0;
        offset = 0;
        hasOffset = false;
        positionNeeded = 0;
        fenceOffsetNeeded = 0;
        count = 1;
    }
}

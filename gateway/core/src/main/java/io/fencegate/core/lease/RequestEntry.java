package io.fencegate.core.lease;

import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.order.ExpiryQueue;
import io.fencegate.core.lease.order.IntrusiveList;
import io.fencegate.core.lease.order.NameOrder;
import io.fencegate.core.lease.order.PooledName;

/**
 * A cached command with its latest response. While that is {@code QUEUED}, the request is a wait: it is linked into a
 * lease's queue, and its deadline is the end of the wait. Otherwise it is linked into its client's list of responses.
 *
 * <p>Pooled by {@link ResponseCache}. Not thread-safe.
 */
final class RequestEntry extends IntrusiveList.Link<RequestEntry> implements ExpiryQueue.Entry {
    private ClientEntry client;
    private CachedCommandKind kind;
    private PooledName name;
    private long id;
    private long token;
    private long ttlMs;
    private long waitMs;
    private long waitRequestId;
    private long provenClientId;
    private long proof;

    private LeaseVerdict verdict;
    private long responseToken;
    private long responseHolder;
    private long responseTtlMs;
    private long deadlineMs;
    private LeaseEnd end;

    private LeaseEntry lease;
    private long order;
    private int slot;

    /** Initializes this entry for a command, without a response. */
    RequestEntry init(
            final ClientEntry client,
            final CachedCommandKind kind,
            final DecodedCommand command,
            final PooledName name) {
        name.retain();
        if (this.name != null) { // Left from this entry's previous use.
            this.name.release();
        }
        this.client = client;
        this.kind = kind;
        this.name = name;
        id = command.requestId();
        token = command.token();
        ttlMs = command.ttlMs();
        waitMs = command.waitMs();
        waitRequestId = command.waitRequestId();
        provenClientId = command.provenClientId();
        proof = command.proof();
        return setResponse(null);
    }

    boolean isSame(final CachedCommandKind kind, final DecodedCommand command) {
        return kind == this.kind && (isPlaceholder() || hasArguments(command)) && NameOrder.isSame(name, command);
    }

    /** Whether this stands in for an acquire that was cancelled before it arrived. No real acquire has a TTL of 0. */
    private boolean isPlaceholder() {
        return kind == CachedCommandKind.ACQUIRE && ttlMs == 0;
    }

    private boolean hasArguments(final DecodedCommand command) {
        return command.token() == token
                && command.ttlMs() == ttlMs
                && command.waitMs() == waitMs
                && command.waitRequestId() == waitRequestId
                && command.provenClientId() == provenClientId
                && command.proof() == proof;
    }

    /** Sets the response's verdict, and clears its other fields. */
    RequestEntry setResponse(final LeaseVerdict verdict) {
        this.verdict = verdict;
        deadlineMs = 0;
        responseToken = 0;
        responseHolder = 0;
        responseTtlMs = 0;
        end = LeaseEnd.UNKNOWN;
        lease = null;
        return this;
    }

    /** Sets the holder and token that the response reports. */
    RequestEntry withLease(final long holder, final long token) {
        responseHolder = holder;
        responseToken = token;
        return this;
    }

    /** Sets the TTL and deadline of the lease that the response reports. */
    RequestEntry withDeadline(final long ttlMs, final long deadlineMs) {
        responseTtlMs = ttlMs;
        this.deadlineMs = deadlineMs;
        return this;
    }

    /** Sets the term offset that the response reports. It is stored in the token's field. */
    RequestEntry withTermOffset(final long termOffset) {
        responseToken = termOffset;
        return this;
    }

    /** Sets how the command's lease ended. */
    RequestEntry withEnd(final LeaseEnd end) {
        this.end = end;
        return this;
    }

    /** Makes this request a wait for a lease. */
    void waitFor(final LeaseEntry lease, final long deadlineMs, final long order) {
        verdict = LeaseVerdict.QUEUED;
        this.lease = lease;
        this.deadlineMs = deadlineMs;
        this.order = order;
    }

    /** Copies this request's arguments into a command. */
    void copyTo(final DecodedCommand command) {
        command.from(client.id(), id)
                .arguments(token, ttlMs, waitMs)
                .waitRequestId(waitRequestId)
                .proven(provenClientId, proof)
                .name(name, 0, name.capacity());
    }

    ClientEntry client() {
        return client;
    }

    long id() {
        return id;
    }

    CachedCommandKind kind() {
        return kind;
    }

    PooledName name() {
        return name;
    }

    long token() {
        return token;
    }

    long waitRequestId() {
        return waitRequestId;
    }

    long ttlMs() {
        return ttlMs;
    }

    long waitMs() {
        return waitMs;
    }

    boolean isQueued() {
        return verdict == LeaseVerdict.QUEUED;
    }

    LeaseVerdict verdict() {
        return verdict;
    }

    long responseToken() {
        return responseToken;
    }

    long responseHolder() {
        return responseHolder;
    }

    LeaseEnd end() {
        return end;
    }

    long responseTtlMs() {
        return responseTtlMs;
    }

    LeaseEntry lease() {
        return lease;
    }

    @Override
    public long deadlineMs() {
        return deadlineMs;
    }

    @Override
    public long order() {
        return order;
    }

    @Override
    public int slot() {
        return slot;
    }

    @Override
    public void slot(final int slot) {
        this.slot = slot;
    }
}

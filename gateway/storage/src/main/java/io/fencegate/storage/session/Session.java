package io.fencegate.storage.session;

import io.fencegate.core.fence.FenceTable;

/**
 * One client's session: its number, its pending responses and its timeouts. All times are of one monotonic clock.
 *
 * <p>Used by the thread that serves the client: the event loop or the replay agent.
 */
public final class Session {
    private static final long NOT_BLOCKED = Long.MAX_VALUE;

    private final SessionLimits limits;
    private final Permit permit;
    private final SessionIdentity identity;
    private final ResponseQueue responses;
    private final boolean isRelayed;
    private final PendingWrite pendingWrite = new PendingWrite();
    private final BatchProgress batch = new BatchProgress();
    private SessionState state = SessionState.HELLO_AWAITED;
    private SessionEnd end;
    private long number = FenceTable.NO_SESSION;
    private long clientId;
    private long pinnedToken;
    private int protocolVersion;
    private int runWritesDecided;
    private boolean usesOffsets;
    private long helloAwaitedNs;
    private long activityNs;
    private long bulkUntilNs;
    private boolean awaitsTurn;
    private long blockedSinceNs = NOT_BLOCKED;

    /** Creates an anonymous session that may use every name. */
    public Session(final SessionLimits limits, final long nowNs) {
        this(limits, nowNs, Permit.ANONYMOUS);
    }

    /** Creates the session of a client that has been admitted and has not sent its hello. */
    public Session(final SessionLimits limits, final long nowNs, final Permit permit) {
        this(limits, nowNs, permit, false);
    }

    private Session(final SessionLimits limits, final long nowNs, final Permit permit, final boolean isRelayed) {
        this.isRelayed = isRelayed;
        this.limits = limits;
        identity = new SessionIdentity(permit.principal());
        this.permit = permit;
        responses = new ResponseQueue(limits.responsesPendingMax(), limits.responseSlots(), isRelayed);
        bulkUntilNs = nowNs;
        helloAwaitedNs = nowNs;
        activityNs = nowNs;
    }

    /** Creates the session of a proxy's client. It does not count against the session limit, and starts small. */
    public static Session relayed(final SessionLimits limits, final long nowNs, final Permit permit) {
        return new Session(limits, nowNs, permit, true);
    }

    /** Returns whether the client is connected through a trunk. */
    public boolean isRelayed() {
        return isRelayed;
    }

    /** Establishes the session after its hello, under a number that no other session has had. */
    public void welcome(final long number, final long clientId) {
        if (state != SessionState.HELLO_AWAITED || number == FenceTable.NO_SESSION) {
            throw new IllegalStateException("cannot establish the session: state=" + state + " number=" + number);
        }
        this.number = number;
        this.clientId = clientId;
        state = SessionState.ACTIVE;
    }

    /** Restarts the hello timeout, because the client has been told to repeat its hello. */
    public void awaitHelloAgain(final long nowNs) {
        helloAwaitedNs = nowNs;
    }

    /** Restarts the session timeout, because the client has shown activity. */
    public void heard(final long nowNs) {
        activityNs = nowNs;
    }

    /** Returns the time since the client's last activity. */
    public long silentNs(final long nowNs) {
        return nowNs - activityNs;
    }

    /** Notes that a response met back pressure. Returns true if the session was not blocked before. */
    public boolean blocked(final long nowNs) {
        final boolean isNew = blockedSinceNs == NOT_BLOCKED;
        blockedSinceNs = isNew ? nowNs : blockedSinceNs;
        return isNew;
    }

    /** Notes that back pressure has ended: a response was sent, or there is room for one that is being fetched. */
    public void unblocked() {
        blockedSinceNs = NOT_BLOCKED;
    }

    /** Stops reading requests. The session ends once its pending responses are sent. */
    public void leave(final SessionEnd reason) {
        if (state != SessionState.ENDED) {
            state = SessionState.LEAVING;
            end = reason;
        }
    }

    /** Returns why the session must end now, or null. */
    public SessionEnd endDue(final long nowNs) {
        if (blockedSinceNs != NOT_BLOCKED && nowNs - blockedSinceNs > limits.responseTimeoutNs()) {
            return SessionEnd.RESPONSES_BLOCKED;
        }
        switch (state) {
            case HELLO_AWAITED:
                return nowNs - helloAwaitedNs > limits.responseTimeoutNs() ? SessionEnd.NO_HELLO : null;
            case ACTIVE:
                return silentNs(nowNs) > limits.sessionTimeoutNs() && responses.size() == 0 ? SessionEnd.SILENT : null;
            case LEAVING:
                return responses.size() == 0 ? end : null;
            case ENDED:
                return end;
            default:
                throw new IllegalStateException("state=" + state);
        }
    }

    /** Marks the session as ended. */
    public void end(final SessionEnd reason) {
        state = SessionState.ENDED;
        end = reason;
    }

    /** Returns whether requests may be read now: the session is not closing, and has room for a response. */
    public boolean isRead() {
        return responses.hasRoom() && (state == SessionState.HELLO_AWAITED || state == SessionState.ACTIVE);
    }

    /** Returns what the session may read and write. */
    public Permit permit() {
        return permit;
    }

    /** Returns the queue of pending responses, which is always the same object. */
    public ResponseQueue responses() {
        return responses;
    }

    public SessionState state() {
        return state;
    }

    /** Returns the session's number, or {@link FenceTable#NO_SESSION} before the hello. */
    public long number() {
        return number;
    }

    /** Returns the clientId, or 0 before the hello. */
    public long clientId() {
        return clientId;
    }

    /** Returns the client's label and principal, which is always the same object. */
    public SessionIdentity identity() {
        return identity;
    }

    /** {@return the write that waits for the next open; always the same object} */
    public PendingWrite pendingWrite() {
        return pendingWrite;
    }

    /** {@return the batch whose parts are arriving; always the same object} */
    public BatchProgress batch() {
        return batch;
    }

    /** Returns how many writes have been decided of a {@code WriteRun} whose rest waits for room; otherwise 0. */
    public int runWritesDecided() {
        return runWritesDecided;
    }

    /** Records how far a {@code WriteRun} has been decided, or 0 once all of it has. */
    public void runWritesDecided(final int count) {
        runWritesDecided = count;
    }

    /** Makes the session count as a bulk writer until the given time. */
    public void bulkUntilNs(final long timeNs) {
        bulkUntilNs = timeNs;
    }

    /** Returns whether the session has sent a bulk write lately. */
    public boolean isBulk(final long nowNs) {
        return nowNs - bulkUntilNs < 0;
    }

    /** Sets whether the session's next request is a bulk write that waits for its turn. */
    public void awaitsTurn(final boolean value) {
        awaitsTurn = value;
    }

    /** Returns whether the session must not be read before its turn. */
    public boolean awaitsTurn() {
        return awaitsTurn;
    }

    /** Notes that the client reads the responses that carry offsets. */
    public void useOffsets() {
        usesOffsets = true;
    }

    /** Returns whether the client has sent {@code UseOffsets}. */
    public boolean usesOffsets() {
        return usesOffsets;
    }

    /** The token of the fence that this session has pinned, or 0. */
    long pinnedToken() {
        return pinnedToken;
    }

    void pin(final long token) {
        pinnedToken = token;
    }

    /** Returns the wire version agreed at the hello, or 0 before it. */
    public int protocolVersion() {
        return protocolVersion;
    }

    /** Records the highest wire version that both the client and the gateway know. */
    public void protocolVersion(final int agreed) {
        protocolVersion = agreed;
    }
}

package io.fencegate.storage.session;

import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.fence.FenceTable;
import org.agrona.DirectBuffer;

/**
 * One client's stay at the gateway: its number, its pending answers, and when it was last heard.
 *
 * <p>The thread of the agent that serves the client: the line's, or the one that replays.
 */
public final class Session {
    private static final long NOT_BLOCKED = Long.MAX_VALUE;

    private final SessionLimits limits;
    private final NamePrefix prefix;
    private final SessionIdentity identity;
    private final ResponseQueue answers;
    private final PendingWrite pendingWrite = new PendingWrite();
    private SessionState state = SessionState.HELLO_AWAITED;
    private SessionEnd end;
    private long number = FenceTable.NO_SESSION;
    private long clientId;
    private long pinnedToken;
    private int protocolVersion;
    private long helloAwaitedNs;
    private long heardNs;
    private long blockedSinceNs = NOT_BLOCKED;

    /**
     * A client has come that may use every name, and has not said who it is.
     *
     * @param limits that it is held to
     * @param nowNs of a clock that only rises, in nanoseconds
     */
    public Session(final SessionLimits limits, final long nowNs) {
        this(limits, nowNs, NamePrefix.NONE);
    }

    /**
     * A client has come and has not said who it is.
     *
     * @param limits that it is held to
     * @param nowNs of a clock that only rises, in nanoseconds
     * @param prefix with which the names begin that it may use
     */
    public Session(final SessionLimits limits, final long nowNs, final NamePrefix prefix) {
        this(limits, nowNs, prefix, Principal.ANONYMOUS);
    }

    /**
     * Creates the session of a client that has been admitted and has not sent its hello.
     *
     * @param limits that it is held to
     * @param nowNs of a clock that only rises, in nanoseconds
     * @param prefix with which the names begin that it may use
     * @param principal under which it logged in, or {@link Principal#ANONYMOUS}
     */
    public Session(final SessionLimits limits, final long nowNs, final NamePrefix prefix, final Principal principal) {
        this.limits = limits;
        identity = new SessionIdentity(principal);
        this.prefix = prefix;
        answers = new ResponseQueue(limits.answersPendingMax());
        helloAwaitedNs = nowNs;
        heardNs = nowNs;
    }

    /**
     * The client said who it is.
     *
     * @param number of this session, never used before
     * @param clientId of the client
     */
    public void welcome(final long number, final long clientId) {
        if (state != SessionState.HELLO_AWAITED || number == FenceTable.NO_SESSION) {
            throw new IllegalStateException("cannot establish the session: state=" + state + " number=" + number);
        }
        this.number = number;
        this.clientId = clientId;
        state = SessionState.ACTIVE;
    }

    /**
     * The client is told to say hello again, and has the whole time for that.
     *
     * @param nowNs of the same clock
     */
    public void awaitHelloAgain(final long nowNs) {
        helloAwaitedNs = nowNs;
    }

    /**
     * Something was read of the client.
     *
     * @param nowNs of the same clock
     */
    public void heard(final long nowNs) {
        heardNs = nowNs;
    }

    /**
     * How long nothing was read of the client.
     *
     * @param nowNs of the same clock
     * @return nanoseconds, from 0
     */
    public long silentNs(final long nowNs) {
        return nowNs - heardNs;
    }

    /**
     * An answer was ready and did not get through.
     *
     * @param nowNs of the same clock
     * @return whether the one before it did
     */
    public boolean blocked(final long nowNs) {
        final boolean isNew = blockedSinceNs == NOT_BLOCKED;
        blockedSinceNs = isNew ? nowNs : blockedSinceNs;
        return isNew;
    }

    /** The way to the client is free: an answer got through, or there is room for one that is not at hand yet. */
    public void unblocked() {
        blockedSinceNs = NOT_BLOCKED;
    }

    /**
     * This session will end as soon as its pending answers have left.
     *
     * @param reason why
     */
    public void leave(final SessionEnd reason) {
        if (state != SessionState.ENDED) {
            state = SessionState.LEAVING;
            end = reason;
        }
    }

    /**
     * Whether this session is at its end.
     *
     * @param nowNs of the same clock
     * @return why, or null if it goes on
     */
    public SessionEnd endDue(final long nowNs) {
        if (blockedSinceNs != NOT_BLOCKED && nowNs - blockedSinceNs > limits.answerTimeoutNs()) {
            return SessionEnd.ANSWERS_BLOCKED;
        }
        switch (state) {
            case HELLO_AWAITED:
                return nowNs - helloAwaitedNs > limits.answerTimeoutNs() ? SessionEnd.NO_HELLO : null;
            case ACTIVE:
                return silentNs(nowNs) > limits.sessionTimeoutNs() && answers.size() == 0 ? SessionEnd.SILENT : null;
            case LEAVING:
                return answers.size() == 0 ? end : null;
            case ENDED:
                return end;
            default:
                throw new IllegalStateException("state=" + state);
        }
    }

    /**
     * This session is over.
     *
     * @param reason why
     */
    public void end(final SessionEnd reason) {
        state = SessionState.ENDED;
        end = reason;
    }

    /** Whether requests of this session are read now. @return false if it leaves, or has no room for an answer */
    public boolean isRead() {
        return answers.hasRoom() && (state == SessionState.HELLO_AWAITED || state == SessionState.ACTIVE);
    }

    /**
     * Whether the client may use a resource.
     *
     * @param name buffer that holds its name
     * @param offset of its first byte
     * @param length in bytes
     * @return false if the name does not begin as it must
     */
    public boolean mayUse(final DirectBuffer name, final int offset, final int length) {
        return prefix.isBeginningOf(name, offset, length);
    }

    /** Whether the client may use every resource. @return true if so */
    public boolean mayUseAll() {
        return prefix.isEmpty();
    }

    /** The pending answers. @return never another queue */
    public ResponseQueue answers() {
        return answers;
    }

    /** Where this session stands. @return its state */
    public SessionState state() {
        return state;
    }

    /** Number of this session. @return {@link FenceTable#NO_SESSION} before the hello */
    public long number() {
        return number;
    }

    /** Client of this session. @return its clientId, 0 before the hello */
    public long clientId() {
        return clientId;
    }

    /** The client's label and principal. @return always the same object */
    public SessionIdentity identity() {
        return identity;
    }

    /** {@return the write that waits for the next open; always the same object} */
    public PendingWrite pendingWrite() {
        return pendingWrite;
    }

    /** The token of the fence that this session has pinned, or 0. */
    long pinnedToken() {
        return pinnedToken;
    }

    void pin(final long token) {
        pinnedToken = token;
    }

    /** The wire version agreed at the hello. @return 0 before it */
    public int protocolVersion() {
        return protocolVersion;
    }

    /** Records the wire version. @param agreed the highest that client and gateway know */
    public void protocolVersion(final int agreed) {
        protocolVersion = agreed;
    }
}

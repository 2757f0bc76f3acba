package io.fencegate.storage.trunk;

import io.aeron.Publication;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.fencegate.storage.session.LoginAttempt;
import io.fencegate.storage.session.Permit;
import io.fencegate.storage.session.Session;
import io.fencegate.transport.trunk.BufferPool;
import io.fencegate.transport.trunk.StreamWindow;
import io.fencegate.transport.trunk.TrunkProtocol;
import io.fencegate.transport.trunk.TrunkPublisher;
import org.agrona.DirectBuffer;

/**
 * One client's connection within a trunk. It logs in like a direct connection, and then has a session of its own.
 *
 * <p>The thread of the agent that serves the trunk; does not allocate after the login.
 */
public final class TrunkStream {
    /** A client that has not logged in has no more than this buffered. */
    private static final int LOGIN_LENGTH_MAX = 1024;

    /** A quiet client has less than this queued, and keeps its stream however long it waits. */
    private static final int STALLED_LENGTH_MIN = 4096;

    final long id;
    final long openedNs;

    /** Whether it is in its trunk's queue for {@link #advance}. */
    boolean isScheduled;

    private final Trunk trunk;
    private final TrunkPublisher publisher;
    private final StreamWindow window;
    private StreamLogins.Attempt login;

    /** Null until the client has logged in. */
    private Session session;

    /** Since when the first of the queued requests has been the first. */
    private long unreadSinceNs;

    private Runnable onChange;
    private boolean isClosedByProxy;
    private boolean isDisconnected;
    private boolean isEnded;

    TrunkStream(final long id, final Trunk trunk, final BufferPool pool, final long nowNs) {
        this.id = id;
        this.trunk = trunk;
        openedNs = nowNs;
        publisher = trunk.publisher;
        window = new StreamWindow(pool);
        login = trunk.logins.start(this);
    }

    public Session session() {
        return session;
    }

    /** Returns the address from which the trunk comes. Only that proxy knows the client's. */
    public String proxyAddress() {
        return trunk.address();
    }

    /** Sets what runs when a request arrives or the stream closes. */
    public void onChange(final Runnable action) {
        onChange = action;
    }

    /** Passes up to {@code limit} whole requests to a handler, without a header, and returns their number. */
    public int poll(final ControlledFragmentHandler handler, final int limit) {
        int count = 0;
        Action action = Action.CONTINUE;
        while (action == Action.CONTINUE && count < limit && hasRequests()) {
            action = handler.onFragment(window.buffer(), window.firstOffset(), window.firstLength(), null);
            if (action != Action.ABORT) {
                window.removeFirst();
                unreadSinceNs = trunk.nowNs();
                count++;
            }
        }
        if (window.creditDue() > 0) {
            trunk.schedule(this);
        }
        return count;
    }

    public boolean hasRequests() {
        return !window.isEmpty();
    }

    /** Returns whether a response can be sent. If not, the stream should try again in each duty cycle. */
    public boolean hasRoom() {
        return window.maySend() && trunk.turns.tryTake(id);
    }

    /** Claims a response, with the result of an Aeron claim. */
    public long tryClaim(final int length, final BufferClaim claim) {
        return hasRoom()
                ? onOffered(publisher.tryClaim(TrunkProtocol.MESSAGE, id, length, claim), length)
                : Publication.BACK_PRESSURED;
    }

    /** Sends a response that consists of the starts of two buffers, with the result of an Aeron offer. */
    public long offer(final DirectBuffer head, final int headLength, final DirectBuffer body, final int length) {
        return hasRoom()
                ? onOffered(publisher.offer(id, head, headLength, body, 0, length), headLength + length)
                : Publication.BACK_PRESSURED;
    }

    private long onOffered(final long result, final int length) {
        if (result > 0) {
            window.onSent(length);
        }
        return result;
    }

    /** Returns a number that grows while the client reads its responses. */
    public long readPosition() {
        return window.credited();
    }

    /** Returns whether no request will follow, so that the agent must end the session. */
    public boolean isClosed() {
        return isDisconnected || isClosedByProxy && !hasRequests();
    }

    /** Frees the stream, and sends the proxy a close. The agent must not use it again. */
    public void end() {
        if (!isEnded) {
            discard();
            trunk.schedule(this);
        }
    }

    /** Frees the stream without sending a close. */
    void discard() {
        isEnded = true;
        window.clear();
    }

    void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (isEnded || isDisconnected || isClosedByProxy) {
            return;
        }
        unreadSinceNs = hasRequests() ? unreadSinceNs : trunk.nowNs();
        final boolean isAllowed = login == null || window.queuedLength() + length <= LOGIN_LENGTH_MAX;
        if (isAllowed && window.tryAdd(buffer, offset, length)) {
            reportChange();
        } else {
            disconnect();
        }
    }

    void onCredit(final int length) {
        if (!window.tryCredit(length)) {
            disconnect();
        }
    }

    void onClose() {
        isClosedByProxy = true;
        reportChange();
    }

    /** Closes the stream without reading what is queued. */
    void disconnect() {
        isDisconnected = true;
        window.clear();
        reportChange();
    }

    void disconnectIfStalledSince(final long sinceNs) {
        final boolean isExpendable = login == null ? window.queuedLength() >= STALLED_LENGTH_MIN : hasRequests();
        if (isExpendable && unreadSinceNs - sinceNs < 0) {
            disconnect();
        }
    }

    void disconnectIfWithdrawn() {
        if (session != null && session.permit().isWithdrawn()) {
            disconnect();
        }
    }

    private void reportChange() {
        if (session == null) {
            trunk.schedule(this);
        } else if (!isEnded) {
            onChange.run();
        }
    }

    /** Does what is due outside the session: the login, a credit or the close. Returns false if some is left. */
    boolean advance(final long nowNs) {
        if (session == null && !isEnded) {
            logIn(nowNs);
        }
        if (isEnded) {
            final boolean isTold = isClosedByProxy || trunk.trySend(TrunkProtocol.CLOSE, id, 0);
            if (isTold) {
                trunk.remove(this);
            }
            return isTold;
        }
        if (session == null) {
            return !login.isSending() && !hasRequests() && !isClosed();
        }
        if (window.creditDue() > 0 && trunk.trySend(TrunkProtocol.CREDIT, id, window.creditDue())) {
            window.onCreditSent();
        }
        return window.creditDue() == 0;
    }

    private void logIn(final long nowNs) {
        if (isClosed()) {
            end();
        } else if (login == null) {
            admit(Permit.ANONYMOUS, nowNs);
        } else {
            // The second poll sends the response to the message that the first has read.
            login.poll();
            final LoginAttempt.State state = login.poll();
            final Permit permit = state == LoginAttempt.State.AUTHENTICATED ? login.permit() : null;
            if (permit != null) {
                admit(permit, nowNs);
            } else if (state == LoginAttempt.State.REFUSED) {
                end();
            }
        }
    }

    private void admit(final Permit permit, final long nowNs) {
        login = null;
        session = Session.relayed(trunk.limits, nowNs, permit);
        trunk.onAdmitted(this);
        // Its login may have begun before the last change.
        disconnectIfWithdrawn();
    }
}

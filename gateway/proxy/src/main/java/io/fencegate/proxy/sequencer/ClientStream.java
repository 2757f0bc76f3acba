package io.fencegate.proxy.sequencer;

import io.fencegate.client.relay.FrameQueue;
import io.fencegate.client.relay.RelayProtocol;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.proxy.backend.Upstream;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.agrona.DirectBuffer;

/** One Java client's share of a session. It keeps what the session has for the client until the relay polls it. */
final class ClientStream implements Upstream {
    /** A client that leaves more unread loses its stream, because the session cannot wait for it. */
    static final int UNREAD_LENGTH_MAX = 512 * 1024;

    /** The limit while all clients together leave too much unread. */
    private static final int UNREAD_LENGTH_SCARCE = 4 * 1024;

    private static final int POLL_LENGTH_MAX = 32 * 1024;

    /** A stream that was opened later has a higher one. */
    final long number;

    /** All requests that it owns. */
    final Set<Request> requests = new HashSet<>();

    /** Those that wait to be sent, in arrival order. */
    final Set<Request> unsent = new LinkedHashSet<>();

    int unsentRenewals;
    int inFlight;

    /** When it last had a message from its client, or a new session. */
    long activeNs;

    /** The client's last {@code Identify}. */
    DirectBuffer identify = Messages.IDENTIFY_NOBODY;

    private final Multiplexer session;
    private final Backlog backlog;
    private final Listener listener;

    /** Null while there is nothing to read. */
    private FrameQueue unread;

    private LoginRefusal refusal;
    private String endReason;
    private long connectedNs;
    private boolean hasConnected;
    private boolean hasSentSinceFrame;
    private boolean isSignOfLifeDue;
    private boolean isBlocked;
    private boolean isClosed;

    ClientStream(final long number, final Multiplexer session, final Backlog backlog, final Listener listener) {
        this.number = number;
        this.session = session;
        this.backlog = backlog;
        this.listener = listener;
    }

    @Override
    public boolean needsPolls() {
        return false;
    }

    @Override
    public int poll(final long nowNs) {
        if (endReason != null) {
            listener.onEnded(refusal, endReason);
            endReason = null;
            return 1;
        }
        int workCount = 0;
        for (int length = 0; unread != null && length < POLL_LENGTH_MAX; workCount++) {
            length += unread.bodyLength();
            if (unread.type() == RelayProtocol.CONNECTED) {
                listener.onConnected(WireLimits.SEQUENCER_MESSAGE_LENGTH_MAX);
            } else {
                listener.onMessage(unread.buffer(), unread.bodyOffset(), unread.bodyLength());
            }
            backlog.onUnreadChanged(-RelayProtocol.HEADER_LENGTH - unread.bodyLength());
            unread.remove();
            unread = unread.isEmpty() ? null : unread;
        }
        return workCount;
    }

    @Override
    public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
        hasSentSinceFrame = true;
        isBlocked = !isClosed && !session.tryAccept(this, buffer, offset, length);
        return !isBlocked;
    }

    /** A command has left {@link #unsent}. */
    void onRoom() {
        if (isBlocked && !isClosed) {
            isBlocked = false;
            listener.onReady();
        }
    }

    /** Makes the client send its pending commands, waits and watches. A connected client without any is left asleep. */
    void onConnected(final long nowNs) {
        connectedNs = nowNs;
        activeNs = nowNs;
        if (!hasConnected || !requests.isEmpty()) {
            addFrame(RelayProtocol.CONNECTED, 0);
        }
        hasConnected = true;
    }

    /** Copies a message for the client. It may end the stream instead. */
    void deliver(final DirectBuffer message) {
        final int lengthMax = backlog.hasTooMuchUnread() ? UNREAD_LENGTH_SCARCE : UNREAD_LENGTH_MAX;
        if (unread != null && unread.length() > lengthMax) {
            end(null, "refused=response unreadBytesMax=" + lengthMax);
        } else if (!isClosed) {
            final int offset = addFrame(RelayProtocol.MESSAGE, message.capacity());
            unread.buffer().putBytes(offset, message, 0, message.capacity());
        }
    }

    private int addFrame(final byte type, final int length) {
        hasSentSinceFrame = false;
        isSignOfLifeDue = false;
        if (unread == null) {
            unread = new FrameQueue();
            listener.onReady();
        }
        backlog.onUnreadChanged(RelayProtocol.HEADER_LENGTH + length);
        return unread.add(type, 0, length);
    }

    /**
     * Sends a sign of life if the client has waited since the previous tick, so that it keeps its stream. One is enough
     * until it tries to send again, because only that starts its timer.
     */
    void onTick() {
        if (isSignOfLifeDue) {
            deliver(Messages.SIGN_OF_LIFE);
        } else {
            isSignOfLifeDue = (hasSentSinceFrame || isBlocked) && unread == null && inFlight + unsent.size() > 0;
        }
    }

    boolean wantsIdentities() {
        return identify != Messages.IDENTIFY_NOBODY;
    }

    boolean hasConnected() {
        return hasConnected;
    }

    long connectedNs() {
        return connectedNs;
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Closes the stream, which the next poll reports. The client then opens another. */
    void end(final LoginRefusal loginRefusal, final String reason) {
        if (!isClosed) {
            refusal = loginRefusal;
            endReason = reason;
            close();
            listener.onReady();
        }
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            backlog.onUnreadChanged(unread == null ? 0 : -unread.length());
            unread = null;
            session.onClosed(this);
        }
    }
}

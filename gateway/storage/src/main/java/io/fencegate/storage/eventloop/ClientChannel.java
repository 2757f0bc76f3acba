package io.fencegate.storage.eventloop;

import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.trunk.Trunk;

/**
 * A client's Aeron streams and its session. The admission agent creates and closes it. In between, only the event loop
 * or the replay agent uses it, and it changes threads only through a {@link Handover}. The exception is
 * {@link #disconnect()}.
 */
public final class ClientChannel {
    private final Image requests;
    private final ExclusivePublication responses;
    private final Session session;
    private final ReadPosition readPosition;
    private Trunk trunk;
    private SessionEnd end;
    private volatile boolean isDisconnected;

    /** Creates the channel of a client whose response publication is connected. */
    public ClientChannel(
            final Image requests,
            final ExclusivePublication responses,
            final Session session,
            final ReadPosition readPosition) {
        this.requests = requests;
        this.responses = responses;
        this.session = session;
        this.readPosition = readPosition;
    }

    /** Creates the channel of a proxy's trunk, which has no session of its own. */
    public static ClientChannel ofTrunk(
            final Image requests,
            final ExclusivePublication responses,
            final Trunk trunk,
            final ReadPosition readPosition) {
        final ClientChannel channel = new ClientChannel(requests, responses, null, readPosition);
        channel.trunk = trunk;
        return channel;
    }

    /** Returns the trunk, or null for a direct client. */
    public Trunk trunk() {
        return trunk;
    }

    /** Returns {@link EventLoopAgent#IPC} or {@link EventLoopAgent#UDP}. */
    int transport() {
        return responses.channel().startsWith(CommonContext.IPC_CHANNEL) ? EventLoopAgent.IPC : EventLoopAgent.UDP;
    }

    public Image requests() {
        return requests;
    }

    /** Returns the response publication. */
    public ExclusivePublication responses() {
        return responses;
    }

    public Session session() {
        return session;
    }

    /** Returns the client's position in its responses. */
    public ReadPosition read() {
        return readPosition;
    }

    /** Makes the serving agent end the session, as if the client had gone. Any thread. */
    public void disconnect() {
        isDisconnected = true;
    }

    /** Returns whether the client has gone or was disconnected. */
    public boolean isClosed() {
        return isDisconnected || requests.isClosed();
    }

    /** Returns why the session ended, or null while it is served. */
    public SessionEnd end() {
        return end;
    }

    /** Records why the session ended. */
    public void end(final SessionEnd reason) {
        end = reason;
    }
}

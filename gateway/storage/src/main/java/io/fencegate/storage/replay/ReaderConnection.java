package io.fencegate.storage.replay;

import io.aeron.CommonContext;
import io.aeron.Publication;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fencegate.codecs.WireLimits;
import io.fencegate.storage.eventloop.ClientChannel;
import io.fencegate.storage.eventloop.Handover;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.transport.FrameReader;
import io.fencegate.storage.trunk.TrunkStream;
import io.fencegate.transport.wakeup.DoorbellAddress;
import io.fencegate.transport.wakeup.DoorbellRinger;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * One client on the replay streams. Back pressure stops only this client.
 *
 * <p>The replay agent's thread; does not allocate after the first request.
 */
final class ReaderConnection {
    private static final int REQUESTS_PER_CYCLE = 64;

    /** After work, a connection is polled in every duty cycle for this long. */
    private static final long ACTIVE_NS = 10_000_000L;

    private final RequestHeader request = new RequestHeader();
    private final ClientChannel channel;
    private final FrameReader requests;
    private final ControlledFragmentHandler handler = this::onFrame;

    /** Null unless the channel is a trunk. */
    private final TrunkStream stream;

    private final long number;
    private final ReadContext context;
    private final List<ReaderConnection> active;
    private final boolean isIpc;

    /** Null until an IPC client waits for records. */
    private DoorbellRinger follower;

    private ReaderProtocol protocol;
    private boolean isActive;
    private long nowNs;
    private long workedNs;
    private long readPosition;

    /**
     * Creates the connection of an admitted client.
     *
     * @param stream the client's stream if the channel is a trunk, or else null
     * @param number its session number, positive
     * @param active the connections that are polled in every duty cycle
     */
    ReaderConnection(
            final ClientChannel channel,
            final TrunkStream stream,
            final long number,
            final ReadContext context,
            final List<ReaderConnection> active) {
        this.channel = channel;
        this.stream = stream;
        this.number = number;
        this.context = context;
        this.active = active;
        isIpc = CommonContext.IPC_CHANNEL.equals(channel.requests().sourceIdentity());
        requests = FrameReader.of(channel.requests(), handler, () -> onRequest(request.wrap(null, 0, 0)));
    }

    /** Runs one duty cycle, and returns the work count. */
    int doWork(final long cycleNs) {
        nowNs = cycleNs;
        int work = protocol == null || protocol.hasRoom() ? pollRequests() : 0;
        if (protocol != null) {
            work += protocol.doWork(cycleNs);
        }
        if (work > 0) {
            workedNs = cycleNs;
        }
        return work;
    }

    private int pollRequests() {
        return stream == null ? requests.poll(REQUESTS_PER_CYCLE) : stream.poll(handler, REQUESTS_PER_CYCLE);
    }

    private Action onFrame(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final boolean isWhole =
                stream != null || (header.flags() & FrameDescriptor.UNFRAGMENTED) == FrameDescriptor.UNFRAGMENTED;
        onRequest(request.wrap(buffer, offset, isWhole ? length : 0));
        return Action.CONTINUE;
    }

    private void onRequest(final RequestHeader received) {
        if (protocol == null) {
            protocol = FetchSession.serves(received.templateId())
                    ? new FetchSession(this, context)
                    : new ReplaySession(this, context);
            // Also for a request that is refused, however late the gateway has read it.
            session().welcome(number, 0);
        }
        protocol.onRequest(received, nowNs);
    }

    /** Has this connection polled in every duty cycle, for a while. */
    void activate() {
        if (!isActive) {
            isActive = true;
            active.add(this);
        }
    }

    boolean isActive() {
        return isActive;
    }

    /** Returns true, and expects to be removed from the active connections, if it has been idle. */
    boolean tryDeactivate() {
        isActive = protocol == null || protocol.isBusy() || nowNs - workedNs < ACTIVE_NS;
        return !isActive;
    }

    /** Returns whether a response can be sent. If not, the time until the client is disconnected runs. */
    boolean hasRoom() {
        return noteRoom(stream == null ? channel.responses().availableWindow() > 0 : stream.hasRoom());
    }

    /** Sends the message in the shared buffer. Returns false under back pressure. */
    boolean trySend(final int bodyLength) {
        final int length = WireLimits.HEADER_LENGTH + bodyLength;
        long result;
        do {
            result = stream == null
                    ? channel.responses().offer(context.message, 0, length)
                    : stream.offer(context.message, 0, context.message, length);
            if (result == Publication.ADMIN_ACTION && !isIpc) {
                // The padding at the end of a term is a datagram too.
                context.wakeUps.onUdpSent(1);
            }
        } while (result == Publication.ADMIN_ACTION);
        if (result > 0) {
            onSent(bodyLength);
        }
        return noteRoom(result > 0);
    }

    private void onSent(final int bodyLength) {
        if (!isIpc) {
            final int length = WireLimits.HEADER_LENGTH + bodyLength;
            context.wakeUps.onUdpSent(1 + length / channel.responses().maxPayloadLength());
            return;
        }
        if (follower != null) {
            follower.ring();
        }
        context.wakeUps.onIpcSent(channel.responses());
    }

    /** The client has a fetch that may wait, so it may sleep. An IPC client has set up its doorbell before. */
    void onLongPoll() {
        if (isIpc && stream == null && follower == null) {
            follower = new DoorbellRinger(doorbell());
            follower.connect();
        }
    }

    private DoorbellAddress doorbell() {
        return context.wakeUps.doorbellOf(channel.requests().sessionId());
    }

    private boolean noteRoom(final boolean hasRoom) {
        final long read = hasRoom ? readPosition : currentReadPosition();
        if (hasRoom || read > readPosition) {
            // A slow client is not disconnected while it reads.
            readPosition = read;
            session().unblocked();
        }
        if (!hasRoom) {
            session().blocked(nowNs);
        }
        return hasRoom;
    }

    private long currentReadPosition() {
        return stream == null ? channel.read().get() : stream.readPosition();
    }

    /** Returns why the session must end now, or null. */
    SessionEnd endDue(final long cycleNs) {
        if (channel.responses().isConnected()) {
            // A waiting client sends nothing, so its connection counts as a keep-alive.
            session().heard(cycleNs);
        }
        final boolean isClosed = stream == null ? channel.isClosed() : stream.isClosed();
        return isClosed ? SessionEnd.CLIENT_GONE : session().endDue(cycleNs);
    }

    Session session() {
        return stream == null ? channel.session() : stream.session();
    }

    /** Releases what the client holds, and gives back its channel or ends its stream. */
    void close(final Handover handover, final SessionEnd reason) {
        if (protocol != null) {
            protocol.close();
        }
        if (follower != null) {
            follower.close();
            // A client that was killed has left its files.
            doorbell().delete();
        }
        if (stream == null) {
            handover.giveBack(channel, reason);
        } else {
            stream.end();
        }
    }
}

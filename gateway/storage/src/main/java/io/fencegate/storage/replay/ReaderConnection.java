package io.fencegate.storage.replay;

import io.aeron.CommonContext;
import io.aeron.Publication;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.wakeup.DoorbellAddress;
import io.fencegate.codecs.wakeup.DoorbellRinger;
import io.fencegate.storage.line.ClientChannel;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.transport.FrameReader;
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
     * @param number its session number, positive
     * @param active the connections that are polled in every duty cycle
     */
    ReaderConnection(
            final ClientChannel channel,
            final long number,
            final ReadContext context,
            final List<ReaderConnection> active) {
        this.channel = channel;
        this.number = number;
        this.context = context;
        this.active = active;
        isIpc = CommonContext.IPC_CHANNEL.equals(channel.requests().sourceIdentity());
        requests = FrameReader.of(channel.requests(), this::onFrame, () -> onRequest(request.wrap(null, 0, 0)));
    }

    /** Runs one duty cycle, and returns the work count. */
    int doWork(final long cycleNs) {
        nowNs = cycleNs;
        int work = protocol == null || protocol.hasRoom() ? requests.poll(REQUESTS_PER_CYCLE) : 0;
        if (protocol != null) {
            work += protocol.doWork(cycleNs);
        }
        if (work > 0) {
            workedNs = cycleNs;
        }
        return work;
    }

    private Action onFrame(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final boolean isWhole = (header.flags() & FrameDescriptor.UNFRAGMENTED) == FrameDescriptor.UNFRAGMENTED;
        onRequest(request.wrap(buffer, offset, isWhole ? length : 0));
        return Action.CONTINUE;
    }

    private void onRequest(final RequestHeader received) {
        if (protocol == null) {
            final int template = received.templateId();
            protocol = template == WireTemplates.FETCH || template == WireTemplates.LIST_RESOURCES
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
        return noteRoom(channel.answers().availableWindow() > 0);
    }

    /** Sends the message in the shared buffer. Returns false under back pressure. */
    boolean trySend(final int bodyLength) {
        long result;
        do {
            result = channel.answers().offer(context.message, 0, WireLimits.HEADER_LENGTH + bodyLength);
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
            context.wakeUps.onUdpSent(1 + length / channel.answers().maxPayloadLength());
            return;
        }
        if (follower != null) {
            follower.ring();
        }
        context.wakeUps.onIpcSent(channel.answers());
    }

    /** The client has a fetch that may wait, so it may sleep. An IPC client has set up its doorbell before. */
    void onLongPoll() {
        if (isIpc && follower == null) {
            follower = new DoorbellRinger(doorbell());
            follower.connect();
        }
    }

    private DoorbellAddress doorbell() {
        return context.wakeUps.doorbellOf(channel.requests().sessionId());
    }

    private boolean noteRoom(final boolean hasRoom) {
        final long read = hasRoom ? readPosition : channel.read().get();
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

    /** Returns why the session must end now, or null. */
    SessionEnd endDue(final long cycleNs) {
        if (channel.answers().isConnected()) {
            // A waiting client sends nothing, so its connection counts as a keep-alive.
            session().heard(cycleNs);
        }
        return channel.isClosed() ? SessionEnd.CLIENT_GONE : session().endDue(cycleNs);
    }

    Session session() {
        return channel.session();
    }

    /** Releases what the client holds, and returns the channel to be given back. */
    ClientChannel close() {
        if (protocol != null) {
            protocol.close();
        }
        if (follower != null) {
            follower.close();
            // A client that was killed has left its files.
            doorbell().delete();
        }
        return channel;
    }
}

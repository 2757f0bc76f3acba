package io.fencegate.transport.driver;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint that treats a network error, such as a missing route or a firewall's refusal, as packet loss. Aeron
 * treats a failed send like a full socket, and offers the frames again, so one unreachable follower would stop the log for
 * all. It also refuses to add a publication whose socket cannot be connected yet.
 *
 * <p>It replaces the socket calls of {@code SendChannelEndpoint} and {@code ManualSndMultiDestination}. No upstream fix
 * is known.
 *
 * <p>Runs on the driver's sender thread once it is open; allocates only at a failure or a change of destinations.
 */
abstract class LossTolerantSendEndpoint extends SendChannelEndpoint {
    private final List<Destination> destinations = new ArrayList<>();
    private final FailingPeers failing = new FailingPeers();

    /** Whether the channel has a feature that Fencegate does not use, and that only Aeron's own code supports. */
    private final boolean isLeftToAeron;

    private int firstDestination;

    private record Destination(long registrationId, String endpoint, InetSocketAddress address) {}

    LossTolerantSendEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
        isLeftToAeron =
                channel.isMulticast() || channel.isDynamicControlMode() || channel.isChannelSendTimestampEnabled();
    }

    /** Called when a send to a peer fails, unless the previous one has failed too. */
    abstract void onFirstFailure();

    /** Leaves the socket unconnected until the first send, because a connect fails while there is no route. */
    @Override
    public void openDatagramChannel(final AtomicCounter status) {
        final InetSocketAddress peer = connectAddress;
        connectAddress = isLeftToAeron ? peer : null;
        try {
            super.openDatagramChannel(status);
        } finally {
            connectAddress = peer;
        }
    }

    @Override
    public void updateEndpoint(final InetSocketAddress address, final AtomicCounter status) {
        if (isLeftToAeron || sendDatagramChannel == null) {
            super.updateEndpoint(address, status);
            return;
        }
        try {
            sendDatagramChannel.disconnect();
            connectAddress = address;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot disconnect a UDP socket: peer=" + connectAddress, e);
        }
    }

    @Override
    public final int send(final ByteBuffer buffer) {
        return send(buffer, null);
    }

    /**
     * Sends a buffer to an address, or with null to the channel's own destinations.
     *
     * @return its length if it was sent or lost, or 0 if it must be offered again
     */
    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress address) {
        if (isLeftToAeron || sendDatagramChannel == null) {
            return address == null ? super.send(buffer) : super.send(buffer, address);
        }
        final int length = buffer.remaining();
        if (udpChannel.isManualControlMode()) {
            return sendToAll(buffer) ? length : 0;
        }
        final InetSocketAddress peer = address == null ? connectAddress : address;
        return peer != null && sendTo(buffer, peer) ? length : 0;
    }

    /** The destinations take turns at being first, so that a socket that is nearly full starves none of them. */
    private boolean sendToAll(final ByteBuffer buffer) {
        final int start = buffer.position();
        final int count = destinations.size();
        firstDestination = firstDestination + 1 < count ? firstDestination + 1 : 0;
        boolean isDone = true;
        for (int i = 0; i < count; i++) {
            isDone &= sendTo(buffer.position(start), destinations.get((firstDestination + i) % count).address);
        }
        return isDone;
    }

    /** Returns false if the buffer must be offered again. */
    private boolean sendTo(final ByteBuffer buffer, final InetSocketAddress peer) {
        if (peer.isUnresolved() || !failing.isEmpty() && failing.isPaused(peer, System.nanoTime())) {
            return true;
        }
        try {
            if (write(buffer, peer) == 0) {
                return false;
            }
            failing.onSuccess(peer);
        } catch (final PortUnreachableException ofAnEarlierDatagram) {
            return false;
        } catch (final IOException error) {
            if (failing.onFailure(peer, System.nanoTime())) {
                onFirstFailure();
            } else {
                onSendError(error, peer, errorHandler);
            }
        }
        return true;
    }

    private int write(final ByteBuffer buffer, final InetSocketAddress peer) throws IOException {
        if (connectAddress == null) {
            return sendDatagramChannel.send(buffer, peer);
        }
        if (!sendDatagramChannel.isConnected()) {
            sendDatagramChannel.connect(peer);
        }
        return sendDatagramChannel.write(buffer);
    }

    /** Drops what arrives before the socket is connected, because anybody could have sent it. */
    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        try {
            final InetSocketAddress source = receiveDatagramChannel.isOpen()
                    ? (InetSocketAddress) receiveDatagramChannel.receive(buffer.clear())
                    : null;
            return source == null || connectAddress == null || sendDatagramChannel.isConnected() ? source : null;
        } catch (final SocketException ofAnEarlierDatagram) {
            // A connected socket reports an ICMP error at its next call.
            return null;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read a UDP socket: channel=" + originalUriString(), e);
        }
    }

    @Override
    public void addDestination(final ChannelUri uri, final InetSocketAddress address, final long registrationId) {
        super.addDestination(uri, address, registrationId);
        destinations.add(new Destination(registrationId, uri.get(CommonContext.ENDPOINT_PARAM_NAME), address));
    }

    @Override
    public void removeDestination(final ChannelUri uri, final InetSocketAddress address) {
        super.removeDestination(uri, address);
        destinations.stream()
                .filter(destination -> destination.address.equals(address))
                .findFirst()
                .ifPresent(destinations::remove);
    }

    @Override
    public void removeDestination(final long registrationId) {
        super.removeDestination(registrationId);
        destinations.removeIf(destination -> destination.registrationId == registrationId);
    }

    @Override
    public void resolutionChange(final String endpoint, final InetSocketAddress address) {
        super.resolutionChange(endpoint, address);
        destinations.replaceAll(destination -> endpoint.equals(destination.endpoint)
                ? new Destination(destination.registrationId, endpoint, address)
                : destination);
    }
}

package io.fencegate.transport.driver;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.fencegate.transport.datagram.SealedSocket;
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
 * all. It also refuses to add a publication whose socket cannot be connected yet. If the driver has a
 * {@link DriverSealing}, every datagram passes a {@link SealedSender}.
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

    /** Null if the driver does not seal, or the socket is not open. */
    private SealedSender sealed;

    /** The length of the datagrams into which the buffer that is being sent is split, or 0. */
    private int segmentLength;

    /** The length at which the kernel splits now, which is greater for sealed datagrams. */
    private int socketSegmentLength;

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
        final DriverSealing sealing = DriverSealing.of(context);
        if (sealing != null) {
            sealed = new SealedSender(sealing, udpChannel, sendDatagramChannel, this::sendDatagram);
        }
    }

    @Override
    public void close() {
        if (sealed != null) {
            sealed.close();
        }
        super.close();
    }

    @Override
    public void registerForSend(final NetworkPublication publication) {
        super.registerForSend(publication);
        if (sealed != null) {
            sealed.add(publication, context.countersManager());
        }
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication) {
        if (sealed != null) {
            sealed.remove(publication);
        }
        super.unregisterForSend(publication);
    }

    /** Makes the kernel split each buffer into datagrams of this length, or not if it is 0. Returns whether it will. */
    final boolean trySegment(final int length) {
        final boolean isSet = sendDatagramChannel != null && trySegmentSocket(length);
        segmentLength = isSet ? length : 0;
        return isSet;
    }

    private boolean trySegmentSocket(final int length) {
        if (length != socketSegmentLength && UdpOffload.trySegment(sendDatagramChannel, length)) {
            socketSegmentLength = length;
        }
        return length == socketSegmentLength;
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
        if (isLeftToAeron && sealed != null && !sealed.isDirect(buffer)) {
            // Only a direct client can have named such a channel.
            return buffer.remaining();
        }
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
        final ByteBuffer datagrams = sealed == null ? buffer : sealed.seal(buffer, segmentLength, peer);
        if (datagrams == null) {
            return true;
        }
        final int overhead = datagrams == buffer ? 0 : SealedSocket.OVERHEAD;
        return segmentLength > 0 && !trySegmentSocket(segmentLength + overhead) || sendDatagram(datagrams, peer);
    }

    /** Returns false if the socket is full. */
    private boolean sendDatagram(final ByteBuffer buffer, final InetSocketAddress peer) {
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

    /** Reads on after a handshake message or a dropped datagram, because null would report an empty socket. */
    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        for (int count = 0; count < BatchReader.BATCH_MAX; count++) {
            final InetSocketAddress source = read(buffer);
            if (source == null || sealed == null || sealed.open(buffer, source)) {
                return source;
            }
        }
        return null;
    }

    /** Drops what arrives before the socket is connected, because anybody could have sent it. */
    private InetSocketAddress read(final ByteBuffer buffer) {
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

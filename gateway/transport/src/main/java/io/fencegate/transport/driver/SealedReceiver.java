package io.fencegate.transport.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannelTransport;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.fencegate.transport.datagram.Form;
import io.fencegate.transport.datagram.SealedSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.ErrorHandler;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Opens the sealed datagrams of a receive endpoint, and seals its status messages. A follower's log subscription has a
 * socket for each of its destinations, which Aeron numbers with a transport index.
 *
 * <p>Runs on the driver's receiver thread once it is open; allocates only for a new socket or a handshake.
 */
public final class SealedReceiver {
    private final Int2ObjectHashMap<Socket> sockets = new Int2ObjectHashMap<>();
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final RttMeasurementFlyweight rtt = new RttMeasurementFlyweight();
    private final DriverSealing sealing;
    private final ReceiveChannelEndpoint endpoint;
    private final ErrorHandler errors;

    /** Only the driver's conductor changes it. */
    private final AtomicInteger requestSubscriptions = new AtomicInteger();

    private Form form = Form.PLAIN;

    private record Socket(DatagramChannel channel, SealedSocket sealed) {}

    /** Called by the driver's conductor. */
    public SealedReceiver(
            final DriverSealing sealing, final ReceiveChannelEndpoint endpoint, final MediaDriver.Context context) {
        this.sealing = sealing;
        this.endpoint = endpoint;
        errors = context.countedErrorHandler();
        sealing.export(context.countersManager());
    }

    /** Adds a socket that is open. One with a control address sends first, so it begins the handshake. */
    public void add(final int transportIndex, final DatagramChannel channel, final boolean hasControl) {
        final SealedSocket sealed =
                sealing.newSocket(channel, false, hasControl, (datagram, peer) -> write(channel, datagram, peer));
        sockets.put(transportIndex, new Socket(channel, sealed));
    }

    /** Removes a socket that is about to close. */
    public void remove(final int transportIndex) {
        if (sockets.remove(transportIndex) != null) {
            sealing.onClosed();
        }
    }

    /** Removes all sockets. */
    public void close() {
        sockets.values().forEach(socket -> sealing.onClosed());
        sockets.clear();
    }

    /** Counts a subscription that was added (1) or removed (-1). Only a port for requests accepts direct clients. */
    public void onSubscription(final int streamId, final int change) {
        if (StreamKinds.isRequest(streamId)) {
            requestSubscriptions.addAndGet(change);
        }
    }

    /** {@return the form of the datagram that the endpoint is processing} */
    public Form form() {
        return form;
    }

    /** If a datagram is sealed, passes its content to the endpoint, or drops it, and returns true. */
    public boolean tryOpen(
            final UnsafeBuffer buffer, final int length, final InetSocketAddress source, final int transportIndex) {
        if (form != Form.PLAIN || !SealedSocket.isSealed(buffer, length)) {
            return false;
        }
        final SealedSocket socket = sockets.get(transportIndex).sealed;
        final int openedLength = socket.open(buffer, length, source);
        if (openedLength > 0 && endpoint.isValidFrame(socket.opened(), openedLength)) {
            form = socket.openedForm();
            try {
                dispatch(socket.opened(), openedLength, source, transportIndex);
            } finally {
                form = Form.PLAIN;
            }
        }
        return true;
    }

    /** Returns false, and counts a drop, if the current datagram is plain, and its stream must be sealed. */
    public boolean accepts(final int streamId, final InetSocketAddress source, final int transportIndex) {
        if (form != Form.PLAIN || StreamKinds.isRequest(streamId) && requestSubscriptions.get() > 0) {
            return true;
        }
        if (sealing.isRequired()) {
            sealing.onDropped();
            return false;
        }
        sockets.get(transportIndex).sealed.onPlain(source);
        return true;
    }

    /** Sends a status message, or another frame for a stream's sender. Like the network, it may lose it. */
    public void send(final ByteBuffer frame, final int transportIndex, final InetSocketAddress peer) {
        final Socket socket = sockets.get(transportIndex);
        final ByteBuffer datagram = socket == null ? null : socket.sealed.seal(frame, 0, peer);
        if (datagram != null) {
            write(socket.channel, datagram, peer);
        }
    }

    private void write(final DatagramChannel channel, final ByteBuffer datagram, final InetSocketAddress peer) {
        try {
            if (channel.isOpen() && !peer.isUnresolved()) {
                channel.send(datagram, peer);
            }
        } catch (final IOException failure) {
            UdpChannelTransport.onSendError(failure, peer, errors);
        }
    }

    /** Does what Aeron's poller does with a plain datagram. */
    private void dispatch(
            final UnsafeBuffer buffer, final int length, final InetSocketAddress source, final int transportIndex) {
        switch (FrameDescriptor.frameType(buffer, 0)) {
            case HeaderFlyweight.HDR_TYPE_DATA, HeaderFlyweight.HDR_TYPE_PAD -> {
                data.wrap(buffer);
                endpoint.onDataPacket(data, buffer, length, source, transportIndex);
            }
            case HeaderFlyweight.HDR_TYPE_SETUP -> {
                setup.wrap(buffer);
                endpoint.onSetupMessage(setup, buffer, length, source, transportIndex);
            }
            case HeaderFlyweight.HDR_TYPE_RTTM -> {
                rtt.wrap(buffer);
                endpoint.onRttMeasurement(rtt, buffer, length, source, transportIndex);
            }
            default -> sealing.onDropped();
        }
    }
}

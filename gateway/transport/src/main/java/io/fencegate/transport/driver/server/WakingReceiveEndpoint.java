package io.fencegate.transport.driver.server;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveDestinationTransport;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.fencegate.transport.driver.DriverInternals;
import io.fencegate.transport.driver.UdpOffload;
import io.fencegate.transport.wakeup.LocalDriver;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A receive endpoint of a driver that sleeps: registers its sockets so that a datagram wakes the driver, and wakes the
 * gateway when a request arrives.
 *
 * <p>It relies on {@code DataTransportPoller} reading through {@code receive}, and passing each datagram to
 * {@code onSetupMessage} or {@code onDataPacket}. No upstream issue is known.
 *
 * <p>Opened and closed by the driver's conductor; the rest runs in the receiver's duty cycle.
 */
public final class WakingReceiveEndpoint extends ValidatingReceiveEndpoint {
    private final List<DatagramChannel> sockets = new CopyOnWriteArrayList<>();
    private final StreamEnds ends = new StreamEnds();
    private final DatagramSplitter splitter = new DatagramSplitter(this, ends);
    private final LocalDriver driver;

    /** Null in a client's driver. */
    private final ResponseHandshake handshake;

    private final int requestStreamId;

    private WakingReceiveEndpoint(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter statusIndicator,
            final MediaDriver.Context context,
            final LocalDriver driver,
            final ResponseHandshake handshake,
            final int requestStreamId) {
        super(channel, dispatcher, statusIndicator, context);
        this.driver = driver;
        this.handshake = handshake;
        this.requestStreamId = requestStreamId;
    }

    /**
     * Replaces the receive endpoints of a driver that is not launched yet, and its send endpoints unless they are
     * configured already.
     *
     * @param requestStreamId the stream whose datagrams wake the gateway
     */
    public static void install(final MediaDriver.Context context, final LocalDriver driver, final int requestStreamId) {
        DriverInternals.check();
        final ResponseHandshake handshake = ResponseHandshake.install(context, driver);
        context.receiveChannelEndpointSupplier((channel, dispatcher, status, concluded) ->
                new WakingReceiveEndpoint(channel, dispatcher, status, concluded, driver, handshake, requestStreamId));
    }

    /** Replaces the receive endpoints of a client's driver if they only validate, so that responses wake its threads. */
    public static void replaceValidating(final MediaDriver.Context context, final LocalDriver driver) {
        if (context.receiveChannelEndpointSupplier() == SUPPLIER) {
            context.receiveChannelEndpointSupplier((channel, dispatcher, status, concluded) ->
                    new WakingReceiveEndpoint(channel, dispatcher, status, concluded, driver, null, 0));
            driver.waiters().enable();
        }
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator) {
        super.openDatagramChannel(statusIndicator);
        register(receiveDatagramChannel());
    }

    @Override
    public int addDestination(final ReceiveDestinationTransport transport) {
        register(transport.receiveDatagramChannel());
        return super.addDestination(transport);
    }

    @Override
    public void removeDestination(final int transportIndex) {
        deregister(destination(transportIndex).receiveDatagramChannel());
        super.removeDestination(transportIndex);
    }

    @Override
    public void close() {
        sockets.forEach(this::deregister);
        super.close();
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        if (!driver.shouldRead(receiveDatagramChannel())) {
            return null;
        }
        final InetSocketAddress source = super.receive(buffer);
        if (source == null) {
            driver.onSocketEmpty(receiveDatagramChannel());
        }
        return source;
    }

    @Override
    public void onSetupMessage(
            final SetupFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        if (splitter.trySplit(buffer, length, source, transportIndex)) {
            return;
        }
        super.onSetupMessage(header, buffer, length, source, transportIndex);
        driver.onSetup();
        if (handshake == null) {
            return;
        }
        handshake.onSetup(this, header, source);
        if (header.streamId() == requestStreamId) {
            // Every session starts with a setup message, so this also reconnects to a restarted gateway.
            driver.gateway().connect();
        }
    }

    @Override
    int onFrames(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        if (splitter.trySplit(buffer, length, source, transportIndex)) {
            return length;
        }
        final int received = super.onFrames(header, buffer, length, source, transportIndex);
        if (received > 0 && ends.overlap(header) < 0) {
            driver.onGap();
        }
        if (received > 0 && header.frameLength() > 0) {
            ends.add(header, length);
            driver.waiters().onData(header.sessionId());
            driver.onReceived(header.streamId());
        }
        if (length > DataHeaderFlyweight.HEADER_LENGTH && header.streamId() == requestStreamId) {
            driver.gateway().ring();
        }
        return received;
    }

    private void register(final DatagramChannel socket) {
        UdpOffload.tryJoinReceived(socket);
        sockets.add(socket);
        driver.onSocketOpened(socket);
    }

    private void deregister(final DatagramChannel socket) {
        sockets.remove(socket);
        driver.onSocketClosing(socket);
    }
}

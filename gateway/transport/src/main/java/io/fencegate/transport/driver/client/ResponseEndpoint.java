package io.fencegate.transport.driver.client;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.transport.driver.DataReader;
import io.fencegate.transport.wakeup.LocalDriver;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A receive endpoint of an embedded driver: a datagram wakes the driver, and then the client thread that waits for it.
 *
 * <p>It relies on {@code DataTransportPoller} reading through {@code receive}, and passing each datagram to {@code onDataPacket}. No upstream issue is
 * known.
 */
final class ResponseEndpoint extends ReceiveChannelEndpoint {
    private final DataReader reader;
    private final LocalDriver driver;
    private DatagramChannel socket;

    ResponseEndpoint(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final LocalDriver driver) {
        super(channel, dispatcher, status, context);
        reader = new DataReader(this, context, super::receive);
        this.driver = driver;
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator) {
        super.openDatagramChannel(statusIndicator);
        socket = receiveDatagramChannel();
        driver.onSocketOpened(socket);
    }

    @Override
    public void close() {
        if (socket != null) {
            driver.onSocketClosing(socket);
        }
        super.close();
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        return reader.receive(buffer);
    }

    @Override
    public int onDataPacket(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        final int received = super.onDataPacket(header, buffer, length, source, transportIndex);
        if (length > DataHeaderFlyweight.HEADER_LENGTH) {
            driver.waiters().onData(header.sessionId());
            driver.onReceived(header.streamId());
        }
        return received;
    }
}

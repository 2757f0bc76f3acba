package io.fencegate.transport.driver.server;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.StatusMessageFlyweight;
import io.fencegate.transport.driver.ControlPollTimer;
import io.fencegate.transport.driver.StatusReader;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint of a server that reads its socket only as often as a {@link ControlPollTimer} allows.
 *
 * <p>It relies on {@code ControlTransportPoller} reading through {@code receive}. No upstream issue is known.
 */
class ServerSendEndpoint extends MemberSendEndpoint {
    private final ControlPollTimer timer = new ControlPollTimer();
    private final StatusReader reader = new StatusReader(this, super::receive);

    ServerSendEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
    }

    @Override
    public int send(final ByteBuffer buffer) {
        return timer.onSent(super.send(buffer));
    }

    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress address) {
        return timer.onSent(super.send(buffer, address));
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        return timer.isDue(System.nanoTime()) ? timer.onRead(reader.receive(buffer)) : null;
    }

    @Override
    public void onStatusMessage(
            final StatusMessageFlyweight message,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final DriverConductorProxy conductor) {
        reader.onConductor(conductor);
        super.onStatusMessage(message, buffer, length, source, conductor);
    }
}

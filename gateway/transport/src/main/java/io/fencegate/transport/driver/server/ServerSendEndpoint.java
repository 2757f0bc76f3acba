package io.fencegate.transport.driver.server;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.fencegate.transport.driver.ControlPollTimer;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint of a server that reads its socket only as often as a {@link ControlPollTimer} allows.
 *
 * <p>It relies on {@code ControlTransportPoller} reading through {@code receive}. No upstream issue is known.
 */
class ServerSendEndpoint extends MemberSendEndpoint {
    private final ControlPollTimer timer = new ControlPollTimer();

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
        return timer.isDue(System.nanoTime()) ? timer.onRead(super.receive(buffer)) : null;
    }
}

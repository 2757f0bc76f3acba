package io.fencegate.client;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.fencegate.codecs.wakeup.ControlPollTimer;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/** A send endpoint of a client that reads its socket only as often as a {@link ControlPollTimer} allows. */
final class RequestEndpoint extends SendChannelEndpoint {
    private final ControlPollTimer timer = new ControlPollTimer();

    RequestEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        return timer.isDue(System.nanoTime()) ? timer.onRead(super.receive(buffer)) : null;
    }
}

package io.fencegate.transport.driver.client;

import io.aeron.CommonContext;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.StatusMessageFlyweight;
import io.fencegate.transport.driver.BlockSendEndpoint;
import io.fencegate.transport.driver.ControlPollTimer;
import io.fencegate.transport.driver.StatusReader;
import io.fencegate.transport.net.HostAddresses;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint of a client. It reads its socket only as often as a {@link ControlPollTimer} allows, and follows its
 * server's name to a new address. Aeron does that only after five seconds without a status message or a new
 * publication, and a reconnecting client adds publications more often.
 *
 * <p>It relies on the sender calling {@code SendChannelEndpoint.checkForReResolution}, and on
 * {@code ControlTransportPoller} reading through {@code receive}. No upstream issue is known.
 */
final class RequestEndpoint extends BlockSendEndpoint {
    private final ControlPollTimer timer = new ControlPollTimer();
    private final StatusReader reader = new StatusReader(this, super::receive);
    private final HostAddresses addresses;
    private final String endpoint;

    /** Null if there is no name to follow. */
    private final String host;

    RequestEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
        addresses = context.nameResolver() instanceof ClientNameResolver names ? names.addresses() : null;
        endpoint = channel.channelUri().get(CommonContext.ENDPOINT_PARAM_NAME);
        host = addresses == null || connectAddress == null ? null : HostAddresses.movableHost(endpoint);
    }

    @Override
    public void checkForReResolution(final long nowNs, final DriverConductorProxy conductor) {
        super.checkForReResolution(nowNs, conductor);
        if (host != null && addresses.hasMoved(host, connectAddress)) {
            conductor.reResolveEndpoint(endpoint, this, connectAddress);
        }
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

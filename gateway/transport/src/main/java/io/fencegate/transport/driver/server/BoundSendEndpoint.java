package io.fencegate.transport.driver.server;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.ErrorFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.fencegate.transport.driver.BlockSendEndpoint;
import java.net.InetSocketAddress;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint that binds each response stream to its first receiver. Aeron redirects such a stream to whoever has
 * last asked for its setup message, who would then get the responses of a client that has logged in.
 *
 * <p>It guards {@code NetworkPublication.triggerSendSetupFrame}. No upstream issue is known.
 *
 * <p>Runs on the driver's sender thread.
 */
class BoundSendEndpoint extends BlockSendEndpoint {
    private static final InetSocketAddress UNBOUND = new InetSocketAddress(0);

    private final Long2ObjectHashMap<InetSocketAddress> receivers = new Long2ObjectHashMap<>();
    private final AtomicCounter dropped;

    BoundSendEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
        dropped = context.systemCounters().get(SystemCounterDescriptor.INVALID_PACKETS);
    }

    @Override
    public void registerForSend(final NetworkPublication publication) {
        super.registerForSend(publication);
        if (udpChannel().isResponseControlMode()) {
            receivers.put(Hashing.compoundKey(publication.streamId(), publication.sessionId()), UNBOUND);
        }
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication) {
        receivers.remove(Hashing.compoundKey(publication.streamId(), publication.sessionId()));
        super.unregisterForSend(publication);
    }

    @Override
    public void onStatusMessage(
            final StatusMessageFlyweight message,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final DriverConductorProxy conductor) {
        if (accepts(message.streamId(), message.sessionId(), source)) {
            super.onStatusMessage(message, buffer, length, source, conductor);
        }
    }

    @Override
    public void onError(
            final ErrorFlyweight message,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final DriverConductorProxy conductor) {
        if (accepts(message.streamId(), message.sessionId(), source)) {
            super.onError(message, buffer, length, source, conductor);
        }
    }

    private boolean accepts(final int streamId, final int sessionId, final InetSocketAddress source) {
        final long key = Hashing.compoundKey(streamId, sessionId);
        final InetSocketAddress receiver = receivers.get(key);
        if (UNBOUND.equals(receiver)) {
            receivers.put(key, source);
        } else if (receiver != null && !receiver.equals(source)) {
            dropped.increment();
            return false;
        }
        return true;
    }
}

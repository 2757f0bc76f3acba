package io.fencegate.replica;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/** Endpoints that drop the data of chosen streams at chosen media drivers. Aeron creates it by its name. */
public final class LossyEndpoints implements ReceiveChannelEndpointSupplier, SendChannelEndpointSupplier {
    private static final Set<Loss> LOSSES = ConcurrentHashMap.newKeySet();
    private static final Set<Path> MUTED = ConcurrentHashMap.newKeySet();

    private static final Set<Publication> DROPPED = ConcurrentHashMap.newKeySet();
    private static final Set<Publication> LOST = ConcurrentHashMap.newKeySet();

    /** One sender of a stream. */
    private record Publication(int streamId, int sessionId) {}

    /** One stream at one driver. */
    private record Loss(Path aeronDirectory, int streamId) {}

    static void drop(final Path aeronDirectory, final int streamId) {
        LOSSES.add(new Loss(aeronDirectory.getFileName(), streamId));
    }

    /** Drops all that the driver's publications send. */
    static void mute(final Path aeronDirectory) {
        MUTED.add(aeronDirectory.getFileName());
    }

    /** Until {@link #unmute()}, goes on dropping the publications of a stream that have lost data, even after {@link #heal()}. */
    static void keepDropping(final int streamId) {
        DROPPED.stream().filter(publication -> publication.streamId == streamId).forEach(LOST::add);
    }

    static void unmute() {
        MUTED.clear();
        DROPPED.clear();
        LOST.clear();
    }

    static void heal() {
        LOSSES.clear();
    }

    @Override
    public ReceiveChannelEndpoint newInstance(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter status,
            final MediaDriver.Context context) {
        final Path driver = context.aeronDirectory().toPath().getFileName();
        return new ReceiveChannelEndpoint(channel, dispatcher, status, context) {
            @Override
            public int onDataPacket(
                    final DataHeaderFlyweight header,
                    final UnsafeBuffer buffer,
                    final int length,
                    final InetSocketAddress source,
                    final int transportIndex) {
                final boolean isHeartbeat = length == DataHeaderFlyweight.HEADER_LENGTH;
                final Publication sender = new Publication(header.streamId(), header.sessionId());
                if (!isHeartbeat && (LOSSES.contains(new Loss(driver, header.streamId())) || LOST.contains(sender))) {
                    DROPPED.add(sender);
                    return 0;
                }
                return super.onDataPacket(header, buffer, length, source, transportIndex);
            }
        };
    }

    @Override
    public SendChannelEndpoint newInstance(
            final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        final Path driver = context.aeronDirectory().toPath().getFileName();
        return new SendChannelEndpoint(channel, status, context) {
            @Override
            public int send(final ByteBuffer buffer) {
                return MUTED.contains(driver) ? buffer.remaining() : super.send(buffer);
            }

            @Override
            public int send(final ByteBuffer buffer, final InetSocketAddress destination) {
                return MUTED.contains(driver) ? buffer.remaining() : super.send(buffer, destination);
            }
        };
    }
}

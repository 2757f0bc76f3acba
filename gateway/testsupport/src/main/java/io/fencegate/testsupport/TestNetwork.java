package io.fencegate.testsupport;

import io.aeron.driver.Configuration;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.ext.DebugReceiveChannelEndpoint;
import io.aeron.driver.ext.DebugSendChannelEndpoint;
import io.aeron.driver.ext.LossGenerator;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Drops packets between the media drivers that this process launches while the network is open. A driver is identified
 * by its directory, and the sender of a frame by its port. Thread-safe; only one network can be open at a time.
 */
public final class TestNetwork implements AutoCloseable {
    private static volatile TestNetwork current;

    private final Map<Integer, Path> owners = new ConcurrentHashMap<>();
    private final Set<Integer> unknownPorts = ConcurrentHashMap.newKeySet();
    private final List<Set<Path>> partitions = new CopyOnWriteArrayList<>();
    private final Set<Set<Path>> brokenLinks = ConcurrentHashMap.newKeySet();
    private final Set<InboundStream> droppedStreams = ConcurrentHashMap.newKeySet();
    private final Set<Path> muted = ConcurrentHashMap.newKeySet();
    private final Set<Publication> publications = ConcurrentHashMap.newKeySet();
    private final Set<Publication> droppedPublications = ConcurrentHashMap.newKeySet();
    private volatile boolean wasPartitioned;

    private record Publication(int streamId, int sessionId) {}

    private record InboundStream(Path driver, int streamId) {}

    private TestNetwork() {}

    public static TestNetwork open() {
        final TestNetwork network = new TestNetwork();
        current = network;
        System.setProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME, Senders.class.getName());
        System.setProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME, Receivers.class.getName());
        return network;
    }

    /** Declares a driver's fixed ports, some of which it binds where this network cannot see it. */
    public void own(final Path driver, final int... ports) {
        for (final int port : ports) {
            owners.put(port, driver);
        }
    }

    /** Drops all frames between these drivers and the others. Earlier partitions remain. */
    public void isolate(final Path... together) {
        wasPartitioned = true;
        partitions.add(Set.of(together));
    }

    /** Drops all frames between two drivers. */
    public void disconnect(final Path one, final Path other) {
        wasPartitioned = true;
        brokenLinks.add(Set.of(one, other));
    }

    /** Drops the data of one stream when it arrives at a driver. Heartbeats pass. */
    public void drop(final Path driver, final int streamId) {
        droppedStreams.add(new InboundStream(driver, streamId));
    }

    /** Undoes {@link #isolate}, {@link #disconnect} and {@link #drop}. */
    public void heal() {
        partitions.clear();
        brokenLinks.clear();
        droppedStreams.clear();
    }

    /** Drops all that the driver's publications send. */
    public void mute(final Path driver) {
        muted.add(driver);
    }

    /**
     * Drops the data of a stream's existing publications at every driver, even after {@link #heal()}. A retransmission
     * can wait in a socket after its sender has stopped. Call this before stopping a leader, or it may also apply to the
     * next leader's publication.
     */
    public void keepDropping(final int streamId) {
        publications.stream()
                .filter(publication -> publication.streamId == streamId)
                .forEach(droppedPublications::add);
    }

    /** Undoes {@link #mute} and {@link #keepDropping}. */
    public void unmute() {
        muted.clear();
        droppedPublications.clear();
    }

    /** Fails if a partition could have leaked, because the owner of a port was unknown. */
    @Override
    public void close() {
        System.clearProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME);
        System.clearProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME);
        current = null;
        if (wasPartitioned && !unknownPorts.isEmpty()) {
            throw new AssertionError("frames of an unknown driver: ports=" + unknownPorts);
        }
    }

    private LossGenerator partitionsAt(final Path driver) {
        return (address, buffer, length) -> address != null && isUnreachable(driver, address.getPort());
    }

    private boolean isUnreachable(final Path driver, final int port) {
        final Path other = owners.get(port);
        if (other == null) {
            unknownPorts.add(port);
            return false;
        }
        return partitions.stream().anyMatch(partition -> partition.contains(driver) != partition.contains(other))
                || !driver.equals(other) && brokenLinks.contains(Set.of(driver, other));
    }

    private boolean dropsData(final Path driver, final DataHeaderFlyweight header) {
        final Publication publication = new Publication(header.streamId(), header.sessionId());
        publications.add(publication);
        return droppedStreams.contains(new InboundStream(driver, header.streamId()))
                || droppedPublications.contains(publication);
    }

    private void own(final Path driver, final DatagramChannel channel) {
        try {
            own(driver, ((InetSocketAddress) channel.getLocalAddress()).getPort());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Created by the media driver, from a system property. */
    public static final class Senders implements SendChannelEndpointSupplier {
        @Override
        public SendChannelEndpoint newInstance(
                final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
            final TestNetwork network = current;
            final Path driver = Path.of(context.aeronDirectoryName());
            final LossGenerator loss = network.partitionsAt(driver);
            return new DebugSendChannelEndpoint(channel, status, context, loss, loss) {
                @Override
                public void openDatagramChannel(final AtomicCounter indicator) {
                    super.openDatagramChannel(indicator);
                    network.own(driver, sendDatagramChannel);
                }

                @Override
                public int send(final ByteBuffer buffer) {
                    return network.muted.contains(driver) ? buffer.remaining() : super.send(buffer);
                }

                @Override
                public int send(final ByteBuffer buffer, final InetSocketAddress destination) {
                    return network.muted.contains(driver) ? buffer.remaining() : super.send(buffer, destination);
                }
            };
        }
    }

    /** Created by the media driver, from a system property. */
    public static final class Receivers implements ReceiveChannelEndpointSupplier {
        @Override
        public ReceiveChannelEndpoint newInstance(
                final UdpChannel channel,
                final DataPacketDispatcher dispatcher,
                final AtomicCounter status,
                final MediaDriver.Context context) {
            final TestNetwork network = current;
            final Path driver = Path.of(context.aeronDirectoryName());
            final LossGenerator loss = network.partitionsAt(driver);
            return new DebugReceiveChannelEndpoint(channel, dispatcher, status, context, loss, loss) {
                @Override
                public void openDatagramChannel(final AtomicCounter indicator) {
                    super.openDatagramChannel(indicator);
                    network.own(driver, receiveDatagramChannel);
                }

                @Override
                public int onDataPacket(
                        final DataHeaderFlyweight header,
                        final UnsafeBuffer buffer,
                        final int length,
                        final InetSocketAddress source,
                        final int transportIndex) {
                    final boolean isHeartbeat = length == DataHeaderFlyweight.HEADER_LENGTH;
                    return !isHeartbeat && network.dropsData(driver, header)
                            ? 0
                            : super.onDataPacket(header, buffer, length, source, transportIndex);
                }
            };
        }
    }
}

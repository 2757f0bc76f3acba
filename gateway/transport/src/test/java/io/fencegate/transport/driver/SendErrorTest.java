package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A failed send is packet loss. The unreachable peer is on the loopback network's broadcast address, to which the kernel
 * refuses to connect and send until the socket is allowed to broadcast.
 */
@EnabledOnOs(OS.LINUX)
class SendErrorTest {
    private static final String REFUSED_HOST = "127.255.255.255";
    private static final int TERM_LENGTH = 128 * 1024;

    private final List<BlockSendEndpoint> endpoints = new CopyOnWriteArrayList<>();
    private DatagramChannel peer;
    private InetSocketAddress peerAddress;
    private String peerChannel;
    private MediaDriver driver;
    private Aeron aeron;
    private BlockSendEndpoint idle;

    @BeforeEach
    void launch(@TempDir final Path directory) throws IOException {
        peer = DatagramChannel.open().bind(new InetSocketAddress(REFUSED_HOST, 0));
        peer.configureBlocking(false);
        peerAddress = (InetSocketAddress) peer.getLocalAddress();
        peerChannel = "aeron:udp?endpoint=" + REFUSED_HOST + ":" + peerAddress.getPort();
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .threadingMode(ThreadingMode.SHARED)
                .publicationTermBufferLength(TERM_LENGTH)
                .dirDeleteOnShutdown(true)
                .sendChannelEndpointSupplier((channel, status, context) -> {
                    final BlockSendEndpoint endpoint = new BlockSendEndpoint(channel, status, context);
                    endpoints.add(endpoint);
                    return endpoint;
                }));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, idle, driver, peer);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 16_000})
    void aLogReachesTheOtherFollowerAndLaterBoth(final int messageLength) throws IOException {
        final Subscription follower = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
        final ExclusivePublication log = aeron.addExclusivePublication("aeron:udp?control-mode=manual", 1);
        log.addDestination(peerChannel);
        log.addDestination("aeron:udp?endpoint=" + Await.value(follower::resolvedEndpoint, follower::toString));
        final UnsafeBuffer message = new UnsafeBuffer(new byte[messageLength]);
        final long startNs = System.nanoTime();

        Await.until(() -> {
            log.offer(message);
            follower.poll((buffer, offset, length, header) -> {}, Integer.MAX_VALUE);
            return follower.isConnected() && follower.imageAtIndex(0).position() > 4 * TERM_LENGTH;
        });

        final long errors = errors();
        final long pauses = (System.nanoTime() - startNs) / FailingPeers.PAUSE_NS;
        assertTrue(errors > 0 && errors <= FailingPeers.FAILURES_BEFORE_PAUSE + pauses, () -> "errors=" + errors);
        assertPeerIsReachedOnceAllowed();
    }

    @Test
    void aPublicationIsAddedWithoutARouteAndConnectsLater() throws IOException {
        aeron.addExclusivePublication(peerChannel, 1);
        Await.until(() -> errors() > 0);

        assertPeerIsReachedOnceAllowed();
    }

    @Test
    void aPublicationFollowsItsNameToAnAddressWithoutARoute() throws IOException {
        final Subscription first = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
        final BlockSendEndpoint endpoint =
                idleEndpoint("aeron:udp?endpoint=" + Await.value(first::resolvedEndpoint, first::toString));
        assertEquals(DataHeaderFlyweight.HEADER_LENGTH, endpoint.send(frame()));

        endpoint.resolutionChange("any", peerAddress);

        assertEquals(DataHeaderFlyweight.HEADER_LENGTH, endpoint.send(frame()));
        allow();
        endpoint.send(frame());
        awaitDatagram();
    }

    @Test
    void aResponseToAnUnreachableClientIsLost() throws IOException {
        final BlockSendEndpoint endpoint = idleEndpoint("aeron:udp?control-mode=response|control=127.0.0.1:0");

        assertEquals(DataHeaderFlyweight.HEADER_LENGTH, endpoint.send(frame(), peerAddress));
        allow();
        endpoint.send(frame(), peerAddress);
        awaitDatagram();
    }

    /** Returns an open endpoint that the driver does not know, so that the test's thread may use it. */
    private BlockSendEndpoint idleEndpoint(final String channel) {
        idle = new BlockSendEndpoint(UdpChannel.parse(channel), null, driver.context());
        idle.openDatagramChannel(null);
        endpoints.add(idle);
        return idle;
    }

    private void assertPeerIsReachedOnceAllowed() throws IOException {
        assertNull(peer.receive(ByteBuffer.allocate(1)));
        allow();
        awaitDatagram();
    }

    private void allow() throws IOException {
        endpoints.get(0).receiveDatagramChannel().setOption(StandardSocketOptions.SO_BROADCAST, true);
    }

    private void awaitDatagram() {
        Await.until(() -> peer.receive(ByteBuffer.allocate(1)) != null);
    }

    private long errors() {
        return aeron.countersReader().getCounterValue(SystemCounterDescriptor.ERRORS.id());
    }

    private static ByteBuffer frame() {
        final ByteBuffer frame = ByteBuffer.allocateDirect(DataHeaderFlyweight.HEADER_LENGTH);
        new DataHeaderFlyweight(frame).headerType(HeaderFlyweight.HDR_TYPE_DATA);
        return frame;
    }
}

package io.fencegate.transport.driver.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.StaticWindowCongestionControl;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestPorts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults of Aeron's media driver that its later releases fix, in a driver with a cluster node's endpoints. */
class DriverFaultsTest {
    private static final int STREAM_ID = 7;
    private static final int TERM_LENGTH = 64 * 1024;
    private static final String CHANNEL = "aeron:udp?term-length=" + TERM_LENGTH;

    private final MediaDriver.Context context = new MediaDriver.Context();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[5_000]);
    private MediaDriver driver;
    private Aeron aeron;

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(aeron, driver);
    }

    /** Aeron's commit ecc4cf4e40. */
    @Test
    void aStreamConnectsAfterItsImageCouldNotBeCreated() {
        final AtomicInteger attempts = new AtomicInteger();
        context.congestControlSupplier(
                (id, channel, stream, session, termLength, mtu, control, source, clock, concluded, counters) -> {
                    if (attempts.incrementAndGet() <= 2) {
                        throw new IllegalStateException("no room for an image");
                    }
                    return new StaticWindowCongestionControl(
                            id, channel, stream, session, termLength, mtu, control, source, clock, concluded, counters);
                });
        launch();
        final String channel = CHANNEL + "|endpoint=127.0.0.1:" + TestPorts.free();
        final Subscription subscription = aeron.addSubscription(channel, STREAM_ID);
        final Publication publication = aeron.addExclusivePublication(channel, STREAM_ID);

        Await.until(() -> publication.offer(message, 0, Long.BYTES) > 0);
        Await.until(() -> subscription.poll((buffer, offset, length, header) -> {}, 1) == 1);
        assertEquals(3, attempts.get());
    }

    /** Aeron's commit f81ae403e7. */
    @Test
    void aFullLogGoesOnForAFollowerThatHasReadItsEndFromTheArchive() throws IOException {
        launch();
        try (DatagramSocket follower = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            final ExclusivePublication log = aeron.addExclusivePublication(CHANNEL + "|control-mode=manual", STREAM_ID);
            log.addDestination("aeron:udp?endpoint=127.0.0.1:" + follower.getLocalPort());
            follower.setSoTimeout(30_000);
            final DatagramPacket setup = new DatagramPacket(new byte[TERM_LENGTH], TERM_LENGTH);
            follower.receive(setup);
            follower.connect(setup.getSocketAddress());

            follower.send(status(log, 0, 0));
            Await.until(() -> log.offer(message) == Publication.BACK_PRESSURED && log.position() > 0);
            assertTrue(log.position() > TERM_LENGTH / 2);

            follower.send(status(log, TERM_LENGTH * 3 / 2 + 32, TERM_LENGTH / 2));
            Await.until(() -> count(SystemCounterDescriptor.STATUS_MESSAGES_REJECTED) == 1);
            assertEquals(Publication.BACK_PRESSURED, log.offer(message));

            follower.send(status(log, log.position(), TERM_LENGTH / 2));
            Await.until(() -> log.offer(message) > 0);
        }
    }

    /** Aeron's commit 14724f5474. By then, the memory of the endpoint's status may be that of another counter. */
    @Test
    void aLateNameLookupLeavesAClosedEndpointAlone() {
        final CompletableFuture<SendChannelEndpoint> created = new CompletableFuture<>();
        final CompletableFuture<AtomicCounter> status = new CompletableFuture<>();
        context.sendChannelEndpointSupplier((channel, counter, concluded) -> {
            status.complete(counter);
            created.complete(new MemberSendEndpoint(channel, counter, concluded));
            return created.join();
        });
        launch();
        final String endpoint = "127.0.0.1:" + TestPorts.free();
        aeron.addExclusivePublication(CHANNEL + "|linger=0|endpoint=" + endpoint, STREAM_ID)
                .close();
        Await.until(status.join()::isClosed);
        status.join().set(Long.MAX_VALUE);

        created.join()
                .resolutionChange(endpoint, new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.free()));

        assertEquals(Long.MAX_VALUE, status.join().get());
    }

    private void launch() {
        MemberSendEndpoint.install(context);
        LogFlowControl.install(context);
        driver = MediaDriver.launch(ValidatingReceiveEndpoint.install(context)
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(10))
                .termBufferSparseFile(true)
                .errorHandler(counted -> {}));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    private static DatagramPacket status(final Publication log, final long position, final int window) {
        final byte[] frame = new byte[StatusMessageFlyweight.HEADER_LENGTH];
        new StatusMessageFlyweight(new UnsafeBuffer(frame))
                .sessionId(log.sessionId())
                .streamId(STREAM_ID)
                .receiverId(1)
                .consumptionTermId(LogBufferDescriptor.computeTermIdFromPosition(
                        position, log.positionBitsToShift(), log.initialTermId()))
                .consumptionTermOffset((int) position % TERM_LENGTH)
                .receiverWindowLength(window)
                .frameLength(frame.length)
                .headerType(HeaderFlyweight.HDR_TYPE_SM)
                .version(HeaderFlyweight.CURRENT_VERSION);
        return new DatagramPacket(frame, frame.length);
    }

    private long count(final SystemCounterDescriptor counter) {
        return aeron.countersReader().getCounterValue(counter.id());
    }
}

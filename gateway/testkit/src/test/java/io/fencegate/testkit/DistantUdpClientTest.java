package io.fencegate.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.SendChannelEndpoint;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.link.ClientDriverDirectories;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A direct client with a login, whose media driver sends at 1 Mbit/s and delays each datagram by a round trip. */
@Tag("full")
class DistantUdpClientTest {
    private static final String SECRET = "correct-horse-battery";
    private static final long BYTE_NS = 8_000;
    private static final List<byte[]> MEGABYTE = Collections.nCopies(17, new byte[60_000]);

    private final ScheduledExecutorService link = Executors.newSingleThreadScheduledExecutor();
    private long busyUntilNs = System.nanoTime();
    private volatile long sentLength;

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        EmbeddedFencegate.requiredAccount = null;
        link.shutdownNow();
    }

    @ParameterizedTest
    @CsvSource({"250, false", "800, true"})
    void aFirstTryGetsAFreeLockAndALongBatchIsSentOnce(final long roundTripMs, final boolean isReplicated)
            throws InterruptedException {
        requireLogin();
        try (EmbeddedFencegate servers =
                        isReplicated ? EmbeddedFencegate.startReplicated() : EmbeddedFencegate.start();
                MediaDriver driver = launchDriver(Duration.ofMillis(roundTripMs));
                FencegateConnection gate =
                        FencegateConnection.connect(servers.udpUrl().replace("://", "://alice:" + SECRET + "@")
                                + "&timeout=" + 12 * roundTripMs + "ms&aeron-dir=" + driver.aeronDirectoryName());
                HeldLock held = gate.mutex("job").tryAcquire(Duration.ZERO).orElseThrow()) {
            held.writeAtomic(MEGABYTE);

            assertTrue(sentLength < 1_200_000, () -> "sentLength=" + sentLength);
            assertTrue(held.isConfirmed());
            assertEquals(MEGABYTE.size(), gate.read("job", MEGABYTE.size() - 1, record -> {}));
        }
    }

    private static void requireLogin() {
        final LoginVerifier verifier = LoginVerifier.of(
                SECRET.getBytes(StandardCharsets.UTF_8),
                new byte[LoginVerifier.SALT_LENGTH],
                LoginVerifier.ITERATIONS_MIN);
        EmbeddedFencegate.requiredAccount = new EmbeddedFencegate.Account(
                "alice", SECRET, CredentialBook.NONE.with(new Principal("alice"), verifier));
    }

    private MediaDriver launchDriver(final Duration roundTrip) {
        final MediaDriver.Context settings = ClientDriverDirectories.newContext(directory);
        settings.sendChannelEndpointSupplier(
                (channel, status, context) -> new SendChannelEndpoint(channel, status, context) {
                    @Override
                    public int send(final ByteBuffer datagram) {
                        return sendLater(datagram, roundTrip, super::send);
                    }
                });
        settings.receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                new ReceiveChannelEndpoint(channel, dispatcher, status, context) {
                    @Override
                    public int sendTo(final ByteBuffer datagram, final InetSocketAddress address) {
                        return sendLater(datagram, roundTrip, copy -> super.sendTo(copy, address));
                    }
                });
        return EmbeddedDriver.launch(settings);
    }

    private synchronized int sendLater(
            final ByteBuffer datagram, final Duration delay, final Consumer<ByteBuffer> socket) {
        final int length = datagram.remaining();
        final ByteBuffer copy = ByteBuffer.allocate(length).put(datagram).flip();
        final long nowNs = System.nanoTime();
        busyUntilNs += Math.max(0, nowNs - busyUntilNs) + length * BYTE_NS;
        sentLength += length;
        link.schedule(() -> socket.accept(copy), busyUntilNs - nowNs + delay.toNanos(), TimeUnit.NANOSECONDS);
        return length;
    }
}

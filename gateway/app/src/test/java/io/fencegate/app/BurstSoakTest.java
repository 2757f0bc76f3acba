package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Synced writes in bursts, with rests in which the clients do not poll. A client tries each write only once, so no retry
 * hides a lost response. {@code -Dsoak.seconds=N} runs it for longer, with rests on both sides of the session timeout.
 */
@Tag("system")
@Tag("full")
class BurstSoakTest {
    private static final long DURATION_MS = TimeUnit.SECONDS.toMillis(Long.getLong("soak.seconds", 5));
    private static final int REST_MAX_MS = (int) Math.min(25_000, DURATION_MS / 3);
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int WRITERS = 12;
    private static final int BURST_MAX = 200;

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void everyWriteGetsItsResponse() throws Exception {
        final MemberAddress ports = PortFinder.members("localhost", 1).get(0);
        final String requests = "localhost:" + ports.ingressPort();
        final String responses = "localhost:" + ports.consensusPort();
        final ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try (Spawned up = Spawned.start(
                        directory,
                        "up",
                        "--nodes=1",
                        "--dir=" + directory.resolve("system"),
                        "--set=journal.durability=disk",
                        "--set=journal.segment.length=4m",
                        "--set=gateway.udp.requests=" + requests,
                        "--set=gateway.udp.answers=" + responses);
                MediaDriver ownDriver = EmbeddedDriver.launch()) {
            assertTrue(String.valueOf(up.line()).startsWith("READY"), up.err());
            final LocalEndpoints local = LocalEndpoints.read(directory.resolve("system"));
            final List<Callable<Long>> writers = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                final ClientConfig route = i % 2 == 0
                        ? ClientConfig.of(local.aeronDirectory()).withGateway("aeron:ipc")
                        : ClientConfig.of(ownDriver.aeronDirectoryName())
                                .withGateway("aeron:udp?endpoint=" + requests + "|control=" + responses);
                final int seed = i;
                writers.add(() -> write(route.withSequencer(local.sequencer()), seed));
            }

            long written = 0;
            for (final Future<Long> writer : threads.invokeAll(writers)) {
                written += writer.get();
            }

            final InProcess audit = InProcess.run(
                    "audit", "--verify", directory.resolve("system").toString());
            assertTrue(audit.out().contains(" writesAccepted=" + written + " "), written + " " + audit.out());
            System.out.println("writes=" + written);
        } finally {
            threads.shutdownNow();
        }
    }

    private static long write(final ClientConfig route, final int seed) throws InterruptedException {
        final Random random = new Random(seed);
        try (FencegateClient client =
                        FencegateClient.connect(route.withTimeouts(PATIENCE_NS, PATIENCE_NS, PATIENCE_NS));
                FencedWriter writer = client.open(client.acquire("soak/" + seed, Duration.ofHours(24), Duration.ZERO)
                        .grant())) {
            final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DURATION_MS);
            long written = 0;
            while (System.nanoTime() - endNs < 0) {
                for (int left = 1 + random.nextInt(BURST_MAX); left > 0; left--) {
                    assertEquals(++written, writer.write(new byte[64]).sequence());
                }
                // The rest is the load pattern; nothing is awaited. Half of the rests are short.
                Thread.sleep(random.nextInt(random.nextBoolean() ? REST_MAX_MS : 100));
            }
            return written;
        }
    }
}

package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Several gateways behind one sequencer, as processes. */
@Tag("system")
@Timeout(240)
class PartitionsTest {
    private static final String OF_FIRST = "invoices";
    private static final String OF_SECOND = "orders";

    @TempDir
    private Path directory;

    @Test
    void aTicketOpensItsResourceAtOneGatewayOnly() throws Exception {
        try (Spawned up = up("system", "--partitions", "2")) {
            final LocalEndpoints endpoints = LocalEndpoints.read(directory.resolve("system"));
            final String[] gateways = endpoints.gateway().split(";");
            final ClientConfig config =
                    ClientConfig.of(endpoints.aeronDirectory()).withSequencer(endpoints.sequencer());
            try (FencegateClient right = FencegateClient.connect(config.withGateway(endpoints.gateway()))) {
                final Grant grant = right.acquire(OF_FIRST, Duration.ofMinutes(1), Duration.ZERO)
                        .grant();
                assertEquals(1, right.open(grant).write(new byte[1]).sequence(), up.err());

                for (final String map : List.of(gateways[1], gateways[1] + ";" + gateways[0])) {
                    try (FencegateClient wrong = FencegateClient.connect(config.withGateway(map));
                            RecordReplay replay = wrong.replay(ReplayRange.of(OF_FIRST))) {
                        assertWrongPartition(() -> wrong.open(grant));
                        assertWrongPartition(() -> wrong.read(OF_FIRST));
                        assertWrongPartition(() -> wrong.read(OF_FIRST, 0).readAll(record -> {}));
                        assertWrongPartition(() -> wrong.list(""));
                        assertWrongPartition(() -> replay.readAll(record -> {}));
                    }
                }
            }
            final InProcess lock = InProcess.run(
                    "lock",
                    OF_SECOND,
                    "--dir",
                    directory.resolve("system").toString(),
                    "--gateway",
                    gateways[1] + ";" + gateways[0],
                    "--",
                    "/bin/true");
            assertEquals(1, lock.exitCode(), lock.err());
            assertTrue(lock.err().contains("WRONG_PARTITION") && lock.err().contains("all partitions"), lock.err());
            final InProcess delete = InProcess.run(
                    "delete", OF_FIRST, "--dir", directory.resolve("system").toString());
            assertTrue(delete.err().contains("fencegate revoke"), delete.err());
            assertEquals(
                    0,
                    InProcess.run(
                                    "delete",
                                    OF_SECOND,
                                    "--dir",
                                    directory.resolve("system").toString())
                            .exitCode(),
                    "lock released its lease");
        }
        final String dir = directory.resolve("system").toString();
        assertRefused("partitions=2 asked=1", "up", "--dir", dir);
        assertRefused("partitions=2 asked=3", "up", "--dir", dir, "--partitions", "3");
        // This one has started a driver and a sequencer when it is refused.
        try (Spawned refused = Spawned.start(directory, "up", "--dir", dir + "/partition1", "--nodes", "1")) {
            assertEquals(2, refused.awaitExit(), refused.err());
            assertTrue(refused.err().contains("belongs to partition 1/2"), refused.err());
        }
        IoUtil.delete(Path.of(dir, "partition0").toFile(), false);
        assertRefused("directory is missing", "up", "--dir", dir, "--partitions", "2");
    }

    @Test
    @Tag("full")
    void replicatedPartitionsKeepTheirOwnNames() throws Exception {
        try (Spawned up = up("system", "--partitions", "2", "--gateways", "3");
                FencegateConnection gate =
                        FencegateConnection.connect("fencegate:local?dir=" + directory.resolve("system"))) {
            for (final String name : List.of(OF_FIRST, OF_SECOND)) {
                try (HeldLock held = gate.lock(name).acquire()) {
                    assertEquals(3, held.write(new byte[1]).position(), up.err());
                }
                assertEquals(1, gate.read(name, 0, record -> {}));
            }
            final List<ResourceInfo> all = gate.list("");
            assertEquals(
                    List.of(OF_FIRST, OF_SECOND),
                    all.stream().map(ResourceInfo::name).toList());
            assertEquals(all.subList(0, 1), gate.list("", "", 1));
            assertEquals(all.subList(1, 2), gate.list("", OF_FIRST, 1));
        }
    }

    @Test
    @Tag("full")
    void aStoppedPartitionDelaysNoOther() throws Exception {
        final int port = PortFinder.inARow("localhost", 4);
        final String key = directory.resolve("first").resolve("seal.key").toString();
        // With Aeron's own timeouts, a server exits after a pause of 10 s, which a busy machine can reach here.
        final String[] pausable = {
            "--set=seal.key.file=" + key,
            "--set=aeron.client.liveness.timeout=60s",
            "--set=aeron.publication.unblock.timeout=90s",
            "--set=aeron.driver.timeout=60000"
        };
        try (Spawned first = up("first", partition("0/2", port));
                Spawned second = up("second", partition("1/2", port + 2, pausable));
                FencegateConnection gate = FencegateConnection.connect("fencegate:local?timeout=60s&dir="
                        + directory.resolve("first") + "&gateway=localhost:" + port + ";localhost:" + (port + 2));
                HeldLock healthy = gate.lock(OF_FIRST).acquire();
                HeldLock stalled = gate.lock(OF_SECOND).acquire()) {
            second.signal("STOP");
            final CompletableFuture<?> write;
            try {
                Await.until(() -> isStopped(second.pid()), () -> "the second partition does not stop");
                write = stalled.writeAsync(new byte[1]);
                final CompletableFuture<?> read = CompletableFuture.supplyAsync(() -> gate.read(OF_SECOND));
                for (int sequence = 1; sequence <= 200; sequence++) {
                    assertEquals(sequence, healthy.write(new byte[1]).sequence(), first.err());
                    assertEquals(sequence, healthy.read().orElseThrow().sequence());
                }
                assertFalse(write.isDone() || read.isDone(), write + " " + read);
                assertEquals(200, gate.read(OF_FIRST, 0, record -> {}));
                final InProcess list = InProcess.run(
                        "list",
                        "--url",
                        "fencegate://?timeout=2s&gateway=localhost:" + port + ";localhost:" + (port + 2));
                assertEquals(List.of(3, ""), List.of(list.exitCode(), list.out()), list.err());
            } finally {
                second.signal("CONT");
            }
            write.join();
        }
    }

    /** A signal takes effect some time after it was sent, and thread by thread. */
    private static boolean isStopped(final long pid) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            for (final Path thread : threads.toList()) {
                if (!Files.readString(thread.resolve("stat")).contains(") T ")) {
                    return false;
                }
            }
            return true;
        } catch (final NoSuchFileException ended) {
            return false;
        }
    }

    private static String[] partition(final String partition, final int port, final String... more) {
        final List<String> args = new ArrayList<>(List.of(more));
        args.add("--set=gateway.partition=" + partition);
        args.add("--set=gateway.udp.requests=localhost:" + port);
        args.add("--set=gateway.udp.answers=localhost:" + (port + 1));
        return args.toArray(String[]::new);
    }

    private Spawned up(final String name, final String... options) throws IOException {
        final List<String> args = new ArrayList<>(List.of(
                "up", "--nodes", "1", "--dir", directory.resolve(name).toString(), "--set", "gateway.warmup=0"));
        args.addAll(List.of(options));
        final Spawned up = Spawned.start(directory, args.toArray(String[]::new));
        final String line = up.line();
        assertTrue(line != null && line.startsWith("READY"), up.err());
        return up;
    }

    private static void assertRefused(final String message, final String... args) {
        final InProcess refused = InProcess.run(args);
        assertEquals(2, refused.exitCode(), refused.err());
        assertTrue(refused.err().contains(message), refused.err());
    }

    private static void assertWrongPartition(final Executable call) {
        final RefusedException refused = assertThrows(RefusedException.class, call);
        assertEquals(Verdict.WRONG_PARTITION, refused.verdict());
        assertTrue(refused.getMessage().contains("all partitions"), refused.getMessage());
    }
}

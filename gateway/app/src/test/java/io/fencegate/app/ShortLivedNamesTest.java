package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.WriterConfig;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.Replay;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many more names than the fence table holds pass through a gateway process. With {@code -Dnames.million} a million do. */
@Tag("system")
@Tag("full")
@Timeout(1800)
class ShortLivedNamesTest {
    private static final boolean IS_MILLION = Boolean.getBoolean("names.million");
    private static final int CAPACITY = IS_MILLION ? 65_536 : 256;
    private static final int NAMES = IS_MILLION ? 1_000_000 : 2000;

    /** More than an automatic table keeps of idle fences. {@code -Dstreams} sets another number. */
    private static final int STREAMS = Integer.getInteger("streams", IS_MILLION ? 1_000_000 : 70_000);

    private static final int OPENS_PENDING = 64;
    private static final Issuer ISSUER = Issuer.parse("etcd:test");
    private static final byte[] VALUE = "value".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void everyStaleTicketStaysRefusedAndLongLivedHoldersGoOn(final String gateways) throws Exception {
        final String[] settings = {
            "--gateways", gateways, "--set", "tokens.issuer=etcd", "--set", "fences.capacity=" + CAPACITY
        };
        final Grant waiting = ISSUER.grant("opened and silent", 1);
        final Grant written = ISSUER.grant("written long ago", 2);
        try (Spawned up = up(settings);
                FencegateClient client = connect();
                FencedWriter silent = client.open(ISSUER.grant("writes at last", 3))) {
            client.open(waiting);
            try (FencedWriter writer = client.open(written)) {
                writer.write(VALUE);
            }

            openAll(client, number -> order(number, 1), writer -> assertEquals(WriterState.OPEN, writer.state()));

            assertEquals(1, silent.write(VALUE).sequence());
            up.kill();
            up.awaitExit();
        }

        try (Spawned up = up(settings);
                FencegateClient client = connect()) {
            openAll(client, number -> order(number, 0), writer -> assertEquals(StopReason.FENCED, writer.stopReason()));
            openAll(
                    client,
                    number -> order(NAMES + number, 1),
                    writer -> assertEquals(WriterState.OPEN, writer.state()));

            assertEquals(1, client.open(waiting).write(VALUE).sequence(), "it was not even connected meanwhile");
            assertEquals(2, client.open(written).write(VALUE).sequence());
            stop(up);
        }
        final InProcess audit = InProcess.run("audit", "--verify", directory.toString());
        assertEquals(0, audit.exitCode(), audit.err());
    }

    @Test
    void aStreamForEachOrderNeedsNoSettingUpToAMillion() throws Exception {
        final String[] settings = {
            "--set", "tokens.issuer=etcd", "--set", "fences.capacity=" + (STREAMS > 1 << 20 ? STREAMS : "")
        };
        try (Spawned up = up(settings);
                FencegateClient client = connect()) {
            openAll(client, STREAMS, ShortLivedNamesTest::stream, writer -> writer.write(VALUE));
            stop(up);
        }
        try (Spawned up = up(settings);
                FencegateClient client = connect()) {
            for (int number = 0; number < STREAMS; number += STREAMS / 100) {
                assertArrayEquals(VALUE, client.read(stream(number).resource()).payload());
            }
            final String counters = InProcess.run("stat", "gateway", "--json", "--dir", directory.toString())
                    .out();
            assertTrue(counters.contains("\"fences\":" + STREAMS + ","), counters);
            final InProcess audit = InProcess.run("audit", directory.toString(), "--verify");
            assertEquals(0, audit.exitCode(), audit::toString);
            stop(up);
        }
    }

    private static Grant stream(final int number) {
        return ISSUER.grant("order/" + new UUID(number, number), 1 + number);
    }

    @Test
    void deletedResourcesMakeRoomAndKeepTheirHistoryApart() throws Exception {
        final String[] settings = {"--nodes", "1", "--set", "fences.capacity=2"};
        try (Spawned up = up(settings);
                FencegateClient client = connect()) {
            final long first = write(client, "a", false);
            write(client, "b", false);
            assertEquals(
                    Verdict.TABLE_FULL,
                    assertThrows(RefusedException.class, () -> write(client, "c", false))
                            .verdict());

            write(client, "a", true);
            assertEquals(
                    Verdict.NO_RECORD,
                    assertThrows(RefusedException.class, () -> client.read("a")).verdict());
            write(client, "c", false);
            assertArrayEquals(VALUE, client.read("c").payload());
            assertEquals(List.of("value"), replay(client, "c"), "c has the handle of a, but not its records");

            write(client, "b", true);
            write(client, "a", false);
            assertEquals(List.of("value", "deleted", "value"), replay(client, "a"), "a has moved to the handle of b");
            assertEquals(
                    0,
                    InProcess.run("journal", "checkpoint", directory.toString()).exitCode());
            assertEquals(List.of("a", "b", "a", "c", "b", "a"), namesWrittenFrom(first));
            stop(up);
        }
        try (Spawned up = up(settings)) {
            assertEquals(List.of("a", "b", "a", "c", "b", "a"), namesWrittenFrom(3), up.err());
        }
    }

    /** Each order has two holders, of which the first is late: only the second opens it. */
    private static Grant order(final int number, final int holder) {
        return ISSUER.grant("order-" + number, 10 + 2L * number + holder);
    }

    private static void openAll(
            final FencegateClient client, final IntFunction<Grant> grants, final Consumer<FencedWriter> check) {
        openAll(client, NAMES, grants, check);
    }

    private static void openAll(
            final FencegateClient client,
            final int count,
            final IntFunction<Grant> grants,
            final Consumer<FencedWriter> check) {
        final Deque<FencedWriter> pending = new ArrayDeque<>();
        final IdleStrategy idle = new BackoffIdleStrategy();
        for (int number = 0; number < count || !pending.isEmpty(); ) {
            if (number < count && pending.size() < OPENS_PENDING) {
                pending.add(client.openAsync(grants.apply(number++)));
            } else if (pending.peek().state() != WriterState.OPENING) {
                try (FencedWriter writer = pending.remove()) {
                    check.accept(writer);
                }
            } else {
                idle.idle(client.poll());
            }
        }
    }

    private static long write(final FencegateClient client, final String name, final boolean isDeletion) {
        final Grant grant =
                client.acquire(name, Duration.ofMinutes(1), Duration.ZERO).grant();
        try (FencedWriter writer = client.open(grant)) {
            return (isDeletion ? writer.delete() : writer.write(VALUE)).position();
        } finally {
            client.release(grant);
        }
    }

    private static List<String> replay(final FencegateClient client, final String name) {
        final List<String> records = new ArrayList<>();
        try (RecordReplay replay = client.replay(ReplayRange.of(name))) {
            replay.readAll(record -> records.add(
                    record.isDeletion()
                            ? "deleted"
                            : record.payload()
                                    .getStringWithoutLengthUtf8(
                                            0, record.payload().capacity())));
        }
        return records;
    }

    private List<String> namesWrittenFrom(final long position) {
        final List<String> names = new ArrayList<>();
        try (JournalReader reader = Replay.of(directory.resolve("journal"))
                .positions(position, Long.MAX_VALUE)
                .kinds(RecordView.Kind.WRITE_ACCEPTED)
                .open()) {
            reader.poll(record -> names.add(reader.resource(record)), Integer.MAX_VALUE);
        }
        return names;
    }

    private Spawned up(final String... settings) throws IOException {
        final List<String> args =
                new ArrayList<>(List.of("up", "--dir", directory.toString(), "--set", "gateway.warmup=0"));
        args.addAll(List.of(settings));
        final Spawned up = Spawned.start(directory, args.toArray(String[]::new));
        final String line = up.line();
        assertTrue(line != null && line.startsWith("READY"), up.err());
        return up;
    }

    private void stop(final Spawned up) throws IOException, InterruptedException {
        final Path sharedMemory = Path.of(LocalEndpoints.read(directory).aeronDirectory());
        up.terminate();
        assertEquals(0, up.awaitExit(), up.err());
        assertTrue(Files.notExists(sharedMemory), sharedMemory::toString);
    }

    private FencegateClient connect() {
        final LocalEndpoints endpoints = LocalEndpoints.read(directory);
        return FencegateClient.connect(ClientConfig.of(endpoints.aeronDirectory())
                .withSequencer(endpoints.sequencer())
                .withGateway(endpoints.gateway())
                .withWriter(new WriterConfig(64 << 10, 4, WriterConfig.DEFAULT.writeTimeoutNs())));
    }
}

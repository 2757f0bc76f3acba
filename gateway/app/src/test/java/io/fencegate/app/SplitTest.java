package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.Grant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code journal split} between two runs of {@code up}. */
@Tag("system")
@Tag("full")
@Timeout(400)
class SplitTest {
    /** In partitions 0 and 1 of 2. */
    private static final List<String> NAMES = List.of("invoices", "orders");

    private final List<Grant> stale = new ArrayList<>();
    private final List<Grant> held = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void aSingleGatewayBecomesTwo() throws Exception {
        try (Spawned up = up()) {
            write();
            assertRefused("in use", split(system()));
            assertEquals(
                    0,
                    InProcess.run("backup", system().toString(), directory + "/old")
                            .exitCode(),
                    up.err());
        }
        assertDone(split(system()));
        assertTrue(assertDone(split(system())).err().contains("already split"));
        assertRefused("use --partitions 2", InProcess.run("up", "--dir", system().toString()));
        assertServed();

        final String audit =
                assertDone(InProcess.run("audit", system() + "/partition1")).out();
        assertTrue(audit.contains("orders") && !audit.contains("invoices") && !audit.contains("WRONG_"), audit);

        IoUtil.delete(system().resolve("partition1/journal").toFile(), false);
        final InProcess stopped =
                InProcess.run("acquire", "orders", "--dir", system().toString(), "--set", membersOfUp());
        assertTrue(stopped.err().contains("Fencegate is not running"), stopped.err());
        assertDone(InProcess.run("restore", directory + "/old", "--dir", system() + "/partition1"));
        try (Spawned refused = start("--partitions", "2")) {
            assertEquals(2, refused.awaitExit(), refused.err());
            assertTrue(refused.err().contains("journal split --partitions 2"), refused.err());
        }
    }

    private String membersOfUp() throws IOException {
        final int port = PortFinder.inARow("localhost", 3 * MemberAddress.PORTS);
        final StringJoiner members = new StringJoiner(",", "sequencer.members=", "");
        for (int node = 0; Files.exists(system().resolve("sequencer/node" + node)); node++) {
            members.add("localhost:" + (port + node * MemberAddress.PORTS));
        }
        return members.toString();
    }

    @Test
    void membersAreSplitOnlyIfNoneIsBehind() throws Exception {
        try (Spawned up = up("--gateways", "3")) {
            write();
            assertFalse(up.err().contains("ERROR"), up.err());
        }
        final List<String> ends = new ArrayList<>();
        for (int id = 0; id < 3; id++) {
            copy(system().resolve("gateway/node" + id), host(id).resolve("gateway/node" + id));
            final InProcess alone = split(host(id));
            final Matcher end = Pattern.compile("ends=([0-9a-f:]+);").matcher(alone.err());
            assertTrue(alone.exitCode() == 2 && end.find(), alone.err());
            ends.add(end.group(1));
        }
        final String all = String.join(",", ends);
        assertRefused("end differently", split(host(0), "--ends", all.replace(ends.get(2), "2:1:00000000")));
        assertDone(split(host(0), "--ends", all));
        assertDone(split(host(1), "--ends", all));
        assertDone(InProcess.run("audit", "--verify", host(0) + "/partition1"));
        assertFalse(Files.exists(host(1).resolve("partition1/gateway/node1/journal")));
        assertEquals("retired\n", Files.readString(host(1).resolve("gateway/node1/journal/writer.role")));

        // Power loss leaves a journal behind its Raft log.
        try (Spawned up = up("--gateways", "3")) {
            write();
            assertFalse(up.err().contains("ERROR"), up.err());
        }
        IoUtil.delete(host(2).resolve("gateway/node2/archive").toFile(), false);
        copy(system().resolve("gateway/node2/archive"), host(2).resolve("gateway/node2/archive"));
        assertRefused("Raft log has records that its journal lacks", split(host(2), "--ends", all));

        assertDone(split(system()));
        assertServed("--gateways", "3");
    }

    private void write() {
        try (FencegateClient client = connect()) {
            held.forEach(client::release);
            stale.clear();
            held.clear();
            for (final String name : NAMES) {
                final Grant first = acquire(client, name);
                client.open(first).write(new byte[1]);
                client.release(first);
                stale.add(first);
                held.add(acquire(client, name));
                client.open(held.get(held.size() - 1)).write(new byte[2]);
            }
        }
    }

    private void assertServed(final String... options) throws IOException {
        final List<String> args = new ArrayList<>(List.of(options));
        args.addAll(List.of("--partitions", "2"));
        try (Spawned up = up(args.toArray(String[]::new));
                FencegateClient client = connect()) {
            for (int i = 0; i < NAMES.size(); i++) {
                final Grant fenced = stale.get(i);
                assertThrows(FencedException.class, () -> client.open(fenced), up.err());
                assertEquals(2, client.open(held.get(i)).write(new byte[3]).sequence());
                final List<Integer> lengths = new ArrayList<>();
                client.read(NAMES.get(i), 0)
                        .readAll(record -> lengths.add(record.payload().capacity()));
                assertEquals(List.of(1, 2, 3), lengths.subList(lengths.size() - 3, lengths.size()));
            }
            assertEquals(NAMES, client.list("").stream().map(ResourceInfo::name).toList());
        }
        assertDone(InProcess.run("audit", "--verify", system() + "/partition0"));
    }

    private static Grant acquire(final FencegateClient client, final String name) {
        return client.acquire(name, Duration.ofMinutes(30), Duration.ZERO).grant();
    }

    private FencegateClient connect() {
        final LocalEndpoints endpoints = LocalEndpoints.read(system());
        return FencegateClient.connect(ClientConfig.of(endpoints.aeronDirectory())
                .withSequencer(endpoints.sequencer())
                .withGateway(endpoints.gateway()));
    }

    private static void copy(final Path from, final Path to) throws Exception {
        Files.createDirectories(to.getParent());
        assertEquals(
                0,
                new ProcessBuilder("cp", "-a", from.toString(), to.toString())
                        .start()
                        .waitFor());
    }

    private static InProcess split(final Path data, final String... options) {
        final List<String> args =
                new ArrayList<>(List.of("journal", "split", "--partitions", "2", "--dir", data.toString()));
        args.addAll(List.of(options));
        return InProcess.run(args.toArray(String[]::new));
    }

    private Spawned up(final String... options) throws IOException {
        final Spawned up = start(options);
        final String line = up.line();
        assertTrue(line != null && line.startsWith("READY"), up.err());
        return up;
    }

    private Spawned start(final String... options) throws IOException {
        final List<String> args = new ArrayList<>(
                List.of("up", "--nodes", "1", "--dir", system().toString(), "--set", "gateway.warmup=0"));
        args.addAll(List.of(options));
        return Spawned.start(directory, args.toArray(String[]::new));
    }

    private Path system() {
        return directory.resolve("system");
    }

    private Path host(final int id) {
        return directory.resolve("host" + id);
    }

    private static InProcess assertDone(final InProcess result) {
        assertEquals(0, result.exitCode(), result.err());
        return result;
    }

    private static void assertRefused(final String message, final InProcess result) {
        assertEquals(2, result.exitCode(), result.err());
        assertTrue(result.err().contains(message), result.err());
    }
}

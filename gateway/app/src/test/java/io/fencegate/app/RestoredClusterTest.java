package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.Ticket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clusters of {@code fencegate server} on loopback that are lost, and restored as the manual says. */
@Tag("system")
@Tag("full")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class RestoredClusterTest {
    private static final int PORTS_APART = 6;

    private final List<Spawned> processes = new ArrayList<>();
    private final List<String> tickets = new ArrayList<>();
    private final int port = PortFinder.inARow("127.0.0.1", 60);

    @TempDir
    private Path directory;

    /** The cluster's hosts, each named by the number of its address. */
    private List<Integer> hosts = List.of(0, 1, 2);

    @BeforeEach
    void createCluster() throws IOException {
        assertEquals(
                0,
                InProcess.run("server", "secret", path("secret"), "--client", path("app"))
                        .exitCode());
        succeed("server create" + on(0));
        startAll();
        succeed("sequencer access allow app orders acquire watch");
        succeed("sequencer limits set leases=123456");
        acquireAndWrite("first");
    }

    @AfterEach
    void stop() {
        processes.forEach(Spawned::terminate);
        CloseHelper.closeAll(processes);
        processes.clear();
    }

    @Test
    void aBackupIsRestoredTwiceAndEveryEarlierTicketStaysRefused() throws Exception {
        succeed("backup " + path("host1") + " " + path("backups"));
        acquireAndWrite("lost");
        final String restore = "server restore " + path("backups");
        hosts = List.of(3);
        final InProcess refused = run(restore + on(3));
        assertTrue(refused.exitCode() == 1 && refused.err().contains("IN_USE"), refused::toString);
        destroy();

        hosts = List.of(2, 3, 4);
        succeed(restore + on(3) + " --grant-delay 1s");
        startAll();
        assertRestored("first\n");
        acquireAndWrite("lost again");
        assertEarlierTicketsAreRefused(1);
        destroy();

        // As with a read-only copy, nothing tells the second restore of the first.
        Files.delete(directory.resolve("backups/backup-000001/restored"));
        hosts = List.of(0);
        final String restored = succeed(restore + on(0));
        assertTrue(restored.strip().endsWith(" grantDelayMs=86460000 rules=restored"), restored);
        startAll();
        assertRestored("first\n");
        final InProcess withheld = run("acquire orders --credentials " + path("app"));
        assertTrue(withheld.exitCode() == 1 && withheld.err().contains("remainingMs=86"), withheld::toString);
        final String lock = String.join(" ", args("lock orders --skip-if-held --credentials " + path("app")));
        final InProcess job = InProcess.run((lock + " -- /bin/true").split(" "));
        assertTrue(job.exitCode() == 1 && job.err().contains("remainingMs=86"), job::toString);
        assertTriesFail();
        for (final String command : List.of("renew ", "release ")) {
            final InProcess ended = run(command + tickets.getLast());
            assertTrue(ended.exitCode() == 1 && ended.err().contains("was restored or rebuilt"), ended::toString);
        }
        assertEquals(
                1, run("sequencer grant-delay 0s --credentials " + path("app")).exitCode());
        assertEquals(
                "GRANT_DELAY remainingMs=500",
                succeed("sequencer grant-delay 500ms").strip());
        acquireAndWrite("above both lost clusters");
        assertEquals(1, run("sequencer grant-delay 1m").exitCode());

        stop();
        final String stopped = succeed("backup " + path("host0") + " " + path("stopped") + " --timeout 100ms");
        assertTrue(stopped.strip().endsWith(" rules=current"), stopped);
    }

    @Test
    void aSurvivorIsRestoredInPlaceAndOtherOldHostsAreRefused() throws Exception {
        // A write needs only two hosts, and now the survivor is one of them.
        processes.get(0).close();
        acquireAndWrite("second");
        stop();
        assertEquals(3, run("backup " + path("host1") + " " + path("backups")).exitCode());
        final String restore = "server restore " + path("host2") + on(2);
        assertTrue(succeed(restore).contains(" grantDelayMs=86460000 rules=restored complete=false"));
        succeed(restore + " --grant-delay 0s");

        final Spawned old = start(0);
        old.awaitErr("waiting");
        assertExits(start(2), "another runs with data of its own");
        old.close();
        final Spawned restored = start(2);
        restored.awaitErr("this host was restored");
        assertExits(start(1), "the cluster is being restored");
        restored.close();

        IoUtil.delete(directory.resolve("host0").toFile(), false);
        Files.move(directory.resolve("host1"), directory.resolve("old"));
        startAll();
        assertRestored("first\nsecond\n");
        acquireAndWrite("third");
        assertEarlierTicketsAreRefused(1);
        assertFalse(Files.exists(directory.resolve("host2/restore.requested")));

        processes.get(processes.size() - 2).close();
        IoUtil.delete(directory.resolve("host1").toFile(), false);
        Files.move(directory.resolve("old"), directory.resolve("host1"));
        assertExits(start(1), "the cluster was restored");
    }

    private void assertRestored(final String records) {
        assertEquals(records, succeed("read orders --all"));
        assertTrue(succeed("sequencer limits").contains("leases=123456"));
        final InProcess outside = run("acquire other --credentials " + path("app"));
        assertTrue(outside.err().contains("NOT_ALLOWED"), outside::toString);
        assertEarlierTicketsAreRefused(0);
    }

    private void assertEarlierTicketsAreRefused(final int current) {
        for (final String ticket : tickets.subList(0, tickets.size() - current)) {
            final InProcess late = InProcess.run(Map.of(), "late", args("write orders --ticket " + ticket));
            assertTrue(late.exitCode() == 1 && late.err().matches("(?s).*(STALE_TOKEN|BAD_SEAL).*"), late::toString);
        }
    }

    private void acquireAndWrite(final String text) {
        final String app = " --credentials " + path("app");
        final String ticket = succeed("acquire orders --wait 60s" + app).strip();
        assertTrue(tickets.stream()
                .allMatch(earlier ->
                        Ticket.parse(earlier).token() < Ticket.parse(ticket).token()));
        final InProcess written = InProcess.run(Map.of(), text, args("write orders --ticket " + ticket + app));
        assertEquals(0, written.exitCode(), written::toString);
        succeed("release " + ticket + app);
        tickets.add(ticket);
    }

    private void destroy() {
        stop();
        IntStream.range(0, 5)
                .forEach(host -> IoUtil.delete(directory.resolve("host" + host).toFile(), false));
    }

    private void startAll() throws IOException {
        final List<Spawned> servers = new ArrayList<>();
        for (final int host : hosts) {
            servers.add(start(host));
        }
        for (final Spawned server : servers) {
            final String line = server.line();
            assertTrue(line != null && line.startsWith("READY "), server.err());
        }
    }

    private static void assertExits(final Spawned server, final String reason) throws Exception {
        assertEquals(2, server.awaitExit(), server.err());
        assertTrue(server.err().contains(reason), server.err());
    }

    private Spawned start(final int host) throws IOException {
        final Spawned server = Spawned.start(directory, args("server" + on(host)));
        processes.add(server);
        return server;
    }

    private String succeed(final String command) {
        final InProcess result = run(command);
        assertEquals(0, result.exitCode(), result::toString);
        return result.out();
    }

    private InProcess run(final String command) {
        return InProcess.run(args(command));
    }

    private void assertTriesFail() {
        final String url = "fencegate://127.0.0.1:" + port + "?gateway=auto&timeout=60s&credentials=" + path("app");
        try (FencegateConnection gate = FencegateConnection.connect(url)) {
            final String message = assertThrows(NotReachableException.class, gate.lock("orders")::tryLock)
                    .getMessage();
            assertTrue(message.contains("withholds grants"), message);
            assertThrows(NotReachableException.class, () -> gate.mutex("orders").tryAcquire(Duration.ZERO));
        }
    }

    private String[] args(final String command) {
        final String members = hosts.stream()
                .map(host -> "127.0.0.1:" + (port + host * PORTS_APART))
                .collect(Collectors.joining(","));
        return (command + " --set cluster.members=" + members + " --set cluster.secret.file=" + path("secret")
                        + " --set journal.segment.length=1m --set gateway.warmup=0 --set client.timeout=60s")
                .split(" ");
    }

    private String on(final int host) {
        return " --node " + hosts.indexOf(host) + " --dir " + path("host" + host);
    }

    private String path(final String name) {
        return directory.resolve(name).toString();
    }
}

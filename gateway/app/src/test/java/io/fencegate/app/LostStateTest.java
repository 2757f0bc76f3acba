package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.internal.FileTree;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Servers whose directories were lost, copied or rolled back, with no peer left that knows better. */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class LostStateTest extends HostFixture {
    @Test
    void aSequencerFormsOnlyOnceForEachCreate() throws Exception {
        final Path data = directory.resolve("fencegate");
        // Without --dir, because Spawned would create the sequencer there.
        final Map<String, String> home = Map.of("XDG_STATE_HOME", directory.toString());
        final String[] node = {"sequencer", "--node=0", "--set=sequencer.members=" + members(1)};
        try (Spawned first = Spawned.start(directory, home, node)) {
            first.awaitErr("fencegate server create");
            assertEquals(0, InProcess.run("server", "create", "--dir=" + data).exitCode());
            awaitReady(first);
            assertEquals(1, InProcess.run("server", "create", "--dir=" + data).exitCode());
        }
        FileTree.delete(data.resolve("sequencer/node0"));

        try (Spawned waiting = Spawned.start(directory, home, node)) {
            waiting.awaitErr("Rebuild the sequencer");
            waiting.terminate();
            waiting.awaitExit();
        }
        try (Spawned all = Spawned.start(directory, home, "sequencer", "--nodes=1")) {
            assertRefused(all, "the sequencer has no log");
        }
    }

    @Test
    void aGatewayServesOnlyAfterACheckInEvenIfItIsItsFirst() throws Exception {
        final String[] sequencer = roleOf("sequencer", "--node=0");
        final Spawned first = awaitReady(servers.start(directory, sequencer));
        awaitReady(servers.start(directory, roleOf("driver")));
        assertEquals(0, InProcess.run(roleOf("init")).exitCode());
        stop(first);

        final Spawned gateway = servers.start(directory, roleOf("gateway"));
        // Each attempt logs this, and the first takes as long as a gateway that need not check in would wait.
        Await.slowlyUntil(
                () -> gateway.err().split(": waiting for the sequencer").length > 2, () -> "only one attempt");
        awaitReady(servers.start(directory, sequencer));

        assertFalse(awaitReady(gateway).err().contains("is not detected"), gateway.err());
    }

    @Test
    void upRefusesACopyUntilItIsDeclaredCompleteAndRefusesALostSequencer() throws Exception {
        final String[] up = {"up", "--dir=" + dataOf(0), "--set=gateway.warmup=0"};
        stop(awaitReady(servers.start(directory, up)));
        replaceByCopy(0);

        assertRefused(servers.start(directory, up), "this directory is a copy");
        stop(awaitReady(servers.start(directory, up[0], up[1], up[2], "--floor=0")));

        FileTree.delete(dataOf(0).resolve("sequencer"));
        assertRefused(servers.start(directory, up), "the sequencer has no log");
    }

    @Test
    void theOnlyHostRefusesACopyAndKeepsItsLeasesIfItWasOnlyMoved() throws Exception {
        final Spawned host = create(1).get(0);
        final String ticket = call(1, "acquire orders --ttl 1h").out().strip();
        stop(host);
        replaceByCopy(0);

        assertRefused(start(0, 1), "this directory is a copy");
        final String[] backup = {"backup", dataOf(0).toString(), directory + "/backups"};
        assertEquals(3, InProcess.run(backup).exitCode());

        Files.delete(originOf(0));
        assertEquals(0, InProcess.run(backup).exitCode());
        awaitReady(start(0, 1));
        assertEquals(0, call(1, "renew " + ticket).exitCode());
    }

    @Test
    void aReturningHolderStopsAHostThatWasRolledBackToADiskSnapshot() throws Exception {
        final String ticket = loseTicketInARollback();
        final Spawned rolledBack = awaitReady(start(0, 1));

        final InProcess renewal = call(1, "renew " + ticket);

        assertTrue(renewal.err().contains("LEASE_LOST"), renewal::toString);
        assertRefused(rolledBack, "a sealed ticket that this sequencer has not issued");
        assertRefused(start(0, 1), "a sealed ticket that this sequencer has not issued");

        // The proof is still in the log, and must not overrule the operator.
        Files.delete(dataOf(0).resolve("sequencer/node0/state.lost"));
        final Spawned accepted = awaitReady(start(0, 1));
        final InProcess lock = call(1, "lock orders --wait 10s", "--", "sleep", "2");
        assertEquals(0, lock.exitCode(), lock::toString);
        stop(accepted);
    }

    @Test
    void aHostThatIsKilledAtAProofDoesNotForgetIt() throws Exception {
        final String ticket = loseTicketInARollback();
        final Spawned killed = awaitReady(start(0, 1));
        final Path node = dataOf(0).resolve("sequencer/node0");
        final String mark = Files.readString(node.resolve("cluster/proofs.after"));

        call(1, "renew " + ticket);
        Await.until(() -> Files.exists(node.resolve("state.lost")));
        killed.kill();
        killed.awaitExit();
        // These are the files of a node that has logged the proof, and was killed before it applied it.
        Files.delete(node.resolve("state.lost"));
        Files.writeString(node.resolve("cluster/proofs.after"), mark);

        assertRefused(start(0, 1), "a sealed ticket that this sequencer has not issued");
        assertTrue(Files.exists(node.resolve("state.lost")));
    }

    @Test
    @Tag("full")
    void hostsThatAreAllCopiesWaitUntilAMajorityIsDeclaredComplete() throws Exception {
        final List<Spawned> hosts = create(3);
        final String ticket = call(3, "acquire orders --ttl 1h").out().strip();
        hosts.forEach(Spawned::terminate);
        final List<Spawned> copies = new ArrayList<>();
        for (final Spawned host : hosts) {
            host.awaitExit();
        }
        for (int host = 0; host < 3; host++) {
            replaceByCopy(host);
            copies.add(start(host, 3));
        }
        copies.forEach(copy -> copy.awaitErr("this directory is a copy"));
        assertEquals(3, call(3, "status").exitCode());

        Files.delete(originOf(0));
        Files.delete(originOf(1));

        for (final Spawned copy : copies) {
            awaitReady(copy);
        }
        assertEquals(0, call(3, "renew " + ticket).exitCode());
    }

    /** Leaves one stopped host that was put back to a disk snapshot, and returns a ticket from after it. */
    private String loseTicketInARollback() throws Exception {
        final Spawned host = create(1).get(0);
        host.signal("STOP");
        shell("cp -a host0 contents && cp -al host0 inodes");
        host.signal("CONT");
        final String ticket = call(1, "acquire orders --ttl 1h").out().strip();
        stop(host);
        shell("rm -r host0 && mv inodes host0 && cp -a contents/. host0");
        return ticket;
    }

    private String[] roleOf(final String... command) {
        final List<String> args = new ArrayList<>(List.of(command));
        args.addAll(List.of("--dir=" + dataOf(0), "--set=sequencer.members=" + members(1), "--set=gateway.warmup=0"));
        return args.toArray(String[]::new);
    }

    private List<Spawned> create(final int size) throws IOException {
        final InProcess created =
                InProcess.run("server", "create", "--node=0", "--members=" + members(size), "--dir=" + dataOf(0));
        assertEquals(0, created.exitCode(), created::toString);
        final List<Spawned> hosts = new ArrayList<>();
        for (int host = 0; host < size; host++) {
            hosts.add(start(host, size));
        }
        for (final Spawned host : hosts) {
            awaitReady(host);
        }
        return hosts;
    }

    private Spawned start(final int host, final int size) throws IOException {
        return servers.start(
                directory,
                "server",
                "--members=" + members(size),
                "--node=" + host,
                "--dir=" + dataOf(host),
                "--secret=" + secret,
                "--set=gateway.warmup=0",
                "--set=memory.directory=" + memory);
    }

    private InProcess call(final int size, final String command, final String... program) {
        final List<String> args = new ArrayList<>(List.of(command.split(" ")));
        args.addAll(
                List.of("--url=fencegate://" + members(size) + "?gateway=auto&timeout=60s", "--credentials=" + secret));
        args.addAll(List.of(program));
        return InProcess.run(args.toArray(String[]::new));
    }

    private void replaceByCopy(final int host) throws Exception {
        shell("cp -a host%1$d copy && rm -r host%1$d && mv copy host%1$d".formatted(host));
    }

    private void shell(final String script) throws Exception {
        final Process shell = new ProcessBuilder("sh", "-c", script)
                .directory(directory.toFile())
                .start();
        assertEquals(0, shell.waitFor(), script);
    }

    private static void stop(final Spawned server) throws Exception {
        server.terminate();
        assertEquals(0, server.awaitExit(), server.err());
    }

    private static void assertRefused(final Spawned server, final String reason) throws Exception {
        assertEquals(2, server.awaitExit(), server.err());
        assertTrue(server.err().contains(reason), server.err());
        assertNull(server.line());
    }

    private String members(final int size) {
        return list(IntStream.range(0, size).toArray());
    }

    private Path originOf(final int host) {
        return dataOf(host).resolve("sequencer/node" + host + "/writer.origin");
    }
}

package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.Message;
import io.fencegate.assembly.control.Request;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code server resize} and {@code server replace} on loopback. {@code chaos server} adds load and kills. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class HostChangesTest extends HostFixture {
    private static final int CONTROL_PORT_OFFSET = 2;

    @Test
    void aLeaseAndItsRecordsSurviveGrowingReplacingAndShrinking() throws Exception {
        final Spawned first = start(0, 0);
        first.awaitErr("run fencegate server create");
        expect(0, "REQUESTED", "server create --members " + list(0) + " --dir " + dataOf(0));
        awaitReady(first);
        final String ticket = call(0, "", "acquire orders --ttl 1h").out().strip();
        call(0, "one\n", "write orders --ticket " + ticket);

        final Spawned second = start(1, 0, 1, 2);
        second.awaitErr("because the cluster does not list it");
        expect(3, list(2) + " does not respond", "server resize " + list(0, 1, 2));
        final Spawned third = start(2, 0, 1, 2);
        third.awaitErr("because the cluster does not list it");
        expect(0, "RESIZED members=" + list(0, 1, 2), "server resize " + list(0, 1, 2));
        expect(0, "RESIZED", "server resize " + list(2, 1, 0));
        call(1, "two\n", "write orders --ticket " + ticket);

        third.kill();
        start(3, 0, 1, 3).awaitErr("because the cluster does not list it");
        expect(2, "is in the cluster already", "server replace " + list(2) + " " + list(1));
        expect(3, "every other host must be ready", "server replace " + list(1) + " " + list(3));
        expect(0, "REPLACED members=" + list(0, 1, 3), "server replace " + list(2) + " " + list(3));
        expect(0, "REPLACED", "server replace " + list(2) + " " + list(3));
        final Spawned returned = start(2, 0, 1, 2);
        assertEquals(2, returned.awaitExit());
        assertTrue(returned.err().contains("was removed from its cluster"), returned.err());

        // Every majority now has the new host. The first comes back with the list that it was created with.
        first.kill();
        call(3, "three\n", "write orders --ticket " + ticket);
        final Spawned restarted = start(0, 0);
        awaitReady(restarted);

        expect(0, "RESIZED members=" + list(3), "server resize " + list(3));
        assertEquals(List.of(0, 0), List.of(restarted.awaitExit(), second.awaitExit()));
        call(3, "", "renew " + ticket);
        assertEquals("one\ntwo\nthree\n", call(3, "", "read orders --all").out());
    }

    @Test
    @Tag("full")
    void aFirstHostThatHasForgottenTheResizeNeverServesAlone() throws Exception {
        Spawned first = createClusterOfOne();
        first.close();
        final Path snapshot = directory.resolve("snapshot");
        assertEquals(
                0,
                new ProcessBuilder("cp", "-a", dataOf(0).toString(), snapshot.toString())
                        .start()
                        .waitFor());
        first = start(0, 0);
        awaitReady(first);
        start(1, 0, 1, 2).awaitErr("because the cluster does not list it");
        start(2, 0, 1, 2).awaitErr("because the cluster does not list it");
        try (DatagramSocket taken =
                new DatagramSocket(port + 2 * PORTS_APART + 2, InetAddress.getByName("127.0.0.1"))) {
            expect(2, "endpoint=127.0.0.1:" + taken.getLocalPort(), "server resize " + list(0, 1, 2));
        }
        final String ticket = call(0, "", "acquire orders --ttl 1h").out().strip();
        expect(0, "RESIZED", "server resize " + list(0, 1, 2));
        call(1, "one\n", "write orders --ticket " + ticket);

        for (final boolean isRolledBack : new boolean[] {true, false}) {
            first.kill();
            first.awaitExit();
            FileTree.delete(dataOf(0));
            if (isRolledBack) {
                Files.move(snapshot, dataOf(0));
            } else {
                expect(0, "REQUESTED", "server create --members " + list(0) + " --dir " + dataOf(0));
            }
            // The others have not missed it yet.
            first = start(0, 0);
            awaitReady(first);

            assertFalse(first.err().contains("members=1 "), first.err());
            assertEquals("one\n", call(0, "", "read orders --all").out());
        }
    }

    @Test
    @Tag("full")
    void aFirstHostThatIsCreatedAgainGivesWayToTheOthers() throws Exception {
        final List<Spawned> hosts = List.of(createClusterOfOne(), start(1, 0, 1, 2), start(2, 0, 1, 2));
        hosts.subList(1, 3).forEach(host -> host.awaitErr("because the cluster does not list it"));
        expect(0, "RESIZED", "server resize " + list(0, 1, 2));
        final String ticket = call(1, "", "acquire orders --ttl 1h").out().strip();
        call(1, "one\n", "write orders --ticket " + ticket);
        for (final Spawned host : hosts) {
            host.kill();
            host.awaitExit();
        }
        FileTree.delete(dataOf(0));
        final Spawned created = createClusterOfOne();

        final List<Spawned> others = List.of(start(1, 0, 1, 2), start(2, 0, 1, 2));

        assertEquals(2, created.awaitExit(), created.err());
        assertTrue(created.err().contains("another cluster with this secret file lists this host"), created.err());
        for (final Spawned host : others) {
            awaitReady(host);
        }
        call(1, "", "renew " + ticket);
        assertEquals("one\n", call(1, "", "read orders --all").out());
    }

    @Test
    @Tag("full")
    void aHostThatIsShownAReplacementWhileItStartsServes() throws Exception {
        final List<Spawned> hosts = createClusterOfThree();
        final String ticket = call(0, "", "acquire orders --ttl 1h").out().strip();
        final HostList replaced = interruptReplacement(hosts);

        // The second host waits for this port's response, and is shown the new list meanwhile.
        try (ServerSocket silent = new ServerSocket()) {
            silent.bind(new InetSocketAddress("127.0.0.1", port + 2 * PORTS_APART + CONTROL_PORT_OFFSET));
            final Spawned second = start(1, 0, 1, 2);
            showAtStart(controlClient(), 1, replaced);
            second.awaitErr("gateway member started");
        }

        call(1, "one\n", "write orders --ticket " + ticket);
        assertEquals("one\n", call(0, "", "read orders --all").out());
    }

    @Test
    @Tag("full")
    void aHostThatGetsItsLogAsItIsToldToWaitServes() throws Exception {
        final List<Spawned> hosts = createClusterOfThree();
        final String ticket = call(0, "", "acquire orders --ttl 1h").out().strip();
        interruptReplacement(hosts);
        final Path logs = Files.move(dataOf(1), directory.resolve("logs"));
        final Spawned second = start(1, 0, 1, 2);
        second.awaitErr("waiting until every other host runs");

        // This stands in for servers that copy the logs between the decision to wait and their stop.
        for (final String server : List.of("gateway", "sequencer")) {
            Files.move(logs.resolve(server), dataOf(1).resolve(server));
        }

        second.awaitErr("gateway member started");
        call(1, "one\n", "write orders --ticket " + ticket);
        assertEquals("one\n", call(0, "", "read orders --all").out());
    }

    @Test
    @Tag("full")
    void aHostThatIsShownAResizeWhileItStartsKeepsWaitingForSilentHosts() throws Exception {
        final Spawned first = createClusterOfOne();
        final ControlClient client = controlClient();
        final HostList resized = client.stateOf(list(0)).list().resized(1, List.of(list(0), list(1), list(2)));
        first.close();

        final Spawned restarted = start(0, 0);
        showAtStart(client, 0, resized);
        restarted.awaitErr("waiting until every other host runs");

        // It compares with the others, which do not respond, after 2 s and then every second.
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (System.nanoTime() < endNs) {
            assertEquals(0, client.stateOf(list(0)).gatewayCluster(), restarted.err());
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    @Test
    @Tag("full")
    void theOldHostIsRestoredIfTheOnlyNewOneIsWipedDuringThePause() throws Exception {
        final Spawned wiped = start(1, 1);
        final Spawned old = createClusterOfOne();
        call(
                0,
                "one\n",
                "write orders --ticket " + call(0, "", "acquire orders").out().strip());
        wiped.awaitErr("run fencegate server create");
        final ControlClient client = controlClient();
        final Message plan = Message.EMPTY.with(client.stateOf(list(0)).list().resized(1, List.of(list(1))));
        client.call(list(0), Request.PREPARE, plan.with("slot", -1));
        client.call(list(1), Request.PREPARE, plan.with("slot", 0).with("isNew", true));
        wiped.kill();
        wiped.awaitExit();
        FileTree.delete(dataOf(1));
        client.call(list(0), Request.RETIRE_SEQUENCER, plan);
        final Spawned empty = start(1, 1);
        empty.awaitErr("run fencegate server create");

        expect(1, "run on " + list(0), "server resize " + list(1) + " --members " + list(0));
        final InProcess backup = InProcess.run("backup", dataOf(0).toString(), directory + "/backups");
        assertEquals(3, backup.exitCode(), backup::toString);
        assertTrue(backup.err().contains("in the pause of a resize"), backup::toString);

        empty.close();
        old.close();
        expect(0, "RESTORED", "server restore " + dataOf(0) + " --members " + list(0) + " --dir " + dataOf(0));
        awaitReady(start(0, 0));
        assertEquals("one\n", call(0, "", "read orders --all").out());
    }

    private Spawned createClusterOfOne() throws IOException {
        expect(0, "REQUESTED", "server create --members " + list(0) + " --dir " + dataOf(0));
        final Spawned host = start(0, 0);
        awaitReady(host);
        return host;
    }

    private List<Spawned> createClusterOfThree() throws IOException {
        expect(0, "REQUESTED", "server create --members " + list(0, 1, 2) + " --node 0 --dir " + dataOf(0));
        final List<Spawned> hosts = List.of(start(0, 0, 1, 2), start(1, 0, 1, 2), start(2, 0, 1, 2));
        for (final Spawned host : hosts) {
            awaitReady(host);
        }
        return hosts;
    }

    /** Kills all hosts but the first, and gives that one the list in which the third is replaced. Returns the list. */
    private HostList interruptReplacement(final List<Spawned> hosts) throws IOException, InterruptedException {
        for (final Spawned host : hosts.subList(1, 3)) {
            host.kill();
            host.awaitExit();
        }
        final ControlClient client = controlClient();
        final HostList replaced = client.stateOf(list(0)).list().replacing(2, list(3), 1);
        client.call(list(0), Request.FOLLOW, Message.EMPTY.with(replaced));
        return replaced;
    }

    private ControlClient controlClient() {
        return ControlClient.ofCommand(new SealKeyFile(Path.of(secret)), "");
    }

    private void showAtStart(final ControlClient client, final int host, final HostList shown) {
        Await.slowlyUntil(() -> !client.statesOf(List.of(list(host))).isEmpty(), () -> "no control port");
        client.call(list(host), Request.FOLLOW, Message.EMPTY.with(shown));
    }

    private Spawned start(final int host, final int... members) throws IOException {
        final int node = IntStream.of(members).boxed().toList().indexOf(host);
        return servers.start(
                directory,
                ("server --members " + list(members) + " --node " + node + " --dir " + dataOf(host) + " --secret "
                                + secret + " --set memory.directory=" + memory)
                        .split(" "));
    }

    private void expect(final int exitCode, final String text, final String command) {
        final InProcess result = InProcess.run((command + " --secret " + secret).split(" "));
        assertEquals(exitCode, result.exitCode(), result::toString);
        assertTrue((result.out() + result.err()).contains(text), result::toString);
    }

    /** Runs a client that knows only one host. */
    private InProcess call(final int host, final String input, final String command) {
        final String url = "fencegate://" + list(host) + "?gateway=auto&timeout=60s";
        final InProcess result =
                InProcess.run(Map.of(), input, (command + " --url " + url + " --credentials " + secret).split(" "));
        assertEquals(0, result.exitCode(), result::toString);
        return result;
    }
}

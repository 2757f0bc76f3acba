package io.fencegate.verification.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.Fencegate;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.config.Settings;
import io.fencegate.app.launch.DataDirectory;
import io.fencegate.app.launch.GatewayDirectory;
import io.fencegate.app.launch.SealKeyFile;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.sequencer.FreePorts;
import io.fencegate.sequencer.MemberEndpoints;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.verification.harness.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Servers go from an earlier release to this one, one at a time, under the load of that release's client. */
@Tag("full")
@Timeout(890)
class RollingUpgradeTest {
    private static final int NODES = 3;
    private static final int GATEWAY_PORTS = 6;
    private static final long TIMEOUT_MS = 120_000;

    @TempDir
    private Path release;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path dataAndLogs;

    private LocalDeployment stage;
    private String members;
    private String gatewayMembers;
    private ChildProcess load;

    @BeforeEach
    void prepare() {
        stage = LocalDeployment.open(dataAndLogs, "unused");
        SealKeyFile.create(DataDirectory.sealKey(stage.directory()));
    }

    @AfterEach
    void stop() {
        stage.close();
    }

    @Test
    void fromTheFirstReleaseNoLeaseOrWriteIsLostAndADowngradedNodeStops() throws Exception {
        Programs.run("released/build", release.toString(), "a5046f1b");
        members = addresses(MemberEndpoints.PORTS);
        final ChildProcess[] nodes =
                IntStream.range(0, NODES).mapToObj(node -> node(true, node)).toArray(ChildProcess[]::new);
        final String endpoints = stage.awaitServer(nodes[0]).endpoint(Settings.CLIENT_SEQUENCER_ENDPOINTS);
        final ServerProcess driver = stage.awaitServer(role(true, "driver"));
        final ServerProcess gateway = stage.awaitServer(role(true, "gateway", "--floor=0"));
        final String aeron = driver.endpoint(Settings.CLIENT_AERON_DIRECTORY);
        load = launch("load", true, List.of(ReleasedLoad.class.getName(), aeron, endpoints, "aeron:ipc", "false"));
        progress("go");
        final String ticket = Programs.fencegate("", "acquire", "by-new-client", "--ttl=1h", "--sequencer=" + endpoints)
                .strip();
        Programs.fencegate(
                "x", "write", "by-new-client", "--ticket=" + ticket, "--gateway=aeron:ipc", "--aeron-dir=" + aeron);

        for (int node = 0; node < NODES; node++) {
            assertEquals(0, nodesAtNewestLevel(), "an old member remains");
            nodes[node].close();
            progress("go");
            nodes[node] = stage.awaitServer(node(false, node)).process();
            progress("go");
        }
        while (nodesAtNewestLevel() < NODES) {
            progress("go");
        }
        gateway.process().close();
        stage.awaitServer(role(false, "gateway"));

        stopLoadAndReadItsWrites("aeron:ipc", aeron);
        Programs.fencegate("", "renew", ticket, "--sequencer=" + endpoints);
        Programs.fencegate("", "audit", "--verify", stage.directory().toString());

        nodes[0].close();
        final ChildProcess downgraded = node(true, 0);
        final String end = assertThrows(
                        CommandException.class,
                        () -> stage.awaitServer(downgraded).process().await(TIMEOUT_MS))
                .getMessage();
        assertFalse(downgraded.isAlive(), end);
        assertTrue(end.contains("onSessionMessage"), end);
    }

    @Test
    void fromBa6cda11BothClustersKeepEveryLeaseAndWrite() throws Exception {
        Programs.run("released/build", release.toString(), "ba6cda11");
        members = addresses(MemberEndpoints.PORTS);
        final ChildProcess[] nodes =
                IntStream.range(0, NODES).mapToObj(node -> node(true, node)).toArray(ChildProcess[]::new);
        final String endpoints = awaitAll(nodes).endpoint(Settings.CLIENT_SEQUENCER_ENDPOINTS);
        gatewayMembers = addresses(GATEWAY_PORTS);
        final ChildProcess[] gateways =
                IntStream.range(0, NODES).mapToObj(node -> member(true, node)).toArray(ChildProcess[]::new);
        final String channel = awaitAll(gateways).endpoint(Settings.CLIENT_GATEWAY_CHANNEL);
        final String aeron = stage.awaitServer(role(true, "driver")).endpoint(Settings.CLIENT_AERON_DIRECTORY);
        load = launch("load", true, List.of(ReleasedLoad.class.getName(), aeron, endpoints, channel, "true"));
        progress("go");
        final String ticket = Programs.fencegate("", "acquire", "by-new-client", "--ttl=1h", "--sequencer=" + endpoints)
                .strip();
        final String[] write = {"write", "by-new-client", "--ticket=" + ticket, "--gateway=" + channel, memory()};
        Programs.fencegate("old", write);

        upgradeLeaderLast("sequencer", nodes, node -> node(false, node));
        upgradeLeaderLast("gateway", gateways, node -> member(false, node));

        stopLoadAndReadItsWrites(channel, aeron);
        Programs.fencegate("", "renew", ticket, "--sequencer=" + endpoints);
        final String receipt = Programs.fencegate("new", write).strip();
        assertTrue(receipt.contains(" sequence=2 "), receipt);
        assertJournalsAgreeUpTo(Long.parseLong(receipt.replaceFirst(".* position=", "")));
    }

    private void upgradeLeaderLast(
            final String role, final ChildProcess[] processes, final IntFunction<ChildProcess> upgraded) {
        final List<Integer> old = new ArrayList<>(List.of(0, 1, 2));
        while (!old.isEmpty()) {
            final List<String> stats = stat(role);
            final Integer next = old.stream()
                    .min(Comparator.comparing(node -> stats.get(node).contains("\"nodeRole\":\"LEADER\"")))
                    .orElseThrow();
            processes[next].close();
            progress("go");
            processes[next] = ready(upgraded.apply(next)).process();
            progress("go");
            old.remove(next);
        }
    }

    private void stopLoadAndReadItsWrites(final String channel, final String aeron) {
        final String written = LongStream.rangeClosed(1, progress("stop"))
                .mapToObj(number -> number + "\n")
                .collect(Collectors.joining());
        assertEquals(
                written,
                Programs.fencegate("", "read", "orders", "--all", "--gateway=" + channel, "--aeron-dir=" + aeron));
    }

    private void assertJournalsAgreeUpTo(final long position) {
        Await.until(
                "every member has position " + position,
                () -> stat("gateway").stream()
                        .map(line -> line.replaceFirst(".*\"journalPosition\":(\\d+).*", "$1"))
                        .allMatch(reached -> Long.parseLong(reached) >= position));
        final Set<String> digests = new HashSet<>();
        for (int node = 0; node < NODES; node++) {
            final Path member = GatewayDirectory.member(stage.directory(), node);
            assertTrue(Files.notExists(member.resolve("journal.damaged")), member + " set its journal aside");
            assertTrue(Files.notExists(member.resolve("raft-aside")), member + " set its log aside");
            Programs.fencegate("", "audit", "--verify", member.toString());
            digests.add(Programs.fencegate("", "journal", "digest", member.toString(), "--from=1", "--to=" + position)
                    .replaceFirst("(?s).*sha256=(\\w+).*", "$1"));
        }
        assertEquals(1, digests.size(), digests::toString);
    }

    /** One line for each member, in their order. */
    private List<String> stat(final String role) {
        final List<String> lines = Programs.fencegate(
                        "", "stat", role, "--json", "--dir=" + stage.directory(), memory())
                .lines()
                .toList();
        assertEquals(NODES, lines.size(), lines::toString);
        return lines;
    }

    private ServerProcess ready(final ChildProcess process) {
        return new ServerProcess(process, process.await(TIMEOUT_MS));
    }

    private ServerProcess awaitAll(final ChildProcess[] processes) {
        return Stream.of(processes).map(this::ready).toList().get(0);
    }

    private static String addresses(final int portsEach) {
        final int port = FreePorts.inARow("localhost", NODES * portsEach);
        return IntStream.range(0, NODES)
                .mapToObj(node -> "localhost:" + (port + node * portsEach))
                .collect(Collectors.joining(","));
    }

    private long progress(final String word) {
        load.send(word);
        return Long.parseLong(load.await(TIMEOUT_MS));
    }

    private long nodesAtNewestLevel() {
        return Programs.fencegate("", "stat", "--json", "--dir=" + stage.directory(), memory())
                .lines()
                .filter(line -> line.contains("\"featureLevel\":" + FeatureLevel.SUPPORTED))
                .count();
    }

    private String memory() {
        return "--set=memory.directory=" + stage.directory().resolve("memory");
    }

    private ChildProcess node(final boolean isReleased, final int node) {
        return role(isReleased, "sequencer", "--node=" + node, "--set=sequencer.members=" + members);
    }

    /** The table and the log are small, so that reclaims and snapshots happen on both releases. */
    private ChildProcess member(final boolean isReleased, final int node) {
        return role(
                isReleased,
                "gateway",
                "--node=" + node,
                "--floor=0",
                "--set=journal.durability=replicated",
                "--set=gateway.members=" + gatewayMembers,
                "--set=gateway.snapshot.length=64k",
                "--set=journal.segment.length=1m",
                "--set=fences.capacity=16");
    }

    private ChildProcess role(final boolean isReleased, final String... args) {
        final List<String> main = new ArrayList<>(List.of(Fencegate.class.getName()));
        main.addAll(List.of(args));
        main.addAll(List.of(
                "--attached",
                "--dir=" + stage.directory(),
                memory(),
                "--set=seal.key.file=" + DataDirectory.sealKey(stage.directory())));
        return launch(Stream.of(args).limit(2).collect(Collectors.joining()), isReleased, main);
    }

    /** The JVM takes the last class path that it is given. */
    private ChildProcess launch(final String name, final boolean isReleased, final List<String> main) {
        final List<String> command = new ArrayList<>(main);
        if (isReleased) {
            command.addAll(0, List.of("-cp", release + "/gateway/app/target/lib/*:target/test-classes"));
        }
        return stage.launchWorker(name, ChildProcess.flags(), command);
    }
}

package io.fencegate.verification.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.Fencegate;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.connection.FencegateConnection;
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
    private static final int LONG_RECORDS = 100;

    @TempDir
    private Path buildDirectory;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path dataAndLogs;

    private Path release;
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
        release = Programs.build("a5046f1b", buildDirectory);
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
        final Clusters old = startClusters("ba6cda11");
        final ChildProcess[] gateways = old.gateways();
        final String endpoints = old.endpoints();
        final String channel = old.channel();
        final String aeron = old.aeron();
        final String[] connection = {"--gateway=" + channel, "--aeron-dir=" + aeron};
        final String early = "--ticket="
                + Programs.fencegate("", "acquire", "early", "--ttl=1h", "--sequencer=" + endpoints)
                        .strip();
        final String filled =
                call(connection, ("x".repeat(32_000) + "\n").repeat(LONG_RECORDS), "write", "early", early);
        final String ticket = Programs.fencegate("", "acquire", "by-new-client", "--ttl=1h", "--sequencer=" + endpoints)
                .strip();
        final String[] write = {"write", "by-new-client", "--ticket=" + ticket, "--gateway=" + channel, memory()};
        Programs.fencegate("old", write);
        startLoadThatReclaimsFences(old);

        upgradeLeaderLast("sequencer", old.nodes(), node -> node(false, node));
        final int first = (leader() + 1) % NODES;
        assertJournalsAgreeUpTo(1, positionOf(filled));
        retainOnRelease(first, positionOf(filled));
        leadAmongOldMembers(gateways, first);
        final String refusal = Programs.fencegate(1, "", "list", connection[0], connection[1]);
        assertTrue(refusal.contains("UNSUPPORTED"), refusal);
        final String unnumbered = call(connection, "mixed", "write", "early", early);
        assertFalse(unnumbered.contains("offset="), unnumbered);
        upgradeOtherMembers(gateways, first);

        stopLoadAndReadItsWrites(channel, aeron);
        Programs.fencegate("", "renew", ticket, "--sequencer=" + endpoints);
        final String receipt = Programs.fencegate("new", write).strip();
        assertTrue(receipt.contains(" sequence=2 "), receipt);
        assertJournalsAgreeUpTo(positionOf(filled), assertOffsetsSurviveALeaderChange(gateways, connection, early));
    }

    @Test
    void fromE52a50a0BothReleasesLeadOneLogThroughout() throws Exception {
        final Clusters old = startClusters("e52a50a0");
        final String sequencer = "--sequencer=" + old.endpoints();
        final String ticket = Programs.fencegate("", "acquire", "by-new-client", "--ttl=1h", sequencer)
                .strip();
        final String[] connection = {"--gateway=" + old.channel(), "--aeron-dir=" + old.aeron()};
        call(connection, "old", "write", "by-new-client", "--ticket=" + ticket, "--if-next=0");
        startLoadThatReclaimsFences(old);
        final List<String> ledger = new ArrayList<>();
        leadOnBothReleases(ledger);

        upgradeLeaderLast("sequencer", old.nodes(), node -> node(false, node));
        while (nodesAtNewestLevel() < NODES) {
            progress("go");
        }
        final int first = (leader() + 1) % NODES;
        leadAmongOldMembers(old.gateways(), first);
        leadOnBothReleases(ledger);
        upgradeOtherMembers(old.gateways(), first);
        leadOnBothReleases(ledger);
        assertEquals(String.join(",", ledger), leadOnRelease());

        stopLoadAndReadItsWrites(old.channel(), old.aeron());
        Programs.fencegate("", "renew", ticket, sequencer);
        final String receipt = call(connection, "new", "write", "by-new-client", "--ticket=" + ticket, "--if-next=1");
        assertJournalsAgreeUpTo(1, positionOf(receipt));
    }

    /** Three sequencer nodes, three gateway members, and a media driver for clients. */
    private record Clusters(
            ChildProcess[] nodes, ChildProcess[] gateways, String endpoints, String channel, String aeron) {}

    private Clusters startClusters(final String commit) throws Exception {
        release = Programs.build(commit, buildDirectory);
        members = addresses(MemberEndpoints.PORTS);
        final ChildProcess[] nodes =
                IntStream.range(0, NODES).mapToObj(node -> node(true, node)).toArray(ChildProcess[]::new);
        final String endpoints = awaitAll(nodes).endpoint(Settings.CLIENT_SEQUENCER_ENDPOINTS);
        gatewayMembers = addresses(GATEWAY_PORTS);
        final ChildProcess[] gateways =
                IntStream.range(0, NODES).mapToObj(node -> member(true, node)).toArray(ChildProcess[]::new);
        final String channel = awaitAll(gateways).endpoint(Settings.CLIENT_GATEWAY_CHANNEL);
        final String aeron = stage.awaitServer(role(true, "driver")).endpoint(Settings.CLIENT_AERON_DIRECTORY);
        return new Clusters(nodes, gateways, endpoints, channel, aeron);
    }

    /** A ticket must have written before this, because a name without a fence needs a token above the reclaimed ones. */
    private void startLoadThatReclaimsFences(final Clusters old) {
        load = launch(
                "load",
                true,
                List.of(ReleasedLoad.class.getName(), old.aeron(), old.endpoints(), old.channel(), "true"));
        progress("go");
    }

    /** Each release's client starts from the other's snapshots and trims, and adds its own. */
    private void leadOnBothReleases(final List<String> ledger) throws InterruptedException {
        ledger.addAll(List.of("a", "b"));
        assertEquals(String.join(",", ledger), leadOnRelease("a", "snapshot", "b"));
        ledger.addAll(List.of("c", "d", "e"));
        try (FencegateConnection gate = FencegateConnection.connect(url())) {
            assertEquals(ledger, ReleasedLedger.lead(gate, "ledger", List.of("c", "snapshot", "d", "snapshot", "e")));
        }
    }

    private String leadOnRelease(final String... steps) {
        final List<String> main = new ArrayList<>(List.of(ReleasedLedger.class.getName(), url(), "ledger"));
        main.addAll(List.of(steps));
        return launch("ledger", true, main).await(TIMEOUT_MS);
    }

    private String url() {
        return "fencegate://" + members + "?timeout=90s&gateway=" + gatewayMembers;
    }

    private void upgradeOtherMembers(final ChildProcess[] gateways, final int upgraded) {
        for (int i = 1; i < NODES; i++) {
            final int node = (upgraded + i) % NODES;
            gateways[node].close();
            progress("go");
            gateways[node] = ready(member(false, node)).process();
            progress("go");
        }
    }

    /** Only this member loses the early records, so it counts other offsets than its peers. */
    private void retainOnRelease(final int node, final long position) throws Exception {
        final String member = GatewayDirectory.member(stage.directory(), node).toString();
        Programs.runRelease(release, "journal", "checkpoint", member);
        Programs.runRelease(release, "journal", "retain", member, "--before=" + position);
    }

    /** Upgrades a follower, and leaves it as the only candidate: the other follower's log is shorter. */
    private void leadAmongOldMembers(final ChildProcess[] gateways, final int upgraded) {
        final int behind = (upgraded + 1) % NODES;
        final int oldLeader = (upgraded + 2) % NODES;
        gateways[upgraded].close();
        progress("go");
        gateways[upgraded] = ready(member(false, upgraded)).process();
        gateways[behind].close();
        progress("go");
        gateways[oldLeader].close();
        gateways[behind] = ready(member(true, behind)).process();
        progress("go");
        gateways[oldLeader] = ready(member(true, oldLeader)).process();
        progress("go");
        assertEquals(upgraded, leader());
    }

    /** Returns the position of its last write. */
    private long assertOffsetsSurviveALeaderChange(
            final ChildProcess[] gateways, final String[] connection, final String ticket) {
        final String listed = call(connection, "", "list", "early", "--json");
        final long first = number(listed, "\"firstOffset\":");
        final long next = number(listed, "\"nextOffset\":");
        assertTrue(first > 0, "the leader has lost the early records: " + listed);
        assertTrue(next > first, listed);
        final String batch = call(connection, "a\nb\n", "write", "early", ticket, "--atomic", "--if-next=" + next);
        assertEquals(next + 1, number(batch, " offset="), batch);
        final String orders = call(connection, "", "read", "orders", "--from-offset=0", "--json");
        assertEquals(
                call(connection, "", "read", "orders", "--all").lines().count() - 1, number(orders, "\"offset\":"));

        final int leader = leader();
        gateways[leader].close();
        gateways[leader] = ready(member(false, leader)).process();

        assertNotEquals(leader, leader());
        assertEquals(orders, call(connection, "", "read", "orders", "--from-offset=0", "--json"));
        assertEquals("mixed\na\nb\n", call(connection, "", "read", "early", "--from-offset=" + (next - 1)));
        final String receipt = call(connection, "c", "write", "early", ticket, "--if-next=" + (next + 2));
        assertEquals(next + 2, number(receipt, " offset="), receipt);
        return positionOf(receipt);
    }

    private static String call(final String[] connection, final String input, final String... args) {
        return Programs.fencegate(
                input, Stream.concat(Stream.of(args), Stream.of(connection)).toArray(String[]::new));
    }

    private static long positionOf(final String receipts) {
        return number(receipts, " position=");
    }

    /** Returns the number after the label's last occurrence. */
    private static long number(final String output, final String label) {
        return Long.parseLong(output.replaceFirst("(?s).*" + label + "(\\d+).*", "$1"));
    }

    private int leader() {
        final List<String> stats = stat("gateway");
        return IntStream.range(0, NODES)
                .filter(node -> stats.get(node).contains("\"nodeRole\":\"LEADER\""))
                .findFirst()
                .orElseThrow();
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

    private void assertJournalsAgreeUpTo(final long from, final long position) {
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
            digests.add(
                    Programs.fencegate("", "journal", "digest", member.toString(), "--from=" + from, "--to=" + position)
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

    private ChildProcess launch(final String name, final boolean isReleased, final List<String> main) {
        final List<String> command = new ArrayList<>(main);
        if (isReleased) {
            command.addAll(0, Programs.classPathOf(release));
        }
        return stage.launchWorker(name, ChildProcess.flags(), command);
    }
}

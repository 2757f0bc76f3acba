package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.Partition;
import io.fencegate.replica.MemberConfig;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Servers that are given another number of members or partitions refuse it, change nothing, and serve again with the old
 * number. Each has a directory of its own, like a pod.
 */
@Tag("system")
@Timeout(600)
class ResizeTest {
    private static final int MEMBERS_MAX = 5;

    /** A name that fits both counts gives a server no other reason to refuse. */
    private static final String NAME = IntStream.range(0, 100)
            .mapToObj(i -> "orders" + i)
            .filter(name -> Partition.indexOf(name, 2) == 0)
            .findFirst()
            .orElseThrow();

    @RegisterExtension
    private final SpawnedServers servers = new SpawnedServers();

    @TempDir
    private Path root;

    private int sequencerPort;
    private List<MemberAddress> addresses;
    private Path config;

    @BeforeEach
    void configure() throws IOException {
        sequencerPort = PortFinder.inARow("localhost", MEMBERS_MAX * MemberAddress.PORTS);
        addresses = MemberAddresses.free(MEMBERS_MAX);
        config = Files.write(
                root.resolve("fencegate.properties"),
                List.of(
                        "client.sequencer.endpoints=0=localhost:" + sequencerPort,
                        "client.timeout=1m",
                        "gateway.warmup=0",
                        "journal.segment.length=1m",
                        "memory.directory=" + Files.createDirectory(root.resolve("memory"))));
    }

    @ParameterizedTest
    @CsvSource({"3, 5, 1", "1, 3, 5"})
    @Tag("full")
    void aSequencerKeepsItsSize(final int size, final int larger, final int other) throws Exception {
        final List<Spawned> nodes = ready(startNodes(0, size, size));
        final String client = " --set client.sequencer.endpoints="
                + IntStream.range(0, size).mapToObj(i -> i + "=" + node(i)).collect(Collectors.joining(","));
        run(0, "client", "acquire kept --ttl 1h" + client);

        final List<Spawned> added = startNodes(size, larger, larger);
        added.forEach(node -> node.awaitErr("is waiting to hear from all members"));
        stop(nodes);
        for (final int asked : List.of(larger, other)) {
            assertRefused("s0", "sequencer --node 0" + nodes(asked), "A cluster keeps its size");
        }

        ready(startNodes(0, size, size));
        assertTrue(run(0, "client", "leases" + client).contains("kept"));
        assertNeverReady(added);
    }

    @Test
    void anEmptyNodeThatStartedWithTheWrongSizeJoinsWithTheRightOne() throws Exception {
        final List<Spawned> wrong = startNodes(0, 1, MEMBERS_MAX);
        wrong.get(0).awaitErr("is waiting to hear from all members");
        stop(wrong);

        assertRefused("s0", "sequencer --node 0" + nodes(1), "A cluster keeps its size");
        ready(startNodes(0, 3, 3));
    }

    @ParameterizedTest
    @CsvSource({"0/1, 0/2, 1/2", "0/2, 0/1, 0/1"})
    @Tag("full")
    void membersKeepTheirNumberAndPartition(final String own, final String other, final String added) throws Exception {
        ready(startNodes(0, 1, 1));
        final List<Spawned> members = ready(startMembers(0, 3, members(3) + partition(own)));
        final String client = " --gateway " + MemberConfig.clientChannel(addresses.subList(0, 3));
        write(client);
        awaitCheckIn("g0/gateway/node0");
        final String journals = run(0, "client", "sequencer journals");

        final List<Spawned> empty = startMembers(3, MEMBERS_MAX, members(MEMBERS_MAX) + partition(own));
        empty.forEach(member -> member.awaitErr("is waiting to hear from all members"));
        assertTrue(
                run(1, "new", "init --node 0" + members(3) + partition(added)).contains("OVERLAP"));
        stop(members);
        for (final String command : List.of("init", "gateway")) {
            assertRefused("g0", command + " --node 0" + members(MEMBERS_MAX) + partition(own), "keeps its size");
            assertRefused("g0", command + partition(own), "holds a replicated gateway");
            assertRefused("g0", command + " --node 0" + members(3) + partition(other), "set gateway.partition=" + own);
        }

        assertEquals(journals, run(0, "client", "sequencer journals"));
        ready(startMembers(0, 3, members(3) + partition(own)));
        assertTrue(run(0, "client", "read " + NAME + client).contains("kept"));
        assertNeverReady(empty);
    }

    @ParameterizedTest
    @CsvSource({"0/1, 0/2, 1/2", "0/2, 0/1, 0/1"})
    @Tag("full")
    void aSingleGatewayStaysSingleAndKeepsItsPartition(final String own, final String other, final String added)
            throws Exception {
        ready(startNodes(0, 1, 1));
        // No member has these ports, because the driver still holds them for a moment after the gateway has stopped.
        final MemberAddress single = addresses.get(MEMBERS_MAX - 1);
        final String requests = single.endpoint(single.ingressPort());
        final String answers = single.endpoint(single.ingressPort() + 1);
        final String serve = "gateway --set gateway.udp.requests=" + requests + " --set gateway.udp.answers=" + answers
                + partition(own);
        final String client = " --gateway aeron:udp?endpoint=" + requests + "|control=" + answers;
        run(0, "g0", "init" + partition(own));
        ready(List.of(start("g0", "driver")));
        final List<Spawned> gateway = ready(List.of(start("g0", serve)));
        write(client);

        final List<Spawned> empty = startMembers(1, 3, members(3) + partition(own));
        empty.forEach(member -> member.awaitErr("is waiting to hear from all members"));
        assertTrue(run(1, "new", "init" + partition(added)).contains("OVERLAP"));
        stop(gateway);
        for (final String command : List.of("init", "gateway")) {
            assertRefused("g0", command + " --node 0" + members(3) + partition(own), "holds a single gateway");
        }
        assertRefused("g0", "init" + partition(other), "set gateway.partition=" + own);

        run(0, "g0", "init" + partition(own));
        ready(List.of(start("g0", serve)));
        assertTrue(run(0, "client", "read " + NAME + client).contains("kept"));
        assertNeverReady(empty);
    }

    private void write(final String client) {
        final String ticket =
                run(0, "client", "acquire " + NAME + " --ttl 1h" + client).strip();
        run(0, "client", "write " + NAME + " --ticket " + ticket + client);
    }

    private void awaitCheckIn(final String member) {
        final Path file = root.resolve(member).resolve("check-in");
        Await.slowlyUntil(() -> Files.readString(file).matches("(?s).*journalId=[^0].*"), () -> "a check-in");
    }

    private void assertRefused(final String directory, final String command, final String reason) throws Exception {
        final Map<Path, Integer> before = contents(directory);
        final Spawned refused = start(directory, command);
        assertEquals(2, refused.awaitExit(), command + ": " + refused.err());
        assertTrue(refused.err().contains(reason), command + ": " + refused.err());
        assertEquals(before, contents(directory), command);
    }

    private static void assertNeverReady(final List<Spawned> waiting) throws Exception {
        for (final Spawned server : waiting) {
            assertFalse(server.err().contains("changed its role"), server.err());
            server.signal("TERM");
            assertNull(server.line(), server.err());
        }
    }

    /** Returns a hash of each file but the locks, which hold a process ID. */
    private Map<Path, Integer> contents(final String directory) throws IOException {
        final Map<Path, Integer> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root.resolve(directory))) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.toString().endsWith(".lock")) {
                    contents.put(file, Arrays.hashCode(Files.readAllBytes(file)));
                }
            }
        }
        return contents;
    }

    private List<Spawned> startNodes(final int from, final int to, final int size) throws IOException {
        final List<Spawned> nodes = new ArrayList<>();
        for (int node = from; node < to; node++) {
            nodes.add(start("s" + node, "sequencer --node " + node + nodes(size)));
        }
        return nodes;
    }

    private List<Spawned> startMembers(final int from, final int to, final String settings) throws IOException {
        final List<Spawned> members = new ArrayList<>();
        for (int node = from; node < to; node++) {
            run(0, "g" + node, "init --node " + node + settings);
            members.add(start("g" + node, "gateway --node " + node + settings));
        }
        return members;
    }

    private static List<Spawned> ready(final List<Spawned> started) throws IOException {
        for (final Spawned server : started) {
            assertTrue(String.valueOf(server.line()).startsWith("READY"), server.err());
        }
        return started;
    }

    private static void stop(final List<Spawned> running) throws Exception {
        running.forEach(Spawned::terminate);
        for (final Spawned server : running) {
            assertEquals(0, server.awaitExit(), server.err());
        }
    }

    private String node(final int index) {
        return "localhost:" + (sequencerPort + index * MemberAddress.PORTS);
    }

    private String nodes(final int size) {
        return " --set sequencer.members="
                + IntStream.range(0, size).mapToObj(this::node).collect(Collectors.joining(","));
    }

    private String members(final int size) {
        return " --set journal.durability=replicated --set gateway.members="
                + addresses.stream()
                        .limit(size)
                        .map(member -> member.endpoint(member.ingressPort()))
                        .collect(Collectors.joining(","));
    }

    private static String partition(final String partition) {
        return " --set gateway.partition=" + partition;
    }

    private Spawned start(final String directory, final String command) throws IOException {
        return servers.start(root, arguments(directory, command));
    }

    /** Returns the output of a command that succeeds, and otherwise its errors too. */
    private String run(final int exitCode, final String directory, final String command) {
        final InProcess run = InProcess.run(Map.of(), "kept\n", arguments(directory, command));
        assertEquals(exitCode, run.exitCode(), () -> command + ": " + run);
        return exitCode == 0 ? run.out() : run.out() + run.err();
    }

    private String[] arguments(final String directory, final String command) {
        final List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of("--dir", root.resolve(directory).toString(), "--config", config.toString()));
        return words.toArray(String[]::new);
    }
}

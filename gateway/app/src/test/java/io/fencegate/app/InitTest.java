package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.replica.MemberConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code fencegate init} with a sequencer that requires logins, and gateways in processes of their own. */
@Tag("system")
@Timeout(600)
class InitTest {
    private static final String PATIENTLY = " --check-wait 5m";

    @RegisterExtension
    private final SpawnedServers servers = new SpawnedServers();

    private Path config;
    private String sequencerOnly;

    @TempDir
    private Path root;

    @BeforeEach
    void configure() throws IOException {
        final int port = PortFinder.inARow("localhost", MemberAddress.PORTS);
        for (final String name : List.of("root", "alice")) {
            final InProcess added = InProcess.run(
                    "credentials",
                    root.resolve("credentials").toString(),
                    "add",
                    name,
                    "--client",
                    root.resolve(name + ".login").toString());
            assertEquals(0, added.exitCode(), added.err());
        }
        sequencerOnly = "fencegate://localhost:" + port + "?gateway=none";
        config = Files.write(
                root.resolve("fencegate.properties"),
                List.of(
                        "sequencer.members=localhost:" + port,
                        "sequencer.credentials.file=" + root.resolve("credentials"),
                        "sequencer.operator=root",
                        "client.credentials.file=" + root.resolve("root.login"),
                        "client.timeout=2m",
                        "journal.segment.length=1m",
                        "memory.directory=" + Files.createDirectory(root.resolve("memory"))));
    }

    @Test
    void aPartitionGetsOneJournal() throws Exception {
        assertPrints(3, "no response from the sequencer", "a", "init --wait 300ms");
        final Spawned sequencer = start("s", "sequencer --node 0");
        assertPrints(1, "NOT_ALLOWED", "a", "init --set client.credentials.file=" + root.resolve("alice.login"));
        assertPrints(0, "{\"state\":\"CREATED\",\"partition\":\"0/1\",\"journalId\":\"", "a", "init --json");
        assertPrints(
                0,
                "registered=true",
                "a",
                "init --set client.credentials.file=" + root.resolve("alice.login") + PATIENTLY);

        assertPrints(1, "location=" + root.resolve("a/journal"), "b", "init");
        assertPrints(1, "TAKEN", "b", "init");
        assertPrints(1, "OVERLAP", "b", "init --set gateway.partition=0/2");
        final Spawned second = start("b", "gateway --floor 0" + PATIENTLY);
        assertEquals(2, second.awaitExit(), second.err());
        assertTrue(second.err().contains("TAKEN"), second.err());

        assertPrints(0, "location=" + root.resolve("a/journal"), "b", "sequencer journals");
        assertPrints(1, "no journal is registered", "b", "sequencer journals forget 0/2");
        assertPrints(0, "FORGOTTEN partition=0/1", "b", "sequencer journals forget 0/1");
        final InProcess empty = InProcess.run(arguments("b", "sequencer journals"));
        assertTrue(empty.out().isEmpty() && empty.err().contains("no journals are registered"), empty::toString);
        assertPrints(0, "", "b", "acquire floor --ttl 1s");
        assertPrints(0, "CREATED", "b", "init");
        assertPrints(1, "TAKEN", "a", "init" + PATIENTLY);

        assertASplitTakesOver("b");

        sequencer.close();
        assertPrints(0, "registered=false", "b/partition1", "init --check-wait 300ms --set gateway.partition=1/2");
    }

    /** The children must inherit the floor, here one of the most digits, or they would count as replaced. */
    private void assertASplitTakesOver(final String parent) throws Exception {
        assertPrints(0, "registered=true", parent, "init --floor " + (Long.MAX_VALUE / 2) + PATIENTLY);
        assertEquals(
                0,
                new ProcessBuilder("cp", "-a", parent, "copy")
                        .directory(root.toFile())
                        .start()
                        .waitFor());
        assertPrints(0, "", parent, "journal split --partitions 2");

        assertPrints(0, "registered=true", parent + "/partition1", "init --set gateway.partition=1/2" + PATIENTLY);
        assertPrints(1, "TAKEN", "empty", "init --set gateway.partition=0/2");
        assertPrints(0, "registered=true", parent + "/partition0", "init --set gateway.partition=0/2" + PATIENTLY);
        assertPrints(2, "name one", parent, "init");
        assertPrints(1, "OVERLAP", "copy", "init --floor 0" + PATIENTLY);
        assertPrints(1, "fencegate journal split --partitions 2", "copy", "init --floor 0" + PATIENTLY);
        assertPrints(2, "; set gateway.partition=1/2", parent + "/partition1", "init");
    }

    @Test
    @Tag("full")
    void aClusterFormsOnceAndSurvivesTheLossOfOneDiskButNotOfAll() throws Exception {
        final List<MemberAddress> addresses = MemberAddresses.free(3);
        Files.write(
                config,
                List.of(
                        "journal.durability=replicated",
                        "gateway.members="
                                + addresses.stream()
                                        .map(member -> member.endpoint(member.ingressPort()))
                                        .collect(Collectors.joining(",")),
                        "client.gateway.channel=" + MemberConfig.clientChannel(addresses)),
                StandardOpenOption.APPEND);
        start("s", "sequencer --node 0");
        final List<Spawned> members = startMembers("");
        awaitReady(members);
        final String ticket =
                assertPrints(0, "", "s", "acquire orders --ttl 1h").strip();
        assertPrints(0, "ACCEPTED", "s", "write orders --ticket " + ticket);

        wipe(members.get(0), 0);
        assertPrints(0, "EMPTY", "m0", "init --node 0");
        members.set(0, start("m0", "gateway --node 0"));
        awaitReady(members.subList(0, 1));
        assertPrints(0, "registered=true", "m0", "init --node 0" + PATIENTLY);
        assertPrints(0, "payload", "s", "read orders");

        for (int node = 0; node < members.size(); node++) {
            wipe(members.get(node), node);
        }
        final List<Spawned> empty = startMembers("");
        assertEquals(2, empty.get(0).awaitExit(), empty.get(0).err());
        assertTrue(
                empty.get(0).err().contains("no member has a journal"),
                empty.get(0).err());
        assertFalse(Files.exists(root.resolve("m0/gateway/node0/journal")));

        final String floor = assertPrints(0, "", "s", "acquire floor --json --url " + sequencerOnly)
                .replaceFirst("(?s).*\"tokenText\":\"([^\"]+)\".*", "$1");
        CloseHelper.closeAll(empty);
        awaitReady(startMembers(" --floor " + floor));
        assertPrints(0, "floor=" + floor, "s", "sequencer journals");
        assertPrints(1, "UNKNOWN_RESOURCE", "s", "read orders");
    }

    private List<Spawned> startMembers(final String options) throws Exception {
        final List<Spawned> inits = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            inits.add(start("m" + node, "init --node " + node + options));
        }
        final List<Spawned> members = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            assertEquals(0, inits.get(node).awaitExit(), inits.get(node).err());
            members.add(start("m" + node, "gateway --node " + node));
        }
        return members;
    }

    private static void awaitReady(final List<Spawned> members) throws IOException {
        for (final Spawned member : members) {
            assertTrue(String.valueOf(member.line()).startsWith("READY"), member.err());
        }
    }

    private void wipe(final Spawned member, final int node) throws Exception {
        member.terminate();
        member.awaitExit();
        IoUtil.delete(root.resolve("m" + node).toFile(), false);
    }

    private Spawned start(final String directory, final String command) throws IOException {
        return servers.start(root, arguments(directory, command));
    }

    private String assertPrints(final int exitCode, final String text, final String directory, final String command) {
        final InProcess result = InProcess.run(Map.of(), "payload\n", arguments(directory, command));
        assertEquals(exitCode, result.exitCode(), command + ": " + result);
        assertTrue((exitCode == 0 ? result.out() : result.err()).contains(text), command + ": " + result);
        return result.out();
    }

    private String[] arguments(final String directory, final String command) {
        return (command + " --config " + config + " --dir " + root.resolve(directory)).split(" ");
    }
}

package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.cluster.config.MemberAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of a replicated gateway, with members in processes of their own. */
@Tag("system")
@Timeout(300)
class ReplicatedGatewayTest {
    private static final String MEMBERS = " --set gateway.members=localhost:1100,localhost:1110,localhost:1120";
    private static final String REPLICATED = " --set journal.durability=replicated";

    @TempDir
    private Path directory;

    @Test
    @Tag("full")
    void theDemoSurvivesTheLossOfTheLeader() throws Exception {
        try (Spawned demo = Spawned.start(directory, "demo", "--replicated")) {
            final List<String> lines = new ArrayList<>();
            for (String line = demo.line(); line != null; line = demo.line()) {
                lines.add(line);
            }
            assertEquals(0, demo.awaitExit(), lines + demo.err());
            assertEquals("All 6 properties held.", lines.get(lines.size() - 1));
        }
    }

    @Test
    void theSampleServesALoginUntilItLosesItsMajority() throws Exception {
        final List<MemberAddress> addresses = MemberAddresses.free(3);
        final String config = sample(addresses).toString();
        final String login = directory.resolve("root.login").toString();
        assertEquals(0, run("keygen " + directory.resolve("seal.key")).exitCode());
        assertEquals(
                0,
                run("credentials " + directory.resolve("nodes.credentials") + " add root --client " + login)
                        .exitCode());
        final List<Spawned> members = new ArrayList<>();
        try {
            for (final String node : List.of("0", "1", "2")) {
                members.add(Spawned.start(
                        directory,
                        "gateway",
                        "--node",
                        node,
                        "--floor",
                        "0",
                        "--config",
                        config,
                        "--dir",
                        directory.toString()));
            }
            for (final Spawned member : members) {
                assertTrue(String.valueOf(member.line()).startsWith("READY role=gateway"), member.err());
            }
            final String read = "read orders --config " + config + " --dir " + directory;
            assertFails(1, "LOGIN_REQUIRED", read);
            assertFails(1, "UNKNOWN_RESOURCE", read + " --credentials " + login);

            for (final Spawned member : members.subList(1, 3)) {
                member.terminate();
                assertEquals(0, member.awaitExit(), member.err());
            }
            assertFails(
                    3,
                    "localhost:" + addresses.get(2).ingressPort() + " unreachable); a majority, 2 of 3, must be up",
                    read + " --timeout 1s --credentials " + login);
        } finally {
            CloseHelper.closeAll(members);
        }
    }

    /** Both recoveries start from the same cleanly stopped cluster, which is costly to create. */
    @Test
    @Tag("full")
    void aDamagedRaftDirectoryIsRebuiltAndABackupStartsANewClusterThatRefusesOldTickets() throws Exception {
        final Path system = directory.resolve("system");
        final Path memory = Files.createDirectory(directory.resolve("memory"));
        final String[] up =
                ("up --nodes 1 --gateways 3 --dir " + system + " --set memory.directory=" + memory).split(" ");
        final String ticket;
        final String floor;
        try (Spawned first = Spawned.start(directory, up)) {
            assertTrue(String.valueOf(first.line()).startsWith("READY"), first.err());
            ticket = assertSucceeds("", "acquire orders --ttl 5m --dir " + system);
            assertSucceeds("kept\n", "write orders --ticket " + ticket + " --dir " + system);
            assertSucceeds("", "backup " + system + " " + directory.resolve("backups"));
            assertSucceeds("", "release " + ticket + " --dir " + system);
            floor = assertSucceeds("", "acquire floor --json --dir " + system)
                    .replaceFirst(".*\"tokenText\":\"([^\"]+)\".*", "$1");
        }
        assertADamagedRaftDirectoryIsRebuilt(system, memory, up);
        Files.move(system.resolve("gateway"), directory.resolve("lost"));

        assertSucceeds(
                "", "restore " + directory.resolve("backups") + " --floor " + floor + " --node 0 --dir " + system);

        try (Spawned second = Spawned.start(directory, up)) {
            assertTrue(String.valueOf(second.line()).startsWith("READY"), second.err());
            assertEquals("kept", assertSucceeds("", "read orders --dir " + system));
            assertFails(1, "STALE_TOKEN", "write orders --ticket " + ticket + " --dir " + system);
        }
    }

    private void assertADamagedRaftDirectoryIsRebuilt(final Path system, final Path memory, final String[] up)
            throws Exception {
        Files.move(system.resolve("gateway/node0/archive"), directory.resolve("lost-archive"));

        try (Spawned second = Spawned.start(directory, up)) {
            assertTrue(String.valueOf(second.line()).startsWith("READY"), second.err());
            assertTrue(Files.isDirectory(system.resolve("gateway/node0/raft-aside")));
            try (DirectoryStream<Path> drivers = Files.newDirectoryStream(memory, "fencegate-gateway0-*")) {
                assertFalse(Files.getPosixFilePermissions(drivers.iterator().next())
                        .contains(PosixFilePermission.OTHERS_EXECUTE));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gateway --node 0 | gateway.members is not set",
                "gateway --node 0" + MEMBERS + " | set journal.durability=replicated",
                "gateway --node 3" + MEMBERS + REPLICATED + " | no such member",
                "gateway" + MEMBERS + REPLICATED + " | pass --node",
                "gateway --set gateway.members=localhost:1100" + REPLICATED + " | must have 3 or 5 members",
                "up --set gateway.members=localhost:1100,localhost:1105,localhost:1120" + REPLICATED + " | share ports",
                "up --gateways 5" + MEMBERS + " | lists 3 members",
                "up --gateways 3 --set journal.durability=disk | contradicts",
                "up --gateways 1" + REPLICATED + " | contradicts",
                "up --gateways 3 --set journal.directory=j | remove journal.directory",
                "up --set sequencer.durability=replicated | expected one of process, disk",
                "read x --gateway aeron:ipc,aeron:ipc | each gateway member's channel",
            })
    void contradictorySettingsAreRefused(final String command, final String message) {
        assertFails(2, message, command + " --dir " + directory);
    }

    @Test
    void aDirectoryKeepsItsKindOfGateway() throws Exception {
        final String dir = " --dir " + directory;
        final Path single = Files.createDirectory(directory.resolve("journal"));
        Files.createFile(single.resolve("checkpoint-000000000001"));
        assertFails(2, "fencegate journal import " + directory, "up --gateways 3" + dir);

        Files.createDirectories(directory.resolve("gateway/node0/journal.import"));
        assertFails(2, "import into this member is unfinished", "up --gateways 3" + dir);
        assertFails(2, "already has data", "journal import " + single + " --node 1" + dir);

        Files.createFile(directory.resolve("gateways-3.begun"));
        assertFails(2, "start it with fencegate up --gateways 3", "up" + dir);
        assertFails(2, "use --gateways 3", "up --gateways 5" + dir);
    }

    private Path sample(final List<MemberAddress> addresses) throws Exception {
        String text = Files.readString(Path.of(
                        System.getProperty("root.directory"),
                        "gateway/app/src/main/distribution/sample/replicated/fencegate.properties"))
                .replace("# gateway.credentials.file=", "gateway.credentials.file=" + directory + "/")
                // No sequencer runs, and a gateway that knows one admits nobody until it has the access rules.
                .replaceAll("(?m)^(sequencer\\.members|client\\.sequencer\\.endpoints)=.*", "")
                .replace("seal.key.file=", "seal.key.file=" + directory + "/")
                .replace("localhost:131", "localhost:@");
        for (int i = 0; i < addresses.size(); i++) {
            final int port = addresses.get(i).ingressPort();
            text = text.replace("@" + (40 + 10 * i), "" + port).replace("@" + (41 + 10 * i), "" + (port + 1));
        }
        text = text.replaceAll("(?m)^(client\\.)?sequencer\\..*$", "");
        return Files.writeString(directory.resolve("fencegate.properties"), text);
    }

    private static InProcess run(final String command) {
        return InProcess.run(command.split(" "));
    }

    private static void assertFails(final int exitCode, final String message, final String command) {
        final InProcess result = run(command);
        assertTrue(result.err().contains(message), result.err());
        assertEquals(exitCode, result.exitCode(), result.err());
    }

    private static String assertSucceeds(final String input, final String command) {
        final InProcess result = InProcess.run(Map.of(), input, command.split(" "));
        assertEquals(0, result.exitCode(), result.err());
        return result.out().strip();
    }
}

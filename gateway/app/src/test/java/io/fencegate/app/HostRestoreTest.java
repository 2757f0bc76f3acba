package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code server restore} does to directories. {@link RestoredClusterTest} starts clusters on them. */
class HostRestoreTest {
    private final int port = PortFinder.inARow("127.0.0.1", 48);

    @TempDir
    private Path directory;

    private Path data;
    private Path old;
    private Path backups;

    @BeforeEach
    void createSources() {
        data = directory.resolve("data");
        old = directory.resolve("old");
        backups = directory.resolve("backups");
        assertEquals(0, InProcess.run("server", "secret", secret()).exitCode());
        try (SampleJournal journal = new SampleJournal(old.resolve("journal"), 1 << 20)) {
            journal.at(Instant.now());
            journal.fence(0, "orders", 7, "");
            journal.write(0, 7, 3);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', 86460000, first 24h1m",
        "--set sequencer.grant.delay=1m, 86460000, fencegate sequencer grant-delay",
        "--set sequencer.grant.delay=25h, 90000000, first 25h",
        "--grant-delay 2m, 120000, first 2m",
        "--grant-delay 0s, 0, all earlier holders must have stopped"
    })
    void theDelayCoversEveryTtlWhateverTheBackupHasRecorded(
            final String options, final long delayMs, final String notice) throws IOException {
        backUp("ttl 20821 30000");

        final InProcess restored = run("restore " + backups + " " + options);

        assertTrue(restored.out().contains(" grantDelayMs=" + delayMs + " rules=missing"), restored::toString);
        assertTrue(restored.err().contains(notice), restored::err);
    }

    @Test
    void aSourceThatMayLackWritesIsReported() {
        assertFalse(run("restore " + old).out().contains("complete=false"));
        JournalRole.memberOf(7).store(old.resolve("journal"));
        assertEquals(
                0,
                InProcess.run("backup", old.toString(), backups.toString(), "--allow-incomplete")
                        .exitCode());

        for (final Path source : List.of(backups, old)) {
            final InProcess restored = run("restore " + source);
            assertTrue(restored.out().strip().endsWith(" complete=false"), restored::toString);
            assertTrue(restored.err().contains("may lack acknowledged writes"), restored::err);
        }
    }

    @Test
    void eachRestoreHasAHigherBoundFloorAndKeepsWhatWasThere() throws IOException {
        final Path backup = backUp("");
        Files.writeString(Files.createDirectories(data.resolve("resize")).resolve("plan"), "");
        Files.writeString(data.resolve("removed"), "");
        Files.writeString(data.resolve("operators.notes"), "");

        long floor = 0;
        for (final Path source : List.of(backups, backup, data)) {
            final InProcess restored = run("restore " + source);
            assertEquals(0, restored.exitCode(), restored::err);
            assertTrue(BoundFloor.is(floorOfData()) && floorOfData() > floor);
            floor = floorOfData();
        }

        assertEquals(List.of("removed", "resize"), namesIn(data.resolve("before-restore")));
        assertTrue(Files.exists(data.resolve("before-restore-3/gateway/node1/journal")));
        assertTrue(Files.exists(data.resolve("operators.notes")));
        assertRefused(1, "takes the place of server create", run("create --node 0"));
    }

    @Test
    void aSurvivorCanBeRestoredTwiceAndNeverServesAgain() {
        assertEquals(0, run("restore " + old).exitCode());
        final long first = floorOfData();
        data = directory.resolve("second");
        assertEquals(0, run("restore " + old).exitCode());
        assertTrue(floorOfData() > first);

        data = old;
        assertRefused(2, "a new cluster was restored from this directory", run(""));
    }

    @Test
    void aHostThatHadLeftIsRestoredOnlyWithAGivenDelay() {
        new HostSlot(HostList.initial(1, List.of("127.0.0.1:1")), -1).write(old.resolve("removed"));

        assertRefused(2, "laterHosts=127.0.0.1:1", run("restore " + old));
        assertEquals(0, run("restore " + old + " --grant-delay 1m").exitCode());
    }

    @Test
    void principalsThatTheSecretFileLacksAreNamed() throws IOException {
        final List<String> rules =
                List.of("access admin 1 prefix=", "access billing 1 prefix=a", "access * 1 prefix=b");
        JournalBackup.run(old.resolve("journal"), backups, previous -> rules, position -> List.of(), step -> {});

        final InProcess restored = run("restore " + backups);

        assertTrue(restored.err().contains("cannot log in: principals=billing file="), restored::toString);
    }

    /** Builds what a kill leaves after that many of the renames, when the source is the directory itself. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void aHalfRestoredDirectoryDoesNotServeAndARerunCompletesIt(final int renames) throws IOException {
        assertEquals(0, run("restore " + old).exitCode());
        final long floor = floorOfData();
        Files.delete(data.resolve("server.lock"));
        Files.createDirectory(Files.move(data, old.resolve("restore.new")).resolve("old"));
        data = old;
        for (final String rename : List.of(
                        "restore.new restore.ready",
                        "journal restore.ready/old/journal",
                        "restored restore.ready/old/restored",
                        "restore.ready/old before-restore",
                        "restore.ready/gateway gateway")
                .subList(0, renames)) {
            Files.move(data.resolve(rename.split(" ")[0]), data.resolve(rename.split(" ")[1]));
        }

        assertRefused(2, "a restore is unfinished", run(""));
        final InProcess rerun = run("restore " + data);

        assertTrue(rerun.exitCode() == 0 && floorOfData() > floor, rerun::toString);
        assertTrue(Files.exists(data.resolve("before-restore/journal")));
        assertFalse(Files.exists(data.resolve("restore.new")) || Files.exists(data.resolve("restore.ready")));
    }

    @Test
    void aFailureLeavesTheHostsDataInPlace() throws IOException {
        final Path backup = backUp("");
        data = old;

        assertRefused(2, "no such directory", run("restore " + directory.resolve("missing")));
        assertRefused(
                2, "neither a backup nor a journal", run("restore " + Files.createDirectory(directory.resolve("e"))));
        assertRefused(2, "--grant-delay=soon", run("restore " + backups + " --grant-delay soon"));
        assertRefused(2, "another partition", run("restore " + backups + " --set gateway.partition=0/2"));
        assertRefused(2, "cannot go back", run("restore " + backups + " --set sequencer.feature.level=7"));
        final DataDirectory running = DataDirectory.lock(data, "server");
        assertRefused(2, "in use", run("restore " + backups));
        running.close();
        try (Stream<Path> files = Files.walk(backup)) {
            final Path segment = files.filter(file -> file.toString().endsWith(".cq4"))
                    .findFirst()
                    .orElseThrow();
            Files.write(segment, new byte[(int) Files.size(segment)]);
        }
        assertRefused(4, "nothing was restored", run("restore " + backups));

        assertEquals(List.of("journal", "server.lock"), namesIn(data));
        assertFalse(Files.exists(backup.resolve("restored")));
    }

    private Path backUp(final String clusterLine) throws IOException {
        return JournalBackup.run(
                        old.resolve("journal"), backups, rules -> rules, position -> List.of(clusterLine), step -> {})
                .directory();
    }

    private long floorOfData() {
        return JournalIdentity.storedFloor(data.resolve("gateway/node1/journal"));
    }

    private static List<String> namesIn(final Path parent) {
        return Stream.of(parent.toFile().list()).sorted().toList();
    }

    private static void assertRefused(final int exitCode, final String reason, final InProcess result) {
        assertTrue(result.exitCode() == exitCode && result.err().contains(reason), result::toString);
    }

    private String secret() {
        return directory.resolve("secret").toString();
    }

    private InProcess run(final String args) {
        return InProcess.run(("server " + args + (args.contains("--node") ? "" : " --node 1") + " --dir " + data
                        + " --secret " + secret() + " --set journal.segment.length=1m --members 127.0.0.1:" + port
                        + ",127.0.0.1:" + (port + 6) + ",127.0.0.1:" + (port + 12))
                .split(" +"));
    }
}

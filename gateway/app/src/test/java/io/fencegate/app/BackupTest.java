package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.LastBackup;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.journal.backup.RestoreRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code fencegate backup} reports, and what the other commands do when they are pointed at a backup. */
@Tag("system")
class BackupTest {
    private Path journal;
    private Path backups;

    @BeforeEach
    void writeJournal(@TempDir final Path directory) {
        journal = directory.resolve("data/journal");
        backups = directory.resolve("backups");
        try (SampleJournal sample = new SampleJournal(journal, 1 << 20)) {
            sample.fence(0, "orders", 1, "");
            sample.write(0, 1, 3);
        }
    }

    @Test
    void aStoppedMembersBackupFailsUnlessItIsForcedAndThenItsRestoreSaysSo() throws IOException {
        assertTrue(backUp("--json", "--require-complete").out().contains("\"complete\":true"));
        JournalRole.memberOf(7).store(journal);

        for (final InProcess refused : List.of(backUp(), backUp("--require-complete"))) {
            assertEquals(3, refused.exitCode(), refused.err());
        }
        assertFalse(Files.exists(backups.resolve("backup-000002")));
        final InProcess text = backUp("--allow-incomplete");
        assertEquals(0, text.exitCode(), text.err());
        assertTrue(text.out().strip().endsWith(" complete=false"), text.out());
        assertTrue(text.err().contains("may lack acknowledged writes: this member is not running"), text.err());
        assertTrue(
                backUp("--allow-incomplete", "--json").out().contains("\"complete\":false,\"warning\":\"the backup"));

        final InProcess restored = restoreWithoutSequencer("", "forced");
        assertTrue(restored.out().strip().endsWith(" complete=false"), restored.out());
        assertTrue(restored.err().contains("may lack acknowledged writes"), restored.err());
        assertFalse(restoreWithoutSequencer("backup-000001", "whole").out().contains("complete=false"));
    }

    @Test
    void aCopiedOrRolledBackDirectoryIsNotKnownToBeComplete() throws IOException {
        final Path node = Files.createDirectories(journal.resolveSibling("sequencer/node0"));
        final Path proof = Files.writeString(node.resolve("state.lost"), "a ticket");
        assertEquals(3, backUp().exitCode());
        Files.delete(proof);
        assertEquals(0, backUp().exitCode());

        final Path origin = journal.resolve("writer.origin");
        Files.move(Files.copy(origin, journal.resolve("copy")), origin, StandardCopyOption.ATOMIC_MOVE);

        final InProcess refused = backUp();
        assertTrue(refused.exitCode() == 3 && refused.err().contains("this directory is a copy"), refused::toString);
        assertTrue(backUp("--allow-incomplete").out().contains("complete=false"));
    }

    @Test
    void onlyACompleteBackupOfADataDirectoryIsRecordedThere() {
        final Path data = journal.getParent();
        assertEquals(0, backUp().exitCode());
        assertEquals(0, LastBackup.epochSeconds(data));

        DataDirectory.markJournal(data);
        final long before = Instant.now().getEpochSecond();
        assertEquals(0, backUp().exitCode());
        assertTrue(LastBackup.epochSeconds(data) >= before);

        assertTrue(data.resolve(LastBackup.NAME).toFile().setLastModified(5000));
        JournalRole.memberOf(7).store(journal);
        assertTrue(backUp("--allow-incomplete").out().contains("complete=false"));
        assertEquals(5, LastBackup.epochSeconds(data));
    }

    @Test
    void commandsThatChangeAJournalRefuseABackup() throws IOException {
        assertEquals(0, backUp().exitCode());
        final List<Path> before = tree();
        final String elsewhere = backups.resolveSibling("elsewhere").toString();

        for (final String name : List.of("", "backup-000001", "backup-000001/journal")) {
            final String path = backups.resolve(name).toString();
            assertRefused("journal", "checkpoint", path);
            assertRefused("journal", "retain", path, "--last", "0");
            assertRefused("journal", "repair", path, "--cut-at", "3");
            assertRefused("journal", "import", path, "--floor", "0", "--dir", elsewhere);
            assertRefused("journal", "import", journal.toString(), "--dir", path);
            assertRefused("restore", backups.toString(), "--floor", "9", "--dir", path);
            assertRefused("gateway", "--floor", "9", "--dir", path);
            assertRefused("sequencer", "--dir", path);
            assertRefused("up", "--floor", "9", "--dir", path);
        }
        assertEquals(before, tree());
        final InProcess audit = InProcess.run(
                "audit", "--verify", backups.resolve("backup-000001").toString());
        assertEquals(0, audit.exitCode(), audit.err());
    }

    @Test
    void aDirectoryOfBackupsIsReadAsItsNewestAndADamagedOneIsRefused() throws IOException {
        assertEquals(0, backUp().exitCode());
        assertEquals(0, backUp().exitCode());
        Files.createDirectory(backups.resolve("incomplete"));
        final String out = "--out=" + backups.resolveSibling("timeline.svg");

        final InProcess drawn = InProcess.run("timeline", backups.toString(), out);
        assertEquals(InProcess.run("timeline", journal.toString(), out).out(), drawn.out(), drawn.err());
        assertTrue(drawn.err().contains("the newest backup: backup=" + backups.resolve("backup-000002")));
        assertEquals(
                InProcess.run("audit", journal.toString()).out(),
                InProcess.run("audit", backups.toString()).out());

        Files.writeString(backups.resolve("backup-000002/manifest"), "fencegate-backup 1");
        assertEquals(4, InProcess.run("timeline", backups.toString(), out).exitCode());
    }

    @Test
    void restoreRefusesTheBackupOfAnotherPartition() throws IOException {
        Files.writeString(journal.resolve("partition"), "1/2\n");
        assertEquals(0, backUp().exitCode());
        final Path target = backups.resolveSibling("restored");

        final InProcess refused = InProcess.run(
                "restore", backups.toString(), "--floor=9", "--dir=" + target, "--set=gateway.partition=0/2");
        assertEquals(2, refused.exitCode(), refused.err());
        assertTrue(refused.err().contains("partition=1/2 gateway.partition=0/2"), refused.err());
        assertFalse(Files.exists(target.resolve("journal")));
        final Path ofUp = target.resolve("partition0");
        assertEquals(
                2,
                InProcess.run("restore", backups.toString(), "--floor=9", "--dir=" + ofUp)
                        .exitCode());
        assertFalse(Files.exists(ofUp.resolve("journal")));
        final InProcess restored = InProcess.run(
                "restore", backups.toString(), "--floor=9", "--dir=" + target, "--set=gateway.partition=1/2");
        assertEquals(0, restored.exitCode(), restored.err());
    }

    @Test
    void aRestoreWithoutARecordOfEarlierOnesIsAtTheClock() throws IOException {
        assertEquals(0, backUp().exitCode());
        Files.createDirectory(backups.resolve("backup-000001/restored"));

        for (final String name : List.of("first", "second")) {
            final long beforeMs = System.currentTimeMillis();
            final long floor = floorOf(restoreWithoutSequencer("", name));

            assertTrue(floor > TokenClock.at(beforeMs) && floor < TokenClock.at(System.currentTimeMillis() + 2));
        }
    }

    @Test
    void aRestoreIsAboveTheRecordsAndFencesOfNewerBackups() throws IOException {
        assertEquals(0, backUp().exitCode());
        final long ahead = TokenClock.at(System.currentTimeMillis() + TimeUnit.DAYS.toMillis(1)) + 1;
        try (SampleJournal newer = new SampleJournal(backups.resolveSibling("newer"), 1 << 20)) {
            newer.fence(0, "orders", ahead, "");
        }
        final Path second = Files.createDirectory(backups.resolve("backup-000002"));
        Files.move(backups.resolveSibling("newer"), second.resolve("journal"));
        Files.createDirectory(backups.resolve("backup-000003"));

        final long first = floorOf(restoreWithoutSequencer("backup-000001", "first"));
        assertTrue(first > ahead);
        Files.delete(backups.resolve("backup-000001/restored"));
        assertTrue(floorOf(restoreWithoutSequencer("backup-000001", "second")) > first);
    }

    @Test
    void aBackupThatWasAheadOfTheClockKeepsItsLead() throws IOException {
        journal = backups.resolveSibling("ahead/journal");
        final long aheadMs = System.currentTimeMillis() + 50_000;
        try (SampleJournal sample = new SampleJournal(journal, 1 << 20)) {
            sample.fence(0, "orders", TokenClock.at(aheadMs) + 1, "");
        }
        assertEquals(0, backUp().exitCode());
        final Path backup = backups.resolve("backup-000001");
        final Manifest made = Manifest.read(backup);
        final long hourMs = TimeUnit.HOURS.toMillis(1);
        Files.delete(backup.resolve("manifest"));
        new Manifest(
                        made.journalId(),
                        made.position(),
                        made.files(),
                        List.of(),
                        made.timeMs() - hourMs,
                        List.of(),
                        made.chain())
                .write(backup);

        assertTrue(floorOf(restoreWithoutSequencer("", "first")) > TokenClock.at(aheadMs + hourMs));
    }

    @Test
    void aDamagedRecordIsIgnoredAndReplaced() throws IOException {
        assertEquals(0, backUp().exitCode());
        Files.writeString(backups.resolve("backup-000001/restored"), "9000000000000000000 crc=0\n");

        final InProcess first = restoreWithoutSequencer("", "first");

        assertTrue(first.err().contains("the record of earlier restores is damaged"), first.err());
        assertTrue(floorOf(first) < TokenClock.at(System.currentTimeMillis() + 2), first.out());
        assertEquals(floorOf(first), RestoreRecord.read(backups.resolve("backup-000001")));
    }

    @Test
    void aClockThatIsBeforeTheBackupIsRefusedAndTheAdviceWorks() throws IOException {
        assertEquals(0, backUp().exitCode());
        final Path backup = backups.resolve("backup-000001");
        final Manifest made = Manifest.read(backup);
        final long laterMs = made.timeMs() + TimeUnit.HOURS.toMillis(3);
        Files.delete(backup.resolve("manifest"));
        new Manifest(
                        made.journalId(),
                        made.position(),
                        made.files(),
                        made.sequencer(),
                        laterMs,
                        made.cluster(),
                        made.chain())
                .write(backup);

        final InProcess refused = tryRestoreWithoutSequencer("", "first");
        assertTrue(refused.exitCode() == 2 && refused.err().contains("set the clock"), refused::toString);
        assertFalse(Files.exists(backups.resolveSibling("first/journal")));

        journal = backup.resolve("journal");
        backups = backups.resolveSibling("again");
        assertEquals(0, backUp("--allow-incomplete").exitCode());
        restoreWithoutSequencer("", "second");
    }

    @Test
    void anImportNeedsANewFloorIfTheStoredOneIsNoLongerTheBoundOne() throws IOException {
        assertEquals(0, backUp().exitCode());
        final long floor = floorOf(restoreWithoutSequencer("", "first"));
        final Path restored = backups.resolveSibling("first/journal");
        final String[] command = {"journal", "import", restored.toString(), "--dir=" + backups.resolveSibling("member")
        };

        // As after power loss, the stored floor is above the declared one.
        Files.writeString(restored.resolve("declared.floor"), BoundFloor.above(0, 1) + "\n");
        final InProcess refused = InProcess.run(command);
        assertTrue(refused.err().contains("its import needs a new floor"), refused.err());
        Files.writeString(restored.resolve("declared.floor"), floor + "\n");
        assertEquals(0, InProcess.run(command).exitCode());
    }

    private InProcess restoreWithoutSequencer(final String backup, final String name) throws IOException {
        final InProcess restored = tryRestoreWithoutSequencer(backup, name);
        assertEquals(0, restored.exitCode(), restored.err());
        return restored;
    }

    private InProcess tryRestoreWithoutSequencer(final String backup, final String name) throws IOException {
        final Path target = Files.createDirectory(backups.resolveSibling(name));
        assertEquals(
                0,
                InProcess.run("keygen", target.resolve("seal.key").toString()).exitCode());
        return InProcess.run(
                "restore", backups.resolve(backup).toString(), "--dir=" + target, "--set=journal.segment.length=1m");
    }

    private static long floorOf(final InProcess restored) {
        return Long.parseLong(restored.out().replaceFirst("(?s).* floor=(\\d+) .*", "$1"));
    }

    private InProcess backUp(final String... options) {
        return InProcess.run(
                Stream.concat(Stream.of("backup", journal.toString(), backups.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private List<Path> tree() throws IOException {
        try (Stream<Path> paths = Files.walk(backups)) {
            return paths.sorted().toList();
        }
    }

    private static void assertRefused(final String... args) {
        final InProcess run = InProcess.run(args);
        assertEquals(2, run.exitCode(), List.of(args) + run.err());
        assertTrue(run.err().contains("must not be changed"), List.of(args) + run.err());
    }
}

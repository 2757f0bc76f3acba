package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code timeline} on two backups, between which retention removed the start of the journal. */
@Tag("system")
@Tag("full")
class TimelineBackupsTest {
    private static final String INCOMPLETE = "Incomplete: no records before position ";

    @TempDir
    private Path directory;

    private Path earlier;

    @BeforeEach
    void backUpBeforeAndAfterRetention() {
        write("journal", 20_000);
        run("backup", path("journal"), path("backups"));
        run("journal", "retain", path("journal"), "--last", "0");
        run("backup", path("journal"), path("backups"));
        earlier = directory.resolve("backups/backup-000001");
    }

    @Test
    void overlappingBackupsGiveTheWholeHistoryOnce() throws IOException {
        draw("backups/backup-000001");
        final String whole = picture();

        draw("backups");
        assertEquals(whole, picture());
        assertFalse(whole.contains(INCOMPLETE));
        draw("backups/backup-000002");
        assertTrue(picture().contains(INCOMPLETE));
    }

    @Test
    void aBackupBeforeAGapIsLeftOut() throws IOException {
        replaceEarlier(3);
        assertLeftOut("it ends at position");
    }

    @Test
    void aBackupOfAnotherHistoryIsLeftOut() throws IOException {
        replaceEarlier(20_000);
        assertLeftOut("it has another history");
    }

    @Test
    void aDamagedBackupIsLeftOut() throws IOException {
        Files.delete(earlier.resolve("manifest"));
        assertLeftOut("it is unreadable");
    }

    @Test
    void aTimeRangeNamesAHolderWhoseFenceIsOnlyInAnEarlierBackup() throws IOException {
        run(
                "timeline",
                path("backups"),
                "--out",
                path("timeline.svg"),
                "--since",
                "2020-01-02T00:00:00Z",
                "--until",
                "2020-01-04T00:00:00Z");
        assertTrue(picture().contains("web2"));
        assertFalse(picture().contains("(unknown holder)"));
    }

    @Test
    void aNamedBackupThatDiffersFromItsManifestIsMarked() throws IOException {
        assertTrue(draw("backups/backup-000001").out().contains("\"complete\":true"));
        Files.delete(earlier.resolve("manifest"));

        for (final String source : List.of("backups/backup-000001", "backups/backup-000001/journal")) {
            final InProcess drawn = draw(source);
            assertTrue(picture().contains("Incomplete: the backup is damaged or unfinished"), source);
            assertTrue(drawn.out().contains("\"complete\":false"), drawn.out());
            assertTrue(drawn.err().contains("it has no manifest"), drawn.err());
            final InProcess audit = InProcess.run("audit", path(source), "--to", "2");
            assertEquals(1, audit.exitCode(), audit.err());
            assertTrue(audit.err().contains("it has no manifest") && audit.out().contains("DAMAGED"), audit::toString);
        }
    }

    @Test
    void aNewestBackupWithoutItsJournalIsDamaged() {
        IoUtil.delete(directory.resolve("backups/backup-000002/journal").toFile(), false);
        final InProcess drawn = InProcess.run("timeline", path("backups"), "--out", path("timeline.svg"));
        assertEquals(4, drawn.exitCode(), drawn.err());
        assertTrue(drawn.err().contains("name an earlier backup"), drawn.err());
    }

    /** An operator may copy a backup there to import it. */
    @Test
    void aBackupInADataDirectoryDoesNotHideItsJournal() throws IOException {
        write("data/gateway/node0/journal", 3);
        Path backup = earlier;
        for (final String source : List.of("data", "data/gateway/node0/journal")) {
            final String rows = run("audit", path(source), "--to", "9").out();
            backup = Files.move(backup, directory.resolve(source).resolve("backup-000001"));
            final InProcess audit = run("audit", path(source), "--to", "9");
            assertEquals(rows, audit.out(), audit.err());
        }
    }

    private void assertLeftOut(final String reason) throws IOException {
        final InProcess drawn = draw("backups");
        assertTrue(drawn.err().contains("left out, because " + reason), drawn.err());
        assertTrue(picture().contains(INCOMPLETE));
        assertFalse(drawn.out().contains("\"positionFirst\":1}"), drawn.out());
    }

    private void replaceEarlier(final int writes) throws IOException {
        write("other", writes);
        run("backup", path("other"), path("others"));
        IoUtil.delete(earlier.toFile(), false);
        Files.move(directory.resolve("others/backup-000001"), earlier);
    }

    private void write(final String journal, final int writes) {
        try (SampleJournal sample = new SampleJournal(directory.resolve(journal), 1 << 20)) {
            sample.at(Instant.parse("2020-01-01T00:00:00Z"));
            sample.fence(0, "orders", 1, "web1");
            sample.fence(1, "invoices", 2, "web2");
            sample.write(0, 1, writes);
            sample.at(Instant.parse("2020-01-03T00:00:00Z"));
            sample.write(1, 2, 1);
        }
    }

    private InProcess draw(final String source) {
        return run("timeline", path(source), "--out", path("timeline.svg"), "--json");
    }

    /** Returns the picture without the offsets, which only a reader from the start of a journal knows. */
    private String picture() throws IOException {
        return Files.readString(directory.resolve("timeline.svg")).replaceAll(" offset=\\d+", "");
    }

    private String path(final String name) {
        return directory.resolve(name).toString();
    }

    private static InProcess run(final String... args) {
        final InProcess run = InProcess.run(args);
        assertEquals(0, run.exitCode(), run.err());
        return run;
    }
}

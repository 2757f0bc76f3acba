package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The floor and the record of check-ins that an import, a split and a restore give the new journal. */
class DerivedJournalTest {
    @TempDir
    private Path root;

    private Path source;

    @BeforeEach
    void createJournal() {
        source = root.resolve("source");
        JournalIdentity.declare(new JournalConfig(source.resolve("journal"), 1 << 20, 0, 64 << 10), Floor.NOTHING_LOST);
    }

    @Test
    void aRepeatedImportDoesNotDropAHigherFloor() {
        final String command = "journal import " + source + " --dir " + root.resolve("member");
        run(0, command + " --floor 9");

        final InProcess repeated = run(2, command + " --floor 20");

        assertTrue(repeated.err().contains("with a lower token floor"), repeated::toString);
    }

    @Test
    void aSplitWithFloorZeroDoesNotDeclareItsChildrenIntact() throws IOException {
        run(0, "journal split --partitions 2 --floor 0 --dir " + source);

        assertTrue(Files.isDirectory(source.resolve("partition1/journal")));
        assertFalse(checkInsOf(source.resolve("partition1")).contains("intent=INTACT"));
    }

    @Test
    void aRestoreRecordsThatItsJournalServesOnlyAsTheRegisteredOne() throws IOException {
        final Path restored = root.resolve("restored");
        assertEquals(
                0, InProcess.run("backup", source.toString(), root + "/backups").exitCode());

        run(0, "restore " + root + "/backups --floor 9 --dir " + restored);

        final long journalId = JournalIdentity.of(restored.resolve("journal")).journalId();
        assertTrue(checkInsOf(restored).contains("journalId=" + Long.toHexString(journalId) + " floor=9"));
    }

    private static String checkInsOf(final Path directory) throws IOException {
        final Path file = directory.resolve("journal/check-in");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private static InProcess run(final int exitCode, final String command) {
        final InProcess result =
                InProcess.run((command + " --set journal.segment.length=1m --set journal.free.floor=0").split(" "));
        assertEquals(exitCode, result.exitCode(), result::toString);
        return result;
    }
}

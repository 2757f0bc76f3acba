package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.JournalImport.Step;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An import never leaves two journals that can serve, and never loses the one. */
@Tag("system")
class JournalImportTest {
    private final JournalFixture fixture = new JournalFixture();

    @TempDir
    private Path root;

    private Path source;
    private Path target;
    private long firstWrite;

    @BeforeEach
    void createSource() {
        source = root.resolve("source");
        target = root.resolve("node0/journal");
        try (Journal journal = JournalFixture.open(source)) {
            fixture.raise(journal, 0, "orders", 7);
            fixture.write(journal, 0, 7, 1, "first");
            firstWrite = journal.appender().lastLocator();
            fixture.write(journal, 0, 7, 2, "second");
        }
    }

    @Test
    void aTailersHoleIsNotCopied() throws IOException {
        JournalFixture.open(source).close();
        final Path segment = new JournalDirectory(source).segmentFile(1, 1);
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.setLength(80 << 20);
        }

        importInto(target, Floor.NOT_GIVEN);

        assertTrue(Files.size(new JournalDirectory(target).segmentFile(1, 1)) < 1 << 20);
    }

    @ParameterizedTest
    @EnumSource(Step.class)
    void theSameCallFinishesAfterACrash(final Step step) {
        crashAt(step);
        assertTrue(Files.notExists(target) || JournalRole.of(source).equals(JournalRole.RETIRED));

        final JournalReport report = importInto(target, Floor.NOT_GIVEN);
        assertEquals(5, report.positionLast());
        assertFalse(JournalImport.isUnfinished(target));
        assertEquals(JournalRole.IMPORTED, JournalRole.of(target));
        assertEquals(JournalHash.ofLogical(source, 1, 4), JournalHash.ofLogical(target, 1, 4));
        assertThrows(JournalForeignException.class, () -> JournalFixture.open(source));
        try (Journal journal = Journal.resume(JournalFixture.config(target), fixture)) {
            assertEquals(List.of("orders token=7 last=7/2 at 1/4"), fixture.told);
            assertEquals(report.journalId(), journal.identity());
        }
    }

    @Test
    void thePartitionFloorAndHistorySurviveImportsBackupAndRestore() throws IOException {
        Files.writeString(source.resolve("partition"), "1/2\n");
        Journal.open(JournalFixture.config(source), new Floor(50), fixture).close();
        JournalCheckpoint.write(source, 0);
        final long positionFirst =
                new JournalRetention(source).keepFrom(Long.MAX_VALUE).positionFirst();
        assertTrue(positionFirst > 1);
        crashAt(Step.RETIRED);
        importInto(target, Floor.NOT_GIVEN);
        assertEquals("1/2\n", Files.readString(target.resolveSibling("partition")));

        final Path survivor = root.resolve("survivor/journal");
        JournalImport.run(target, JournalFixture.config(survivor), Floor.NOTHING_LOST);
        JournalBackup.run(survivor.resolve("."), root.resolve("backups"), step -> {});
        final Path restored = root.resolve("restored/journal");
        JournalRestore.prepare(root.resolve("backups"), JournalFixture.config(restored))
                .run(new Floor(8), step -> {});
        final Path last = root.resolve("last/journal");

        assertEquals(
                positionFirst,
                JournalImport.run(restored, JournalFixture.config(last), Floor.NOT_GIVEN)
                        .positionFirst());
        assertEquals("1/2\n", Files.readString(last.resolveSibling("partition")));
        try (Journal journal = Journal.resume(JournalFixture.config(last), fixture)) {
            assertEquals(50, journal.recovered().floor());
            assertEquals(List.of("orders token=7 last=7/2 at 1/4"), fixture.told);
        }
    }

    @Test
    void aMemberOfAnotherPartitionIsRefusedBeforeTheSourceIsRetired() throws IOException {
        Files.writeString(source.resolve("partition"), "1/2\n");
        Files.writeString(Files.createDirectories(target.getParent()).resolve("partition"), "0/2\n");

        assertThrows(JournalForeignException.class, () -> importInto(target, Floor.NOT_GIVEN));
        assertEquals(JournalRole.SINGLE, JournalRole.of(source));
    }

    @Test
    void aStagedCopyIsVoidOnceTheSourceWasImportedElsewhere() {
        crashAt(Step.STAGED);
        try (Journal journal = JournalFixture.open(source)) {
            fixture.write(journal, 0, 7, 3, "later");
        }
        assertEquals(
                3, importInto(root.resolve("other/journal"), Floor.NOT_GIVEN).writesAccepted());
        assertThrows(JournalForeignException.class, () -> importInto(target, Floor.NOT_GIVEN));
        assertTrue(Files.notExists(target));
    }

    @Test
    void refusalsLeaveTheSourceInService() throws IOException {
        try (Journal running = JournalFixture.open(source)) {
            assertThrows(JournalInUseException.class, () -> importInto(target, Floor.NOT_GIVEN));
            fixture.write(running, 0, 7, 3, "still running");
        }
        final JournalConfig full = new JournalConfig(target, 1 << 20, 1L << 60, 64 << 10);
        assertThrows(UncheckedIOException.class, () -> JournalImport.run(source, full, Floor.NOT_GIVEN));
        assertFalse(JournalImport.isUnfinished(target));
        Files.createDirectories(target);
        assertThrows(JournalForeignException.class, () -> importInto(target, Floor.NOT_GIVEN));

        fixture.openTold(source).close();
        assertEquals(List.of("orders token=7 last=7/3 at 2/6"), fixture.told);
    }

    @Test
    void aDamagedSourceIsNotRetired() throws IOException {
        final Path segment = new JournalDirectory(source).segmentFile(1, SegmentLocator.segment(firstWrite));
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(SegmentLocator.offset(firstWrite) + 60);
            file.write(0xFF);
        }
        final JournalCorruptException damage =
                assertThrows(JournalCorruptException.class, () -> importInto(target, Floor.NOT_GIVEN));
        assertEquals(segment.toString(), damage.file());
        assertEquals(JournalRole.SINGLE, JournalRole.of(source));
        assertFalse(JournalImport.isUnfinished(target));
    }

    @Test
    void aSurvivorNeedsAFloorAndGetsANewIdentity() {
        JournalRole.memberOf(1).store(source);
        assertThrows(FloorMissingException.class, () -> importInto(target, Floor.NOT_GIVEN));
        importInto(target, new Floor(99));
        try (Journal journal = Journal.resume(JournalFixture.config(target), fixture)) {
            assertEquals(99, journal.recovered().floor());
            assertNotEquals(journal.journalId(), journal.identity());
        }
    }

    private JournalReport importInto(final Path journal, final Floor floor) {
        return JournalImport.run(source, JournalFixture.config(journal), floor);
    }

    /** An Error skips the clean-up, as a crash does. */
    private void crashAt(final Step last) {
        final JournalImport crashing = new JournalImport(source, JournalFixture.config(target), step -> {
            if (step == last) {
                throw new InternalError("crash");
            }
        });
        assertThrows(InternalError.class, () -> crashing.run(Floor.NOT_GIVEN));
    }
}

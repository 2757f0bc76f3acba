package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordHandler;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica continues its journal without adding a record, and stores the same logical records as its leader. */
class JournalResumeTest {
    private final JournalFixture fixture = new JournalFixture();

    @TempDir
    private Path root;

    @Test
    void restartsAddNoRecordAndKeepTheGeneration() {
        final Path directory = journalWithWrites("a", 1);
        for (int sequence = 2; sequence <= 4; sequence++) {
            resume(directory).close();
            try (Journal journal = resume(directory)) {
                assertEquals(1, journal.generation());
                assertEquals(
                        List.of("orders token=7 last=7/" + (sequence - 1) + " at 1/" + (sequence + 1)), fixture.told);
                assertEquals(sequence + 2, fixture.write(journal, 0, 7, sequence, "more"));
            }
        }
        final JournalReport report = JournalVerifier.verify(directory);
        assertNull(report.violation());
        assertEquals(1, report.generations());
        assertEquals(6, report.positionLast());
        assertEquals(6, JournalCheckpoint.write(directory, 0).position());
    }

    @Test
    void aTornTailIsRemovedAndWrittenAgain() throws IOException {
        final Path directory = journalWithWrites("a", 1);
        final Path crashed = root.resolve("crashed");
        final long torn;
        try (Journal journal = resume(directory)) {
            fixture.write(journal, 0, 7, 2, "kept");
            fixture.write(journal, 0, 7, 3, "torn");
            torn = journal.appender().lastLocator();
            fixture.write(journal, 0, 7, 4, "after the tear");
            copy(directory, crashed);
        }
        flip(crashed, torn);

        try (Journal journal = resume(crashed)) {
            assertEquals(4, journal.position());
            assertEquals(5, fixture.write(journal, 0, 7, 3, "again"));
        }
        final JournalReport report = JournalVerifier.verify(crashed);
        assertNull(report.violation());
        assertEquals(5, report.positionLast());
    }

    @Test
    void aRewindForgetsLaterRecordsAndFencesEvenBehindACheckpoint() {
        final Path directory = journalWithWrites("a", 2);
        try (Journal journal = resume(directory)) {
            fixture.raise(journal, 0, "orders", 8);
            fixture.raise(journal, 1, "stock", 9);
            fixture.write(journal, 0, 8, 1, "lost");
        }
        resume(directory).close();
        assertThrows(JournalCorruptException.class, () -> JournalRewind.to(directory, 8));

        JournalRewind.to(directory, 3);

        assertNull(JournalVerifier.verifyCopy(directory).violation());
        try (Journal journal = resume(directory)) {
            assertEquals(List.of("orders token=7 last=7/1 at 1/3"), fixture.told);
            assertEquals(4, fixture.write(journal, 0, 7, 2, "again"));
        }
        final JournalReport report = JournalVerifier.verify(directory);
        assertNull(report.violation());
        assertEquals(1, report.generations());
        assertEquals(4, report.positionLast());
    }

    @Test
    void damageToSyncedRecordsIsReported() throws IOException {
        final Path directory = journalWithWrites("a", 1);
        final long synced;
        try (Journal journal = resume(directory)) {
            fixture.write(journal, 0, 7, 2, "synced");
            synced = journal.appender().lastLocator();
        }
        flip(directory, synced);
        assertEquals(
                4,
                assertThrows(JournalCorruptException.class, () -> resume(directory))
                        .position());
    }

    @Test
    void aJournalThatAnOperatorTruncatedCannotContinue() {
        final Path directory = journalWithWrites("a", 3);
        new JournalRepair(directory).cutAt(5);
        assertThrows(JournalCorruptException.class, () -> resume(directory));
    }

    @Test
    void replicatedRecordsKeepTheirFingerprintsButNotTheirChecksums() {
        final Path leader = journalWithWrites("leader", 3);
        final Path follower = root.resolve("follower");
        JournalFixture.open(follower).close();
        try (Journal journal = resume(follower)) {
            forEachAfterTheFirst(leader, record -> journal.appender().appendReplicated(record));
        }

        assertNull(JournalVerifier.verify(follower).violation());
        assertEquals(4, fingerprints(leader).size());
        assertEquals(fingerprints(leader), fingerprints(follower));
        assertNotEquals(JournalHash.of(leader, 2, 5, false), JournalHash.of(follower, 2, 5, false));
    }

    @Test
    void aSingleGatewayRefusesAJournalWithAnotherRole() {
        final Path directory = journalWithWrites("a", 1);
        JournalRole.RETIRED.store(directory);
        assertTrue(assertThrows(JournalForeignException.class, () -> JournalFixture.open(directory))
                .getMessage()
                .contains("imported into a replicated gateway"));
        JournalRole.memberOf(0xABL).store(directory);
        assertEquals("member 00000000000000ab", JournalRole.of(directory).text());
        assertThrows(JournalForeignException.class, () -> JournalFixture.open(directory));
        assertNull(JournalVerifier.verify(directory).violation());
    }

    private Path journalWithWrites(final String name, final int writes) {
        final Path directory = root.resolve(name);
        try (Journal journal = JournalFixture.open(directory)) {
            fixture.raise(journal, 0, "orders", 7);
            for (int sequence = 1; sequence <= writes; sequence++) {
                fixture.write(journal, 0, 7, sequence, "first");
            }
        }
        return directory;
    }

    private Journal resume(final Path directory) {
        return Journal.resume(JournalFixture.config(directory), fixture);
    }

    private static List<Integer> fingerprints(final Path directory) {
        final List<Integer> fingerprints = new ArrayList<>();
        final LogicalRecord logical = new LogicalRecord();
        forEachAfterTheFirst(
                directory, record -> fingerprints.add(logical.of(record).fingerprint()));
        return fingerprints;
    }

    private static void forEachAfterTheFirst(final Path directory, final RecordHandler handler) {
        try (JournalReader reader =
                Replay.of(directory).positions(2, Long.MAX_VALUE).open()) {
            int polled;
            do {
                polled = reader.poll(handler, 100);
            } while (polled > 0);
        }
    }

    private static void flip(final Path directory, final long locator) throws IOException {
        final Path segment = new JournalDirectory(directory).segmentFile(1, SegmentLocator.segment(locator));
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(SegmentLocator.offset(locator) + 60);
            file.write(0xFF);
        }
    }

    private static void copy(final Path from, final Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (final Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }
}

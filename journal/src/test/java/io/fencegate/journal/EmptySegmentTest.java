package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLog;
import io.fencegate.journal.queue.SegmentSearch;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.segment.SegmentMaker;
import io.fencegate.journal.segment.Segments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Earlier releases left segments without records between others, when a member started on a full disk. */
class EmptySegmentTest {
    private static final int LENGTH = 1 << 20;
    private static final long RESERVE_ABOVE_ANY_DISK = 1L << 60;
    private static final int LAST_SEGMENT = 9;
    private static final long POSITION_LAST = 5;

    private final JournalFixture fixture = new JournalFixture();

    @TempDir
    private Path root;

    private Path path;
    private JournalDirectory directory;
    private long journalId;

    @BeforeEach
    void createJournal() {
        path = root.resolve("journal");
        directory = new JournalDirectory(path);
        try (Journal journal = JournalFixture.open(path)) {
            fixture.raise(journal, 0, "orders", 7);
            journalId = journal.journalId();
        }
    }

    @Test
    void membersRestartedOnAFullDiskLeaveNoEmptySegment() {
        final JournalConfig full = new JournalConfig(path, LENGTH, RESERVE_ABOVE_ANY_DISK, 64 << 10);
        for (int sequence = 1; sequence <= 3; sequence++) {
            Journal.resume(full, fixture).close();
            try (Journal journal = Journal.resume(full, fixture)) {
                assertTrue(journal.isDiskFull());
                assertTrue(journal.appender().hasRoom(1), "committed records can be applied");
                fixture.write(journal, 0, 7, sequence, "value");
            }
        }
        final SegmentSearch search = new SegmentSearch(directory, journalId, Checkpoint.NONE);
        assertEquals(
                List.of(1L, 3L, 4L, 5L),
                directory.segments(1).stream()
                        .map(segment -> search.positionFirst(1, segment))
                        .toList());
        assertWhole(path);
    }

    @Test
    void singleGatewaysRestartedOnAFullDiskStayReadable() {
        final JournalConfig full = new JournalConfig(path, LENGTH, RESERVE_ABOVE_ANY_DISK, 64 << 10);
        for (int restart = 0; restart < 3; restart++) {
            Journal.open(full, fixture).close();
        }
        assertWhole(path);
    }

    @Test
    void readersSeeEveryRecord() throws IOException {
        writeWithEmptySegments();

        assertWhole(path);
        for (long from = 1; from <= POSITION_LAST; from++) {
            try (JournalReader reader =
                    Replay.of(path).positions(from, Long.MAX_VALUE).open()) {
                assertEquals(LongStream.rangeClosed(from, POSITION_LAST).boxed().toList(), positions(reader));
            }
        }
        assertEquals(
                POSITION_LAST, JournalHash.of(path, 1, POSITION_LAST, false).positionLast());
        assertNull(new JournalRepair(path).look().damage());
        final long lateNs = TimeUnit.SECONDS.toNanos(POSITION_LAST);
        assertTrue(
                TimeSearch.find(path, lateNs, lateNs, position -> {}).getLast().last() >= POSITION_LAST);
        final JournalBackup.Result backup = JournalBackup.run(path, root.resolve("backups"), progress -> {});
        assertEquals(POSITION_LAST, backup.position());
    }

    @Test
    void aMemberContinuesAfterTheLastRecord() throws IOException {
        writeWithEmptySegments();

        try (Journal journal = Journal.resume(JournalFixture.config(path), fixture)) {
            assertEquals(List.of("orders token=7 last=7/3 at 1/5"), fixture.told);
            assertNull(journal.recovered().cut());
        }
        assertWhole(path);
    }

    @Test
    void aSingleGatewayContinuesAfterAGenerationWithoutRecords() throws IOException {
        writeWithEmptySegments();
        // Reserves generation 2, like a start that is killed before its first record.
        new JournalRepair(path).cutAt(POSITION_LAST + 1);
        segments(2, 1, POSITION_LAST).close();

        try (Journal journal = Journal.open(JournalFixture.config(path), Floor.NOTHING_LOST, fixture)) {
            assertEquals(List.of("orders token=7 last=7/3 at 1/5"), fixture.told);
            assertEquals(POSITION_LAST + 1, journal.position());
        }
        assertNull(JournalVerifier.verify(path).violation());
    }

    @Test
    void checkpointsAndRetentionPassThem() throws IOException {
        writeWithEmptySegments();

        assertEquals(POSITION_LAST, JournalCheckpoint.write(path, 0).position());
        new JournalRetention(path).keepLast(0, Long.MAX_VALUE);

        assertEquals(List.of(LAST_SEGMENT), directory.segments(1));
        assertWhole(path);
    }

    @Test
    void aRewindPassesThem() throws IOException {
        writeWithEmptySegments();

        JournalRewind.to(path, POSITION_LAST - 1);

        try (Journal journal = Journal.resume(JournalFixture.config(path), fixture)) {
            assertEquals(POSITION_LAST - 1, journal.position());
        }
    }

    @Test
    void aFollowerThatWaitsAtOnePassesIt() throws IOException {
        final CachedNanoClock clock = new CachedNanoClock();
        try (Journal journal = Journal.resume(JournalFixture.config(path), fixture);
                JournalReader reader = Replay.of(path).open(clock)) {
            assertEquals(List.of(1L, 2L), positions(reader));
            append(journal.fenceLog(), 3, 3);
            clock.advance(TimeUnit.SECONDS.toNanos(1));

            assertEquals(List.of(3L), positions(reader));
        }
    }

    @Test
    void aSegmentThatLostItsRecordsIsStillDamage() throws IOException {
        writeWithEmptySegments();
        segments(1, 3, 2).close();

        assertEquals(3, JournalVerifier.verify(path).violation().position());
        assertThrows(JournalCorruptException.class, () -> Journal.resume(JournalFixture.config(path), fixture));
    }

    /** Records are in segments 1, 3, 7 and 9. Segment 2 still has its preallocated space, as after a kill. */
    private void writeWithEmptySegments() throws IOException {
        final Path original = path;
        path = root.resolve("member");
        directory = new JournalDirectory(path);
        try (Journal journal = Journal.resume(JournalFixture.config(original), fixture)) {
            JournalFloorTest.copy(original, path);
            long position = 2;
            for (int number = 3; number <= LAST_SEGMENT; number++) {
                if (number == 3 || number == 7 || number == LAST_SEGMENT) {
                    append(journal.fenceLog(), number, ++position);
                } else {
                    segments(1, number, position).close();
                }
            }
            final Path fenceLog = new JournalDirectory(original).fenceLog(directory.checkpointLast());
            Files.write(path.resolve(fenceLog.getFileName()), Files.readAllBytes(fenceLog));
        }
    }

    private void append(final FenceLog fenceLog, final int number, final long position) throws IOException {
        final int previousCrc;
        try (JournalReader reader = JournalReader.open(path)) {
            positions(reader);
            previousCrc = reader.mark().crc();
        }
        try (Segments segments = segments(1, number, position - 1)) {
            final JournalAppender appender = new JournalAppender(segments, fenceLog, 1, position - 1, previousCrc);
            appender.timestampNs(TimeUnit.SECONDS.toNanos(position));
            appender.appendAccepted(0, 7, position - 2, 0, new UnsafeBuffer(new byte[0]), 0, 0);
        }
        fenceLog.positionSynced(position);
    }

    private Segments segments(final long generation, final int number, final long positionLast) throws IOException {
        final SegmentMaker maker = new SegmentMaker(directory, journalId, generation);
        return new Segments(maker, Files.getFileStore(root), LENGTH, 0, false, positionLast, number);
    }

    private static void assertWhole(final Path journal) {
        final JournalReport report = JournalVerifier.verify(journal);
        assertNull(report.violation());
        assertEquals(POSITION_LAST, report.positionLast());
    }

    private static List<Long> positions(final JournalReader reader) {
        final List<Long> positions = new ArrayList<>();
        reader.poll(record -> positions.add(record.position()), Integer.MAX_VALUE);
        return positions;
    }
}

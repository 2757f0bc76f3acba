package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.kept.KeptList;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.queue.SegmentSearch;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retention removes what is old, and nothing that anybody needs; who reads meanwhile is told the truth. */
@Tag("system")
class JournalRetentionTest {
    private static final byte[] LARGE = new byte[60_000];
    private static final long TOKEN = 12;

    @TempDir
    Path temporary;

    private final JournalFixture fixture = new JournalFixture();
    private long sequence;

    /** Writes until the journal goes on in a segment; about 16 records to each. */
    private void fill(final Journal journal, final int segment) {
        while (journal.segment() < segment) {
            journal.tend(System.nanoTime());
            fixture.writeBytes(journal, 1, TOKEN, ++sequence, LARGE);
        }
        journal.sync();
    }

    /** An old write of a resource in the first segment, then five segments of another one's; a checkpoint at the end. */
    private Journal filled() {
        final Journal journal = fixture.openTold(temporary);
        fixture.raise(journal, 0, "old", 11);
        fixture.write(journal, 0, 11, 1, "kept for ever");
        fixture.raise(journal, 1, "busy", TOKEN);
        fill(journal, 6);
        JournalCheckpoint.write(temporary, 0);
        return journal;
    }

    private JournalRetention.Removed keepFrom(final long position) {
        return new JournalRetention(temporary).keepFrom(position);
    }

    private List<Integer> segments() {
        return new JournalDirectory(temporary).segments(1);
    }

    private static List<Long> positions(final Replay replay) {
        final List<Long> positions = new ArrayList<>();
        try (JournalReader reader = replay.open()) {
            while (reader.poll(record -> positions.add(record.position()), 100) > 0) {}
        }
        return positions;
    }

    @Test
    void theLastRecordOfEveryResourceStaysAndIsReadAfterAStart() {
        try (Journal journal = filled()) {
            final JournalRetention.Removed removed = keepFrom(Long.MAX_VALUE);
            assertEquals(5, removed.segments());
            assertTrue(removed.bytes() > 4 << 20, () -> "bytes=" + removed.bytes());
            assertEquals(List.of(6), segments(), "the checkpoint's; the old write was copied");
            fill(journal, 7);
        }
        try (Journal journal = fixture.openTold(temporary);
                StoredRecords stored = journal.openStored()) {
            assertTrue(fixture.told.contains("old token=11 last=11/1 at 1/3"), fixture.told::toString);
            final RecordView record = new RecordView();
            final long locator = locatorOfOld();
            assertTrue(stored.read(1, 3, locator, record));
            assertEquals("kept for ever", JournalFixture.text(record.bytes()));
            fixture.raise(journal, 0, "old", 13);
            fixture.write(journal, 0, 13, 1, "newer");
            journal.sync();
            JournalCheckpoint.write(temporary, 0);
            keepFrom(1);
            assertEquals(List.of(), keptFiles(), "nobody needs it any more");
            stored.closeRemoved();
            assertFalse(stored.read(1, 3, locator, record));
        }
        assertNull(JournalVerifier.verify(temporary).violation());
    }

    @Test
    void aRemovedSegmentIsReadUntilItsFileIsClosed() {
        try (Journal journal = filled();
                StoredRecords stored = journal.openStored()) {
            final Checkpoint first =
                    new SegmentSearch(new JournalDirectory(temporary), journalId(), Checkpoint.NONE).before(2);
            final RecordView record = new RecordView();
            assertTrue(stored.read(1, 1, first.locator(), record));
            keepFrom(Long.MAX_VALUE);
            assertFalse(segments().contains(1), "nobody needs it any more");
            assertTrue(stored.read(1, 1, first.locator(), record), "its file is still open, and takes up space");
            stored.closeRemoved();
            assertFalse(stored.read(1, 1, first.locator(), record));
        }
    }

    private List<KeptList.Item> keptFiles() {
        return KeptList.read(new KeptDirectory(new JournalDirectory(temporary))).items();
    }

    @Test
    void whoGoesOnByNameMissesNothingOfAResourceThatIsYoungerThanHistory() throws IOException {
        try (Journal journal = filled()) {
            keepFrom(Long.MAX_VALUE);
            fixture.raise(journal, 2, "young", 17);
            fixture.write(journal, 2, 17, 1, "one");
            journal.sync();
            final JournalMark mark;
            try (JournalReader reader = Replay.of(temporary).resource("young").open()) {
                while (reader.poll(record -> {}, 100) > 0) {}
                mark = reader.mark();
            }
            fixture.write(journal, 2, 17, 2, "two");
            journal.sync();
            assertEquals(
                    List.of(mark.position() + 1),
                    positions(Replay.of(temporary).resource("young").after(mark)));
        }
        final JournalDirectory directory = new JournalDirectory(temporary);
        final Path history = directory.trimmed(directory.trimmed().get(0));
        final byte[] bytes = Files.readAllBytes(history);
        // The last byte of the first entry's checksum, after the header of 104 bytes.
        bytes[107] ^= 1;
        Files.write(history, bytes);
        final Replay young = Replay.of(temporary).resource("young");
        assertThrows(JournalCorruptException.class, () -> positions(young), "or it would be silent of some");
    }

    private long locatorOfOld() {
        try (TrimmedHistory history = TrimmedHistory.open(new JournalDirectory(temporary))) {
            final FenceState resource = new FenceState();
            assertTrue(history.nextResource(resource));
            return resource.lastLocator();
        }
    }

    @Test
    void whatIsLeftIsReadAndVerifiedFromWhereItBegins() {
        filled().close();
        final List<Long> all = positions(Replay.of(temporary));
        final JournalHash before = JournalHash.of(temporary, 60, 70, false);

        final long wanted = 40;
        final long first = keepFrom(wanted).positionFirst();

        assertTrue(first > 20 && first <= wanted, () -> "positionFirst=" + first);
        assertEquals(all.subList((int) first - 1, all.size()), positions(Replay.of(temporary)));
        assertEquals(all.subList(59, all.size()), positions(Replay.of(temporary).positions(60, Long.MAX_VALUE)));
        assertEquals(before, JournalHash.of(temporary, 60, 70, false));
        final JournalReport report = JournalVerifier.verify(temporary);
        assertNull(report.violation());
        assertEquals(first, report.positionFirst());
        assertEquals(0, keepFrom(wanted).segments(), "nothing new");
    }

    @Test
    void itKeepsAsMuchAsIsAskedFor() throws IOException {
        filled().close();
        final JournalRetention retention = new JournalRetention(temporary);
        assertEquals(new JournalRetention.Removed(1, 0, 0), retention.keepLast(100 << 20, Long.MAX_VALUE));
        retention.keepLast(3 << 20, 1);
        assertEquals(List.of(2, 3, 4, 5, 6), segments(), "one step: the first one");
        assertTrue(retention.keepLast(3 << 20, 1).positionFirst() > 30, "the next step goes on");
        assertEquals(List.of(3, 4, 5, 6), segments(), "the last one has only just begun");
        retention.keepLast(0, Long.MAX_VALUE);
        assertEquals(List.of(6), segments());
        assertNull(JournalVerifier.verify(temporary).violation());
    }

    @Test
    void whatIsOlderThanAskedForGoes() throws IOException {
        final long openedNs = filledAt(100, 200, 300, 400);
        final JournalRetention retention = new JournalRetention(temporary);
        assertEquals(0, retention.keepSince(openedNs + 100, Long.MAX_VALUE).segments(), "the first one ends at 100");
        retention.keepSince(openedNs + 201, Long.MAX_VALUE);
        assertEquals(List.of(3, 4, 5), segments(), "the second one ends at 200");
        assertNull(JournalVerifier.verify(temporary).violation());
    }

    @Test
    void aClockThatWasWrongStopsNothingAndLetsNothingGo() throws IOException {
        final long centuryNs = TimeUnit.DAYS.toNanos(36_525);
        final long openedNs = filledAt(100, centuryNs, 200, -centuryNs / 2, 300);
        final JournalRetention retention = new JournalRetention(temporary);
        retention.keepSince(openedNs + 101, Long.MAX_VALUE);
        assertEquals(List.of(2, 3, 4, 5, 6), segments(), "the third one was begun in time to come");
        retention.keepSince(openedNs + 201, Long.MAX_VALUE);
        assertEquals(List.of(4, 5, 6), segments(), "the fifth one was begun long ago");
        assertNull(JournalVerifier.verify(temporary).violation());
    }

    /** A journal whose segments, from the second on, begin so many nanoseconds after it was opened. @return when that was */
    private long filledAt(final long... begunNs) {
        try (Journal journal = fixture.openTold(temporary)) {
            final long openedNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
            fixture.raise(journal, 0, "idle", 11);
            fixture.raise(journal, 1, "busy", TOKEN);
            for (int i = 0; i < begunNs.length; i++) {
                journal.appender().timestampNs(openedNs + begunNs[i]);
                fill(journal, i + 2);
            }
            JournalCheckpoint.write(temporary, 0);
            return openedNs;
        }
    }

    @Test
    void aStepThatWouldEndAtDamageNamesItInsteadOfStandingStill() throws IOException {
        filled().close();
        final JournalDirectory directory = new JournalDirectory(temporary);
        final SegmentSearch search = new SegmentSearch(directory, journalId(), Checkpoint.NONE);
        final long first = search.positionFirst(1, 3);
        final long offset = SegmentLocator.offset(search.before(first + 1).locator());
        final Path damaged = directory.segmentFile(1, 3);
        final byte[] bytes = Files.readAllBytes(damaged);
        bytes[(int) offset + 1000] ^= 1;
        Files.write(damaged, bytes);
        assertEquals(0, search.positionFirst(1, 3), "damaged");

        final JournalRetention retention = new JournalRetention(temporary);
        retention.keepLast(0, 1);
        final JournalCorruptException named =
                assertThrows(JournalCorruptException.class, () -> retention.keepLast(0, 1));
        assertEquals(first, named.position());
    }

    @Test
    void aCutSaysWhatItTakesWhereTheRecordBeforeIsGone() {
        final long last;
        try (Journal journal = fixture.openTold(temporary)) {
            fixture.raise(journal, 0, "slow", 11);
            fixture.write(journal, 0, 11, 1, "removed, for it is not the last one");
            fixture.raise(journal, 1, "busy", TOKEN);
            fill(journal, 4);
            last = fixture.write(journal, 0, 11, 2, "cut");
            journal.sync();
            JournalCheckpoint.write(temporary, 0);
        }
        assertEquals(3, keepFrom(Long.MAX_VALUE).segments());

        final JournalLoss loss = new JournalRepair(temporary).cutAt(last);

        assertEquals(List.of(new JournalLoss.OfResource("slow", 1, 11, 2, true)), loss.resources());
        try (Journal journal = fixture.openTold(temporary)) {
            assertEquals(
                    "the last record of a resource is missing: name=slow",
                    JournalVerifier.verify(temporary).violation().reason());
            fixture.write(journal, 0, 11, 2, "written again");
            assertNull(JournalVerifier.verify(temporary).violation());
        }
    }

    @Test
    void whatAStartHasCutIsNoMeasureOfWhatIsOld() throws IOException {
        final Path killed = temporary.resolve("killed");
        final JournalDirectory directory = new JournalDirectory(killed);
        try (Journal journal = fixture.openTold(temporary.resolve("journal"))) {
            fixture.raise(journal, 0, "idle", 11);
            fixture.raise(journal, 1, "busy", TOKEN);
            journal.tend(System.nanoTime());
            journal.sync();
            fixture.write(journal, 1, TOKEN, 1, "torn");
            for (int i = 2; journal.segment() < 2; i++) {
                fixture.write(
                        journal, 1, TOKEN, i, "many small ones, so that the next segment begins at a high position");
            }
            JournalFloorTest.copy(temporary.resolve("journal"), killed);
        }
        final byte[] bytes = Files.readAllBytes(directory.segmentFile(1, 1));
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("torn")] ^= 1;
        Files.write(directory.segmentFile(1, 1), bytes, StandardOpenOption.WRITE);
        try (Journal journal = fixture.openTold(killed)) {
            assertEquals(3, journal.recovered().position());
            fill(journal, 5);
            JournalCheckpoint.write(killed, 0);
        }
        long length = Files.size(directory.segmentFile(1, 2));
        for (final int segment : directory.segments(2)) {
            length += Files.size(directory.segmentFile(2, segment));
        }

        new JournalRetention(killed).keepLast(length, Long.MAX_VALUE);

        assertEquals(List.of(1, 2, 3, 4, 5), directory.segments(2), "so much was to be kept");
        assertNull(JournalVerifier.verify(killed).violation());
    }

    private long journalId() {
        try (FenceLogFiles fenceLog = FenceLogFiles.open(new JournalDirectory(temporary))) {
            return fenceLog.journalId();
        }
    }

    @Test
    void aCrashBeforeTheFilesAreGoneHarmsNothing() throws IOException {
        filled().close();
        final Path removed = temporary.resolve("removed");
        final JournalDirectory directory = new JournalDirectory(temporary);
        JournalCheckpointTest.copy(directory.generation(1), removed);
        keepFrom(Long.MAX_VALUE);
        for (int segment = 3; segment <= 5; segment++) {
            JournalCheckpointTest.copy(
                    removed.resolve(directory.segment(1, segment).getFileName()), directory.segment(1, segment));
        }
        Files.delete(directory.segmentFile(1, 4));

        assertNull(JournalVerifier.verify(temporary).violation());
        try (Journal journal = fixture.openTold(temporary)) {
            assertEquals(2, journal.generation());
        }
        assertNull(JournalVerifier.verify(temporary).violation());
        keepFrom(1);
        assertEquals(List.of(6), segments(), "the next one removes what was left");
    }

    @Test
    void whatIsMissingWithoutRetentionIsNamed() throws IOException {
        filled().close();
        final JournalDirectory directory = new JournalDirectory(temporary);
        final long first = keepFrom(40).positionFirst();
        final int segment = segments().get(2);
        directory.deleteSegment(1, segment);
        final JournalCorruptException missing =
                JournalVerifier.verify(temporary).violation();
        assertTrue(missing.position() > first && missing.reason().contains("not contiguous"), missing::getMessage);
    }

    @Test
    void aMissingLastRecordIsNamed() throws IOException {
        filled().close();
        keepFrom(Long.MAX_VALUE);
        final KeptDirectory kept = new KeptDirectory(new JournalDirectory(temporary));
        Files.delete(kept.file(keptFiles().get(0).id()));
        final JournalCorruptException missing =
                JournalVerifier.verify(temporary).violation();
        assertEquals(3, missing.position());
        assertEquals("a kept file is missing", missing.reason());
    }

    @Test
    void whatIsDamagedIsNotRemoved() throws IOException {
        filled().close();
        final Path damaged = new JournalDirectory(temporary).segmentFile(1, 3);
        final byte[] bytes = Files.readAllBytes(damaged);
        bytes[bytes.length / 2] ^= 1;
        Files.write(damaged, bytes);
        assertThrows(JournalCorruptException.class, () -> keepFrom(Long.MAX_VALUE));
        assertEquals(List.of(1, 2, 3, 4, 5, 6), segments());
    }

    @Test
    void whoReadsMeanwhileHearsOfItOnlyWhereItIsMissing() {
        try (Journal journal = filled();
                JournalReader late = JournalReader.open(temporary);
                JournalReader early = JournalReader.open(temporary)) {
            assertEquals(5, late.poll(record -> {}, 5));
            while (early.poll(record -> {}, 100) > 0) {}
            final long end = early.position();

            final long first = keepFrom(Long.MAX_VALUE).positionFirst();
            fill(journal, 7);

            assertTrue(early.poll(record -> assertEquals(end + 1, record.position()), 1) > 0);
            final JournalTrimmedException trimmed = assertThrows(JournalTrimmedException.class, () -> {
                while (true) {
                    late.poll(record -> {}, 100);
                }
            });
            assertEquals(first, trimmed.positionFirst());
            final String behindTheGap =
                    new JournalDirectory(temporary).segmentFile(1, 6).toString();
            assertEquals(behindTheGap, late.file(), "it did not search the rest of the journal");
            assertThrows(
                    JournalTrimmedException.class,
                    () -> Replay.of(temporary).after(late.mark()).open());
        }
    }

    @Test
    void aDryRunPredictsTheRemovalAndChangesNothing() throws IOException {
        try (Journal journal = filled()) {
            fill(journal, 8);
        }
        final List<String> files = listing();
        final JournalRetention.Removed predicted =
                JournalRetention.dryRun(temporary).keepLast(0, Long.MAX_VALUE);
        assertEquals(files, listing());
        assertEquals(7, predicted.segments());

        JournalCheckpoint.write(temporary, 0);
        assertEquals(predicted, JournalRetention.dryRun(temporary).keepLast(0, Long.MAX_VALUE));
        assertEquals(predicted, new JournalRetention(temporary).keepLast(0, Long.MAX_VALUE));
    }

    private List<String> listing() throws IOException {
        try (Stream<Path> files = Files.walk(temporary)) {
            return files.map(file -> file + " " + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }
}

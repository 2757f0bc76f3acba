package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.JournalLoss.OfResource;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator looks at damage that a start refuses to pass over, and cuts it. */
class JournalRepairTest {
    @TempDir
    Path temporary;

    private final JournalFixture fixture = new JournalFixture();
    private Path journal;
    private JournalRepair repair;

    /** Positions: 1 start, 2 and 3 fences, 4 to 6 writes; 7 start, 8 fence, 9 write. */
    @BeforeEach
    void write() {
        journal = temporary.resolve("journal");
        repair = new JournalRepair(journal);
        try (Journal first = fixture.openTold(journal)) {
            fixture.raise(first, 0, "orders", 11);
            fixture.raise(first, 1, "stock", 12);
            fixture.write(first, 0, 11, 1, "first payload");
            fixture.write(first, 1, 12, 1, "second payload");
            fixture.write(first, 0, 11, 2, "third payload");
        }
    }

    private void damage(final long generation, final String payload) throws IOException {
        final Path file = new JournalDirectory(journal).segmentFile(generation, 1);
        final String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertTrue(text.contains(payload), payload);
        Files.writeString(
                file,
                text.replace(payload, payload.toUpperCase()),
                StandardCharsets.ISO_8859_1,
                StandardOpenOption.WRITE);
    }

    @Test
    void whatIsIntactNeedsNothing() {
        assertNull(repair.look().damage());
    }

    @Test
    void whatTheFirstStartOfAllTimesWasWritingNeedsNoCut() throws IOException {
        final Path first = journal.resolveSibling("first");
        fixture.openTold(first).close();
        final long[] locator = {0};
        try (JournalReader reader = JournalReader.open(first)) {
            reader.poll(record -> locator[0] = record.locator(), 1);
        }
        final JournalDirectory directory = new JournalDirectory(first);
        // Neither was the record whole on disk, nor does the fence log tell of any sync.
        final byte[] segment = Files.readAllBytes(directory.segmentFile(1, 1));
        segment[(int) SegmentLocator.offset(locator[0]) + 60] ^= 1;
        Files.write(directory.segmentFile(1, 1), segment);
        final byte[] log = Files.readAllBytes(directory.fenceLog(1));
        Arrays.fill(log, 512, 1024, (byte) 0);
        Files.write(directory.fenceLog(1), log);

        final JournalRepair.Finding finding = new JournalRepair(first).look();
        assertTrue(finding.isMendedByStart());
        assertEquals(0, finding.loss().records());
        fixture.openTold(first).close();
    }

    @Test
    void aCutLosesWhatItSaidKeepsACopyAndEveryFence() throws IOException {
        damage(1, "second payload");
        assertThrows(JournalCorruptException.class, () -> fixture.openTold(journal));

        final JournalRepair.Finding finding = repair.look();

        assertEquals(5, finding.damage().position());
        assertFalse(finding.isMendedByStart());
        assertEquals(new JournalLoss(5, 6, 1, List.of(new OfResource("orders", 1, 11, 2, false)), 0), finding.loss());
        assertEquals(1, finding.loss().unreadable());

        assertEquals(finding.loss(), repair.cutAt(5));

        assertNull(repair.look().damage());
        try (Stream<Path> aside = Files.list(journal.resolve("aside"))) {
            final String kept = Files.readString(aside.findFirst().orElseThrow(), StandardCharsets.ISO_8859_1);
            assertTrue(kept.contains("SECOND PAYLOAD") && kept.contains("third payload"), kept);
        }
        try (Journal again = fixture.openTold(journal)) {
            assertEquals(List.of("orders token=11 last=11/1 at 1/4", "stock token=12"), fixture.told);
            assertEquals(6, fixture.write(again, 1, 12, 1, "again"));
        }
        assertTrue(
                JournalVerifier.verify(journal).isIntact(),
                () -> "" + JournalVerifier.verify(journal).violation());
    }

    @Test
    void aCutTakesYoungerGenerationsWithItAndNeverAWriterThatLives() throws IOException {
        try (Journal second = fixture.openTold(journal)) {
            fixture.raise(second, 0, "orders", 13);
            fixture.write(second, 0, 13, 1, "fourth payload");
            assertThrows(JournalInUseException.class, () -> repair.cutAt(8));
        }
        assertThrows(IllegalArgumentException.class, () -> repair.cutAt(1), "nothing would be left");
        assertThrows(JournalCorruptException.class, () -> repair.cutAt(100));

        final JournalLoss lost = repair.cutAt(7);

        assertEquals(List.of(new OfResource("orders", 1, 13, 1, false)), lost.resources());
        assertEquals(0, lost.floor(), "the fence log knows it");
        try (Journal again = fixture.openTold(journal)) {
            assertEquals("orders token=13 last=11/2 at 1/6", fixture.told.get(0));
            assertEquals(3, again.recovered().checkpoint().generationLast());
        }
        assertTrue(
                JournalVerifier.verify(journal).isIntact(),
                () -> "" + JournalVerifier.verify(journal).violation());
    }

    @Test
    void nothingIsCutBehindDamageThatWouldStay() throws IOException {
        damage(1, "second payload");
        assertThrows(JournalCorruptException.class, () -> repair.cutAt(6), "the record before is damaged");
        assertEquals(5, repair.look().damage().position(), "nothing was changed");
    }

    @Test
    void theNextRecordVouchesForADamagedOneAtTheCheckpointsEnd() throws IOException {
        try (Journal second = fixture.openTold(journal)) {
            fixture.raise(second, 0, "orders", 13);
        }
        damage(1, "third payload");

        assertNull(repair.look().damage());
        try (Journal third = fixture.openTold(journal)) {
            assertEquals(List.of("orders token=13 last=11/2 at 1/6", "stock token=12 last=12/1 at 1/5"), fixture.told);
            assertEquals(6, third.recovered().passed().position());
        }
        final JournalReport report = JournalVerifier.verify(journal);
        assertEquals(6, report.violation().position(), "an audit names it");
    }

    @Test
    void aDamagedLengthAtTheCheckpointsEndDoesNotHideTheNextRecord() throws IOException {
        final long locator;
        try (Journal second = fixture.openTold(journal)) {
            fixture.raise(second, 0, "orders", 13);
            locator = second.appender().lastLocator();
            second.sync();
            JournalCheckpoint.write(journal, 0);
            fixture.write(second, 0, 13, 1, "fourth payload");
        }
        try (FileChannel file =
                FileChannel.open(new JournalDirectory(journal).segmentFile(2, 1), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {-1, -1, -1, -1}), SegmentLocator.offset(locator));
        }
        try (Journal third = fixture.openTold(journal)) {
            assertEquals("orders token=13 last=13/1 at 2/9", fixture.told.get(0));
            assertEquals(8, third.recovered().passed().position());
        }
    }

    @Test
    void aDamagedRecordAtTheCheckpointsEndIsCutWhereNothingVouchesForIt() throws IOException {
        assertEquals(6, JournalCheckpoint.write(journal, 0).position());
        damage(1, "third payload");
        final JournalCorruptException stopped =
                assertThrows(JournalCorruptException.class, () -> fixture.openTold(journal));
        assertEquals(6, stopped.position());
        assertTrue(stopped.reason().startsWith("checksum mismatch"), stopped.reason());
        assertThrows(JournalCorruptException.class, () -> repair.cutAt(7), "the damage would stay");

        final JournalRepair.Finding finding = repair.look();
        assertEquals(6, finding.damage().position());
        assertEquals(
                new JournalLoss(6, 6, 0, List.of(), 0), finding.loss(), "what was on disk is lost, though unreadable");
        assertEquals(finding.loss(), repair.cutAt(6));

        try (Journal again = fixture.openTold(journal)) {
            assertEquals(List.of("orders token=11 last=11/1 at 1/4", "stock token=12 last=12/1 at 1/5"), fixture.told);
            assertEquals(7, fixture.write(again, 0, 11, 2, "again"));
        }
        assertNull(JournalVerifier.verify(journal).violation());
    }

    @Test
    void aCutBehindTheCheckpointKeepsTheFencesThatOnlyItKnows() throws IOException {
        try (Journal second = fixture.openTold(journal)) {
            fixture.raise(second, 0, "orders", 13);
            fixture.raise(second, 2, "late", 14);
            second.sync();
            JournalCheckpoint.write(journal, 0);
        }
        final JournalLoss lost = repair.cutAt(5);

        assertEquals(0, lost.floor(), "no fence is lost");
        try (Journal again = fixture.openTold(journal)) {
            assertEquals(List.of("orders token=13 last=11/1 at 1/4", "stock token=12", "late token=14"), fixture.told);
            assertEquals(
                    8, fixture.write(again, 2, 14, 1, "again"), "5 is the start, and two fences are journaled again");
        }
        assertNull(JournalVerifier.verify(journal).violation());
    }

    @Test
    void whatMissesBeforeTheCheckpointsEndIsFoundAndCut() throws IOException {
        try (Journal second = fixture.openTold(journal)) {
            fixture.raise(second, 0, "orders", 13);
        }
        damage(1, "second payload");
        final JournalDirectory directory = new JournalDirectory(journal);
        try (FileChannel file = FileChannel.open(directory.segmentFile(2, 1), StandardOpenOption.WRITE)) {
            file.truncate(0);
        }
        damage(1, "third payload");

        assertEquals(5, repair.look().damage().position(), "the first one");
        repair.cutAt(5);
        fixture.openTold(journal).close();
        assertEquals(List.of("orders token=13 last=11/1 at 1/4", "stock token=12"), fixture.told);
    }

    @Test
    void aCutThatWasKilledIsFinishedByTheNextStart() throws IOException {
        try (Journal second = fixture.openTold(journal)) {
            fixture.raise(second, 0, "orders", 13);
            fixture.write(second, 0, 13, 1, "fourth payload");
        }
        cutAndBeKilled(7);
        try (Journal third = fixture.openTold(journal)) {
            assertEquals("orders token=13 last=11/2 at 1/6", fixture.told.get(0));
            assertEquals(9, fixture.write(third, 0, 13, 1, "fifth payload"));
        }
        assertNull(JournalVerifier.verify(journal).violation());

        cutAndBeKilled(5);
        fixture.openTold(journal).close();
        assertEquals("orders token=13 last=11/1 at 1/4", fixture.told.get(0));
        assertNull(JournalVerifier.verify(journal).violation());
    }

    @Test
    void whatNoReplayReadsStaysWhereItStands() throws IOException {
        damage(1, "second payload");
        cutAndBeKilled(5);
        fixture.openTold(journal).close();
        final Path segment = new JournalDirectory(journal).segmentFile(1, 1);
        assertTrue(Files.readString(segment, StandardCharsets.ISO_8859_1).contains("third payload"));
        assertNull(JournalVerifier.verify(journal).violation());
    }

    @Test
    void whatAKilledCutHasLeftDoesNotTellWhatWasOnDisk() throws IOException {
        fixture.openTold(journal).close();
        damage(1, "second payload");
        cutAndBeKilled(5);
        try (Journal third = fixture.openTold(journal)) {
            assertEquals(5, third.position(), "the second generation began at 7, behind 6 records on disk");
            assertNull(JournalVerifier.verify(journal).violation());
        }
    }

    @Test
    void aSegmentThatHasLostItsHeaderIsKeptAsideToo() throws IOException {
        final long last;
        try (Journal second = fixture.openTold(journal)) {
            int sequence = 3;
            while (second.segment() < 2) {
                fixture.writeBytes(second, 0, 11, sequence++, new byte[60_000]);
            }
            last = second.position() - 1;
            for (int i = 0; i < 5; i++) {
                fixture.writeBytes(second, 0, 11, sequence++, new byte[60_000]);
            }
            fixture.write(second, 0, 11, sequence, "late payload");
        }
        final Path segment = new JournalDirectory(journal).segmentFile(2, 2);
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(256 << 10), 0);
        }
        assertEquals(last + 1, repair.look().damage().position());

        repair.cutAt(last + 1);

        final Path aside = journal.resolve("aside/gen-000000000002-from-" + (last + 1) + "-seg-000002");
        assertTrue(Files.readString(aside, StandardCharsets.ISO_8859_1).contains("late payload"));
        assertNull(JournalVerifier.verify(journal).violation());
    }

    @Test
    void aCutBuildsOnNothingThatMayNotBeOnDisk() throws IOException {
        final Path killed = temporary.resolve("killed");
        final JournalDirectory directory = new JournalDirectory(killed);
        final long last;
        try (Journal second = fixture.openTold(journal)) {
            second.sync();
            for (int sequence = 3; second.segment() < 2; sequence++) {
                fixture.writeBytes(second, 0, 11, sequence, new byte[60_000]);
            }
            last = second.position();
            JournalCheckpointTest.copy(journal, killed);
        }
        final FileTime unwritten = FileTime.fromMillis(0);
        Files.setLastModifiedTime(directory.segmentFile(2, 1), unwritten);

        new JournalRepair(killed).cutAt(last);

        assertNotEquals(unwritten, Files.getLastModifiedTime(directory.segmentFile(2, 1)), "it was written again");
    }

    /** What a cut removes last is still there when it is killed before that. */
    private void cutAndBeKilled(final long position) throws IOException {
        final JournalDirectory directory = new JournalDirectory(journal);
        final Path before = temporary.resolve("before-" + position);
        JournalCheckpointTest.copy(journal, before);
        repair.cutAt(position);
        for (final long generation : new JournalDirectory(before).generations()) {
            IoUtil.delete(directory.generation(generation).toFile(), true);
            JournalCheckpointTest.copy(
                    new JournalDirectory(before).generation(generation), directory.generation(generation));
        }
    }
}

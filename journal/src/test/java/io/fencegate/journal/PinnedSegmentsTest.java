package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.chain.ChainAudit;
import io.fencegate.journal.chain.ChainReport;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retention in the journal of an upgraded member, before and after its leader has assigned the offsets. */
class PinnedSegmentsTest {
    static final Path GOLDEN = Path.of(System.getProperty("root.directory"))
            .resolve("journal/src/test/resources/golden/journal-2-schema-3.txt");

    private static final int LOG = 2;
    private static final int BUSY = 3;
    private static final long TOKEN = 20;
    private static final long INCARNATION = 999;

    private final JournalFixture fixture = new JournalFixture();

    @TempDir
    private Path path;

    private JournalDirectory directory;
    private Journal journal;
    private long sequence;

    @BeforeEach
    void startMember() throws IOException {
        DirectoryText.restore(Files.readAllLines(GOLDEN), path);
        directory = new JournalDirectory(path);
        journal = Journal.resume(JournalFixture.config(path), fixture);
        fixture.raise(journal, LOG, "log", TOKEN);
        fixture.raise(journal, BUSY, "busy", TOKEN);
        fixture.write(journal, LOG, TOKEN, 1, "a");
        fixture.write(journal, LOG, TOKEN, 2, "b");
    }

    @AfterEach
    void close() {
        journal.close();
        assertNull(JournalVerifier.verify(path).violation());
        assertInstanceOf(ChainReport.Same.class, verifyChain());
    }

    private ChainReport verifyChain() {
        return ChainAudit.verify(
                path, ChainAudit.hash(path, 1, Long.MAX_VALUE, false).orElseThrow(), false);
    }

    @Test
    void theHashChainCoversARecordThatPinsItsSegment() throws IOException {
        final long position = fixture.write(journal, LOG, TOKEN, 3, "pinned");
        nextSegment();
        retain();
        assertEquals(List.of(), KeptFixture.list(path).items());

        Forger.changeSurvivor(path, position);
        assertEquals(
                position,
                assertInstanceOf(ChainReport.Differs.class, verifyChain()).positionFirst());
        // The same change again undoes it.
        Forger.changeSurvivor(path, position);
    }

    @Test
    void aLastRecordPinsItsSegmentUntilTheJournalIsNumbered() throws IOException {
        final int pinned = journal.segment();
        nextSegment();
        retain();
        assertTrue(segments().contains(pinned));
        assertFalse(segments().contains(pinned + 1));
        assertEquals(List.of(), KeptFixture.list(path).items());
        assertNull(JournalVerifier.verify(path).violation());

        assign(LOG, 1, 7, INCARNATION);
        assign(RecordView.NO_HANDLE, 0, 0, 0);
        journal.appender().appendTrimmed(LOG, TOKEN, 0);
        fixture.write(journal, LOG, TOKEN, 3, "c");
        nextSegment();
        checkpoint();
        final JournalRetention.Removed predicted = JournalRetention.dryRun(path).keepFrom(Long.MAX_VALUE);
        assertEquals(predicted, new JournalRetention(path).keepFrom(Long.MAX_VALUE));
        assertEquals(journal.segment(), segments().get(0));
        assertEquals(List.of("6 b", "7 c"), keptRecords(1, 8));
    }

    @Test
    void aMissingPinnedSegmentIsNamed() throws IOException {
        final int pinned = journal.segment();
        retain();
        final Path file = directory.segmentFile(journal.generation(), pinned);
        Files.move(file, path.resolve("moved"));
        assertEquals(
                "the last record of a resource is missing: name=log",
                JournalVerifier.verify(path).violation().reason());
        Files.move(path.resolve("moved"), file);
    }

    @Test
    void recordsBeforeAndBetweenAssignmentsAreKeptUnderTheFinalOffsets() {
        assign(LOG, 0, 50, 888);
        fixture.write(journal, LOG, TOKEN, 3, "c");
        nextSegment();
        nextSegment();
        assign(LOG, 1, 5, INCARNATION);
        assign(RecordView.NO_HANDLE, 0, 0, 0);
        journal.appender().appendTrimmed(LOG, TOKEN, 0);
        fixture.write(journal, LOG, TOKEN, 4, "d");
        nextSegment();
        checkpoint();
        final JournalRetention retention = new JournalRetention(path);
        for (int step = 0; step < 8; step++) {
            retention.keepLast(0, 1);
        }
        assertEquals(List.of("2 a", "3 b", "4 c", "5 d"), keptRecords(1, 6));
    }

    @Test
    void aLaterMarkNeedsNoSecondReplayToFindItsAssignment() throws IOException {
        final int late = BUSY + 1;
        nextSegment();
        fixture.raise(journal, late, "late", TOKEN);
        fixture.write(journal, late, TOKEN, 1, "x");
        fixture.write(journal, late, TOKEN, 2, "y");
        final long afterLate = journal.position();
        nextSegment();
        final long second = journal.position();
        nextSegment();
        final Path replayed = directory.segmentFile(journal.generation(), journal.segment());
        nextSegment();
        assign(LOG, 0, 2, INCARNATION);
        assign(late, 1, 9, INCARNATION);
        assign(RecordView.NO_HANDLE, 0, 0, 0);
        journal.appender().appendTrimmed(LOG, TOKEN, 0);
        checkpoint();
        final JournalRetention retention = new JournalRetention(path);
        retention.keepFrom(afterLate);
        assertEquals(List.of("0 a", "1 b"), keptRecords(0, 2));

        journal.appender().appendTrimmed(late, TOKEN, 0);
        Files.move(replayed, path.resolve("moved"));
        try {
            retention.keepFrom(second);
        } finally {
            Files.move(path.resolve("moved"), replayed);
        }
        assertEquals(List.of("7 x", "8 y"), keptRecords(late, 1, 9));
    }

    @Test
    void aMarkAfterACheckpointThatIsNotNumberedPostponesRetention() {
        nextSegment();
        checkpoint();
        assign(LOG, 0, 2, INCARNATION);
        assign(RecordView.NO_HANDLE, 0, 0, 0);
        journal.appender().appendTrimmed(LOG, TOKEN, 0);
        assertEquals(1, new JournalRetention(path).keepFrom(Long.MAX_VALUE).positionFirst());
        retain();
        assertEquals(List.of("0 a", "1 b"), keptRecords(0, 2));
    }

    @Test
    void aMemberDoesNotRewindToBeforeTheOffsetsOfItsKeptFiles(@TempDir final Path other) throws IOException {
        nextSegment();
        checkpoint();
        final long provisional = journal.position();
        assign(LOG, 1, 7, INCARNATION);
        assign(RecordView.NO_HANDLE, 0, 0, 0);
        checkpoint();
        new JournalRetention(path).keepFrom(provisional);

        final Path copy = other.resolve("journal");
        JournalFloorTest.copy(path, copy);
        assertThrows(JournalCorruptException.class, () -> JournalRewind.to(copy, provisional));
    }

    private List<String> keptRecords(final long offsetTrimmed, final long offsetEnd) {
        return keptRecords(LOG, offsetTrimmed, offsetEnd);
    }

    private List<String> keptRecords(final int handle, final long offsetTrimmed, final long offsetEnd) {
        final List<String> records = new ArrayList<>();
        final RecordView record = new RecordView();
        try (KeptRecords kept = new KeptRecords(directory, journal.journalId())) {
            kept.refresh();
            for (long offset = kept.offsetFirst(handle, INCARNATION, offsetTrimmed, offsetEnd);
                    kept.read(handle, INCARNATION, offset, record);
                    offset++) {
                records.add(offset + " " + JournalFixture.text(record.bytes()));
            }
        }
        return records;
    }

    private void assign(final int handle, final long trimmed, final long next, final long incarnation) {
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(JournalLimits.FENCE_LENGTH_MAX));
        final RecordView record = new RecordView();
        final int length = new RecordEncoder()
                .wrap(buffer, 0)
                .head(journal.position() + 1, 0, 0, 0)
                .encodeOffsetsAssigned(handle, handle < 0 ? 0 : TOKEN, trimmed, next, incarnation);
        new RecordAdapter().decode(buffer, 0, length, record);
        journal.appender().appendReplicated(record);
    }

    private void nextSegment() {
        for (final int segment = journal.segment(); journal.segment() == segment; ) {
            fixture.writeBytes(journal, BUSY, TOKEN, ++sequence, new byte[60_000]);
        }
        fixture.write(journal, BUSY, TOKEN, ++sequence, "last");
    }

    private void checkpoint() {
        journal.sync();
        JournalCheckpoint.write(path, 0);
    }

    private void retain() {
        nextSegment();
        checkpoint();
        new JournalRetention(path).keepFrom(Long.MAX_VALUE);
    }

    private List<Integer> segments() {
        return directory.segments(journal.generation());
    }
}

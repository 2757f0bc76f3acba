package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.WireLimits;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After any fault, the journal has all of an atomic batch or none (S9). */
class JournalBatchTest {
    private static final int PAGE_LENGTH = 4096;
    private static final long TOKEN = 7;

    private final JournalFixture fixture = new JournalFixture();

    @TempDir
    private Path root;

    @Test
    void noReaderSyncOrCheckpointSeesABatchBeforeItsLastRecord() {
        try (Journal journal = start();
                JournalReader reader = JournalReader.open(path())) {
            assertEquals(2, read(reader).size());
            fixture.beginBatch(journal, 4, 10);
            for (int sequence = 1; sequence <= 3; sequence++) {
                fixture.inBatch(journal, 0, TOKEN, sequence, payload(10));
            }

            assertEquals(List.of(), read(reader));
            assertNull(reader.cut(), "a batch that is being appended is no damage");
            assertEquals(2, journal.sync());
            assertEquals(2, JournalCheckpoint.write(path(), 0).position());
            assertThrows(IllegalStateException.class, () -> fixture.write(journal, 0, TOKEN, 4, "between"));

            fixture.inBatch(journal, 0, TOKEN, 4, payload(10));
            assertEquals(List.of("3 0/4", "4 1/4", "5 2/4", "6 3/4"), read(reader));
            assertEquals(6, journal.sync());
        }
    }

    @Test
    void aFollowerOfARunningWriterOnlyEverStopsBetweenBatches() {
        try (Journal journal = start();
                JournalReader reader = JournalReader.open(path())) {
            final CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < 300; i++) {
                    fixture.batch(journal, 0, TOKEN, 1 + 100 * i, 100, payload(100));
                }
            });
            while (reader.position() < 30_002 && !writer.isCompletedExceptionally()) {
                read(reader);
                assertEquals(2, reader.position() % 100);
                assertNull(reader.cut());
            }
            writer.join();
            assertTrue(journal.segment() > 3);
        }
    }

    @Test
    void aPlainWriteAfterABatchOrAChunkHasNeitherBatchNorFlags() {
        try (Journal journal = start()) {
            fixture.batch(journal, 0, TOKEN, 1, 2, payload(10));
            fixture.write(journal, 0, TOKEN, 3, "plain");
            journal.appender().beginBatch(1, 10, RecordView.FLAG_CHUNK);
            fixture.inBatch(journal, 0, TOKEN, 4, payload(10));
            fixture.batch(journal, 0, TOKEN, 5, 1, payload(10));
        }
        try (JournalReader reader = Replay.of(path()).positions(4, 7).open()) {
            assertEquals(List.of("4 1/2", "5 0/1", "6 0/1 flags=1", "7 0/1"), read(reader));
        }
    }

    @Test
    void aKillInsideABatchLeavesNothingOfIt() throws IOException {
        final Path killed = root.resolve("killed");
        try (Journal journal = start()) {
            fixture.beginBatch(journal, 3, 10);
            fixture.inBatch(journal, 0, TOKEN, 1, payload(10));
            fixture.inBatch(journal, 0, TOKEN, 2, payload(10));
            JournalFloorTest.copy(path(), killed);
        }
        assertRecovers(killed, 2, false);
        // A process that stops after an error closes the journal with the batch unfinished.
        assertRecovers(path(), 2, true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void powerLossKeepsABatchOnlyWithAllItsPages(final boolean isMember) throws IOException {
        final Path image = root.resolve("image");
        final long[] locators = new long[4];
        try (Journal journal = start()) {
            journal.sync();
            fixture.beginBatch(journal, 3, 2800);
            for (int i = 0; i < 3; i++) {
                fixture.inBatch(journal, 0, TOKEN, i + 1, payload(2800));
                locators[i] = journal.appender().lastLocator();
            }
            fixture.write(journal, 0, TOKEN, 4, "later");
            locators[3] = journal.appender().lastLocator();
            JournalFloorTest.copy(path(), image);
        }
        final long begin = SegmentLocator.offset(locators[0]);
        final int pages = (int) ((SegmentLocator.offset(locators[3]) - 1) / PAGE_LENGTH - begin / PAGE_LENGTH + 1);
        assertTrue(pages >= 3);
        for (int lost = 0; lost < 1 << pages; lost++) {
            final Path copy = root.resolve("lost-" + lost);
            JournalFloorTest.copy(image, copy);
            for (int page = 0; page < pages; page++) {
                final long from = Math.max(begin, (begin / PAGE_LENGTH + page) * PAGE_LENGTH);
                if ((lost >> page & 1) != 0) {
                    overwrite(copy, locators[0], from - begin, new byte[(int) (PAGE_LENGTH - from % PAGE_LENGTH)]);
                }
            }
            assertRecovers(copy, lost == 0 ? 6 : 2, isMember);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTornBatchThatBeginsASegmentIsRemoved(final boolean isMember) throws IOException {
        final Path copy = root.resolve("copy");
        try (Journal journal = start()) {
            fixture.batch(journal, 0, TOKEN, 1, 16, payload(64 << 10));
            assertEquals(2, journal.segment());
            JournalFloorTest.copy(path(), copy);
            overwrite(copy, journal.appender().lastLocator(), 0, new byte[PAGE_LENGTH]);
        }
        assertRecovers(copy, 2, isMember);
    }

    @ParameterizedTest
    @CsvSource({"1048576, 1000", "1048576, 16", "1441792, 1000", "2097152, 1000"})
    void theLongestBatchFitsEverySegmentLengthAndStaysInOneSegment(final int segmentLength, final int count) {
        final byte[] payload = payload(WireLimits.BATCH_LENGTH_MAX / count);
        try (Journal journal = Journal.open(new JournalConfig(path(), segmentLength, 0, 64 << 10), fixture)) {
            fixture.raise(journal, 0, "orders", TOKEN);
            for (int i = 0; i < 3; i++) {
                fixture.batch(journal, 0, TOKEN, 1 + i * (count + 1L), count, payload);
                fixture.write(journal, 0, TOKEN, (i + 1) * (count + 1L), "plain");
            }
            assertThrows(
                    IllegalArgumentException.class, () -> journal.appender().beginBatch(1001, 0, 0));
            assertThrows(
                    IllegalArgumentException.class, () -> journal.appender().beginBatch(17, (1 << 20) + 1, 0));
        }
        final JournalReport report = JournalVerifier.verify(path());
        assertNull(report.violation());
        assertEquals(3 * (count + 1L), report.writesAccepted());
    }

    @Test
    void damageToASyncedBatchIsRepairedFromItsFirstRecord() throws IOException {
        final long locator;
        try (Journal journal = start()) {
            fixture.batch(journal, 0, TOKEN, 1, 3, payload(10));
            locator = journal.appender().lastLocator();
        }
        overwrite(path(), locator, 85, new byte[1]);
        final JournalRepair repair = new JournalRepair(path());

        assertEquals(3, JournalVerifier.verify(path()).violation().position());
        assertThrows(JournalCorruptException.class, () -> JournalFixture.open(path()));
        final JournalRepair.Finding finding = repair.look();
        assertFalse(finding.isMendedByStart());
        assertEquals(3, finding.loss().positionFirst());
        assertEquals(2, finding.loss().records());
        assertThrows(JournalCorruptException.class, () -> repair.cutAt(5));

        repair.cutAt(3);
        assertRecovers(path(), 2, false);
    }

    @Test
    void repairAndRewindRefuseToSplitABatch() {
        try (Journal journal = start()) {
            fixture.batch(journal, 0, TOKEN, 1, 3, payload(10));
            fixture.batch(journal, 0, TOKEN, 4, 3, payload(10));
        }
        assertEquals(
                "cannot truncate inside an atomic batch: position=7; truncate from position=6 or position=9",
                assertThrows(IllegalArgumentException.class, () -> new JournalRepair(path()).cutAt(7))
                        .getMessage());
        assertThrows(JournalCorruptException.class, () -> JournalRewind.to(path(), 7));
        assertEquals(8, JournalVerifier.verify(path()).positionLast());

        JournalRewind.to(path(), 5);
        assertRecovers(path(), 5, true);
    }

    @Test
    void historyAndBackupsStartAndEndBetweenBatches() {
        try (Journal journal = start()) {
            for (int i = 0; i < 3; i++) {
                fixture.batch(journal, 0, TOKEN, 1 + 16 * i, 16, payload(64 << 10));
            }
            // The end finder's poll of 4,096 records ends inside one of these.
            for (int i = 0; i < 5; i++) {
                fixture.batch(journal, 0, TOKEN, 49 + 1000 * i, 1000, payload(1));
            }
            assertEquals(5050, new JournalEndFinder(path()).find().position());
        }
        JournalCheckpoint.write(path(), 0);
        try (JournalReader reader = Replay.of(path()).positions(20, 21).open()) {
            assertEquals(List.of("20 1/16", "21 2/16"), read(reader));
        }

        assertEquals(19, new JournalRetention(path()).keepFrom(30).positionFirst());
        assertNull(JournalVerifier.verify(path()).violation());
        JournalFixture.open(path()).close();
        assertNull(JournalVerifier.verify(path()).violation());
    }

    @Test
    void aMemberAppendsTheLeadersBatchAsOne() {
        try (Journal leader = start()) {
            fixture.batch(leader, 0, TOKEN, 1, 16, payload(64 << 10));
        }
        final Path member = root.resolve("member");
        try (Journal journal = JournalFixture.open(member);
                JournalReader log = Replay.of(path()).positions(2, 18).open()) {
            journal.tend(0);
            final JournalAppender appender = journal.appender();
            log.poll(
                    record -> {
                        if (record.batchCount() > 1 && record.batchIndex() == 0) {
                            assertThrows(IllegalStateException.class, () -> appender.appendReplicated(record));
                            appender.beginBatch(record.batchCount(), 1 << 20, 0);
                        }
                        appender.appendReplicated(record);
                        assertEquals(record.isBatchEnd() ? record.position() : 2, journal.position());
                    },
                    100);
        }
        assertEquals(JournalHash.ofLogical(path(), 2, 18), JournalHash.ofLogical(member, 2, 18));
    }

    /** Checks the recovered position, and that the journal goes on from it without the removed records. */
    private void assertRecovers(final Path directory, final long position, final boolean isMember) {
        try (JournalReader reader = JournalReader.open(directory)) {
            assertEquals(position, read(reader).size(), directory::toString);
        }
        try (Journal journal =
                isMember ? Journal.resume(JournalFixture.config(directory), fixture) : fixture.openTold(directory)) {
            assertEquals(position, journal.recovered().position(), directory::toString);
            assertEquals(position == 2 ? "0..0@0" : "0.." + (position - 2) + "@3", fixture.offsets.get("orders"));
            fixture.batch(journal, 0, TOKEN, position - 1, 2, payload(10));
        }
        final JournalReport report = JournalVerifier.verify(directory);
        assertNull(report.violation());
        assertEquals(position, report.writesAccepted());
    }

    private Path path() {
        return root.resolve("journal");
    }

    private Journal start() {
        final Journal journal = JournalFixture.open(path());
        fixture.raise(journal, 0, "orders", TOKEN);
        return journal;
    }

    private static byte[] payload(final int length) {
        final byte[] payload = new byte[length];
        Arrays.fill(payload, (byte) 'x');
        return payload;
    }

    private static List<String> read(final JournalReader reader) {
        final List<String> records = new ArrayList<>();
        int polled;
        do {
            polled = reader.poll(
                    record -> records.add(record.position() + " " + record.batchIndex() + "/" + record.batchCount()
                            + (record.flags() == 0 ? "" : " flags=" + record.flags())),
                    1);
        } while (polled > 0);
        return records;
    }

    /** Overwrites bytes of generation 1, at a distance from the start of a record's document. */
    static void overwrite(final Path directory, final long locator, final long distance, final byte[] bytes)
            throws IOException {
        final Path segment = new JournalDirectory(directory).segmentFile(1, SegmentLocator.segment(locator));
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(SegmentLocator.offset(locator) + distance);
            file.write(bytes);
        }
    }
}

package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Offsets, trims and their checkpoints, and the offsets that the journals of earlier releases get. */
class JournalOffsetsTest {
    private static final Path ROOT = Path.of(System.getProperty("root.directory"));
    private static final String ORDERS = "orders/\u00e9";

    private final JournalFixture fixture = new JournalFixture();

    @TempDir
    private Path path;

    @Test
    void offsetsCountAcrossHoldersAndRestartAfterADeletion() {
        try (Journal journal = JournalFixture.open(path)) {
            fixture.raise(journal, 0, "orders", 7);
            fixture.batch(journal, 0, 7, 1, 2, new byte[1]);
            fixture.raise(journal, 0, "orders", 8);
            fixture.write(journal, 0, 8, 1, "third");
        }
        assertOffsets("0..3@3");
        try (Journal journal = JournalFixture.open(path)) {
            journal.appender().appendTrimmed(0, 8, 2);
            journal.appender().appendTrimmed(0, 8, 1);
        }
        assertOffsets("2..3@3 kept");
        final long position;
        try (Journal journal = JournalFixture.open(path)) {
            fixture.delete(journal, 0, 8, 2);
            position = fixture.write(journal, 0, 8, 3, "first again");
        }
        assertOffsets("0..1@" + position + " kept");
        assertEquals(List.of(0L, 1L, 2L, -1L, 0L), offsetsRead(path, "orders"));

        try (Journal journal = JournalFixture.open(path)) {
            fixture.delete(journal, 0, 8, 4);
        }
        assertOffsets("0..0@0 kept");
        try (Journal journal = JournalFixture.open(path)) {
            journal.appender().appendFenceReclaimed(0, 8);
            journal.fenceLog().appendReclaim(0, 8);
            fixture.raise(journal, 0, "orders", 9);
        }
        assertOffsets("0..0@0");
    }

    /** Recovers twice: from the records, and then from the checkpoint that the first start wrote. */
    private void assertOffsets(final String expected) {
        for (int start = 0; start < 2; start++) {
            fixture.openTold(path).close();
            assertEquals(Map.of("orders", expected), fixture.offsets);
            assertTrue(fixture.isNumbered);
        }
        assertNull(JournalVerifier.verify(path).violation());
    }

    @ParameterizedTest
    @CsvSource({"7, 2, S7 is violated", "7, -1, S7 is violated", "6, 1, S3 is violated"})
    void anImpossibleTrimIsAViolation(final long token, final long offsetBefore, final String reason) {
        try (Journal journal = JournalFixture.open(path)) {
            fixture.raise(journal, 0, "orders", 7);
            fixture.write(journal, 0, 7, 1, "only");
            journal.appender().appendTrimmed(0, token, offsetBefore);
        }
        assertTrue(JournalVerifier.verify(path).violation().reason().startsWith(reason));
        assertThrows(JournalCorruptException.class, () -> JournalFixture.open(path));
    }

    @Test
    void anAuditFindsACheckpointWithOtherOffsetsThanTheRecords() {
        try (Journal journal = JournalFixture.open(path)) {
            fixture.raise(journal, 0, "orders", 7);
            fixture.write(journal, 0, 7, 1, "only");
        }
        JournalCheckpoint.write(path, 0);
        try (FenceLogFiles files = FenceLogFiles.open(new JournalDirectory(path));
                FenceLedger table = new FenceLedger(1)) {
            final FenceState resource = new FenceState();
            assertTrue(files.nextResource(resource));
            table.restore(resource.offsets(0, 2, 3, false));
            files.replacement().put(files.fileNumber(), files.checkpoint(), table);
        }
        assertTrue(JournalVerifier.verify(path).violation().reason().startsWith("S7 is violated"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anOldCheckpointGetsTheOffsetsOfItsHistory(final int schema) throws IOException {
        restoreGolden(schema);
        assertNull(JournalVerifier.verify(path).violation());

        for (int start = 0; start < 2; start++) {
            fixture.openTold(path).close();
            assertEquals(Map.of(ORDERS, "0..19@3", "stock", "0..0@0"), fixture.offsets);
            assertEquals(start > 0, fixture.isNumbered);
            assertNull(JournalVerifier.verify(path).violation());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"checkpoint", "repair", "rewind", "retain"})
    void everyCommandThatWritesACheckpointCountsTheOffsets(final String command) throws IOException {
        restoreGolden(3);
        switch (command) {
            case "checkpoint" -> JournalCheckpoint.write(path, 0);
            case "repair" -> new JournalRepair(path).cutAt(25);
            case "rewind" -> JournalRewind.to(path, 24);
            default -> assertTrue(new JournalRetention(path).keepFrom(22).positionFirst() > 1);
        }
        fixture.openTold(path).close();
        assertEquals("0..19@3", fixture.offsets.get(ORDERS));
        assertNull(JournalVerifier.verify(path).violation());
    }

    @Test
    void anOldCheckpointIsUpgradedEvenIfNoSyncedRecordFollowsIt() throws IOException {
        restoreGolden(3);
        final JournalDirectory directory = new JournalDirectory(path);
        final Path log = directory.fenceLog(directory.checkpointLast());
        final UnsafeBuffer bytes = new UnsafeBuffer(Files.readAllBytes(log));
        // Sets both slots to the checkpoint's position, as after a start that was killed.
        for (final int slot : new int[] {512, 1024}) {
            bytes.putLong(slot + 24, 21);
            final CRC32C crc = new CRC32C();
            crc.update(bytes.byteArray(), slot + 4, 36);
            bytes.putInt(slot, (int) crc.getValue());
        }
        Files.write(log, bytes.byteArray());

        assertEquals(21, JournalCheckpoint.write(path, 0).position());
        try (FenceLogFiles files = FenceLogFiles.open(directory)) {
            assertFalse(files.isOutdated());
        }
        assertNull(JournalVerifier.verify(path).violation());
        fixture.openTold(path).close();
        assertEquals("0..19@3", fixture.offsets.get(ORDERS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void damagedOldHistoryDoesNotPreventAStartAndIsNeverNumberedFromZero(final boolean isMissing) throws IOException {
        restoreGolden(3);
        final Path segment = new JournalDirectory(path).segmentFile(1, 1);
        if (isMissing) {
            Files.delete(segment);
        } else {
            final byte[] bytes = Files.readAllBytes(segment);
            bytes[bytes.length / 2] ^= 1;
            Files.write(segment, bytes);
        }
        fixture.openTold(path).close();

        // The checkpoint's last record of that resource has the position 20 and the sequence 18.
        assertEquals(Map.of(ORDERS, "17..19@20", "stock", "0..0@0"), fixture.offsets);
        assertFalse(JournalVerifier.verify(path).isIntact());
    }

    @Test
    void oldHistoryThatCannotBeOpenedIsReportedAndCountedOnceItCan() throws IOException {
        restoreGolden(3);
        final Path segment = new JournalDirectory(path).segmentFile(1, 1);
        final Path moved = Files.move(segment, path.resolve("moved"));
        // Like a lack of permission or of file descriptors, but also for root.
        Files.createSymbolicLink(segment, segment);
        assertThrows(UncheckedIOException.class, () -> JournalFixture.open(path).close());

        Files.move(moved, segment, StandardCopyOption.REPLACE_EXISTING);
        fixture.openTold(path).close();
        assertEquals("0..19@3", fixture.offsets.get(ORDERS));
    }

    @Test
    void retentionDropsNoKeptRecordIfOldHistoryReturnsAfterItsOffsetsWereEstimated() throws IOException {
        restoreGolden(3);
        final Path segment = new JournalDirectory(path).segmentFile(1, 1);
        final Path moved = Files.move(segment, path.resolve("moved"));
        try (Journal journal = JournalFixture.open(path)) {
            journal.appender().appendTrimmed(0, 13, 0);
            fixture.write(journal, 0, 13, 2, "kept");
            fixture.write(journal, 0, 13, 3, "last");
        }
        JournalFixture.open(path).close();
        JournalCheckpoint.write(path, 0);
        Files.move(moved, segment);

        final JournalCorruptException refused =
                assertThrows(JournalCorruptException.class, () -> new JournalRetention(path).keepFrom(Long.MAX_VALUE));
        assertTrue(refused.reason().startsWith("S7 is violated"), refused::reason);
        assertTrue(Files.exists(segment));
    }

    @Test
    void aReaderCountsFromZeroAfterAReclaimWhoseDeletionWasLost() {
        try (Journal journal = JournalFixture.open(path)) {
            fixture.raise(journal, 0, "orders", 7);
            fixture.write(journal, 0, 7, 1, "deleted");
            journal.fenceLog().appendReclaim(0, 7);
            journal.fenceLog().sync();
        }
        try (Journal journal = JournalFixture.open(path)) {
            fixture.raise(journal, 0, "stock", 8);
            fixture.write(journal, 0, 8, 1, "first");
        }
        assertEquals(List.of(0L), offsetsRead(path, "stock"));
    }

    @Test
    void aMemberAdoptsTheLeadersOffsetsAndIsNumberedByTheLastAssignment() throws IOException {
        restoreGolden(3);
        assign(0, 13, 1, 5, 27);
        assertFalse(fixture.isNumbered);
        assign(-1, 0, 0, 0, 0);
        assertEquals("1..5@27", fixture.offsets.get(ORDERS));
        assertFalse(fixture.isNumbered);
        try (Journal journal = Journal.resume(JournalFixture.config(path), fixture)) {
            assertTrue(fixture.isNumbered);
            fixture.write(journal, 0, 13, 2, "next");
        }
        assertEquals(5, offsetsRead(path, ORDERS).get(19));
        assertNull(JournalVerifier.verify(path).violation());

        JournalRewind.to(path, 26);
        assign(-1, 0, 0, 0, 0);
        assertEquals("0..19@3", fixture.offsets.get(ORDERS));
        assertFalse(fixture.isNumbered);
        assign(0, 13, 1, 5, 28);
        assertTrue(JournalVerifier.verify(path).violation().reason().contains("final offsets are assigned again"));
    }

    /** Starts a member, and appends one assignment of its leader. */
    private void assign(
            final int handle, final long token, final long trimmed, final long next, final long incarnation) {
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(JournalLimits.FENCE_LENGTH_MAX));
        final RecordView record = new RecordView();
        try (Journal journal = Journal.resume(JournalFixture.config(path), fixture)) {
            final int length = new RecordEncoder()
                    .wrap(buffer, 0)
                    .head(journal.position() + 1, 0, 0, 0)
                    .encodeOffsetsAssigned(handle, token, trimmed, next, incarnation);
            assertEquals(length, new RecordAdapter().decode(buffer, 0, length, record));
            journal.appender().appendReplicated(record);
        }
    }

    @Test
    void theFirstReleasesSampleGetsOffsets() throws Exception {
        unpack("data");
        assertUpgrades(path.resolve("journal"), false, "{in-log=0..3@7, in-snapshot=0..3@3, revoked=0..3@11}");
    }

    @Test
    void thePreviousReleasesJournalGetsOffsets() throws Exception {
        unpack("ba6cda11/journal");
        assertUpgrades(path.resolve("journal"), false, "{again=0..1@33, kept-1=0..3@3, kept-2=0..3@16}");
        assertEquals(List.of(0L, -1L, 0L), offsetsRead(path.resolve("journal"), "again"));
    }

    @Test
    void thePreviousReleasesMembersGetProvisionalOffsets() throws Exception {
        unpack("ba6cda11/members");
        for (int member = 0; member < 3; member++) {
            assertUpgrades(path.resolve("gateway/node" + member + "/journal"), true, "{kept-1=0..3@3, kept-2=0..3@15}");
        }
    }

    @Test
    void aRecordInAnOldStartOfHistoryNeverGetsOffsetZero() throws Exception {
        unpack("ba6cda11/backup");
        final Path journal = path.resolve("restored");
        JournalFloorTest.copy(path.resolve("backups/backup-000002/journal"), journal);
        JournalRole.SINGLE.store(journal);
        assertUpgrades(journal, false, "{again=0..1@33, kept-1=2..3@5, kept-2=0..4@16}");
    }

    /** Checks the offsets of the resources that have a record, as counted and then as stored. */
    private void assertUpgrades(final Path journal, final boolean isMember, final String expected) {
        assertNull(JournalVerifier.verify(journal).violation());
        for (int start = 0; start < 2; start++) {
            (isMember ? Journal.resume(JournalFixture.config(journal), fixture) : fixture.openTold(journal)).close();
            final Map<String, String> written = new TreeMap<>(fixture.offsets);
            written.values().removeIf("0..0@0"::equals);
            assertEquals(expected, written.toString());
            assertEquals(start > 0 && !isMember, fixture.isNumbered);
            assertNull(JournalVerifier.verify(journal).violation());
        }
    }

    private static List<Long> offsetsRead(final Path journal, final String resource) {
        final List<Long> offsets = new ArrayList<>();
        try (JournalReader reader = Replay.of(journal)
                .resource(resource)
                .kinds(RecordView.Kind.WRITE_ACCEPTED)
                .open()) {
            int polled;
            do {
                polled = reader.poll(record -> offsets.add(reader.offset(record)), 100);
            } while (polled > 0);
        }
        return offsets;
    }

    private void restoreGolden(final int schema) throws IOException {
        final Path golden = ROOT.resolve("journal/src/test/resources/golden/journal-2-schema-" + schema + ".txt");
        DirectoryText.restore(Files.readAllLines(golden), path);
    }

    private void unpack(final String sample) throws IOException, InterruptedException {
        final Path archive = ROOT.resolve("gateway/verification/released/" + sample + ".tar.gz");
        final Process tar = new ProcessBuilder(
                        "tar", "xzf", archive.toString(), "--no-same-owner", "-C", path.toString())
                .inheritIO()
                .start();
        assertEquals(0, tar.waitFor());
    }
}

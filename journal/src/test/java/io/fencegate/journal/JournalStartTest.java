package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.CheckpointDecoder;
import io.fencegate.codecs.journal.RecordHeadDecoder;
import io.fencegate.codecs.journal.SegmentHeaderDecoder;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentRewrite;
import io.fencegate.journal.recovery.Cut;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start makes of directories that are damaged, foreign, newer, or half made. */
class JournalStartTest {
    private static final int ENTRIES_OFFSET = 4096;

    @TempDir
    Path temporary;

    private final JournalFixture fixture = new JournalFixture();

    private Path killedJournal() throws IOException {
        final Path source = temporary.resolve("source");
        final Path killed = temporary.resolve("killed");
        try (Journal journal = fixture.openTold(source)) {
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "synced");
            journal.sync();
            fixture.write(journal, 0, 11, 2, "second payload");
            fixture.write(journal, 0, 11, 3, "third payload");
            copy(source, killed);
        }
        return killed;
    }

    @Test
    void writesAgainWhatNoSyncIsKnownToHaveBroughtToDisk() throws IOException {
        final Path directory = killedJournal();
        final Path file = segmentFile(directory, 1);
        final byte[] before = Files.readAllBytes(file);
        final FileTime unwritten = FileTime.fromMillis(0);
        Files.setLastModifiedTime(file, unwritten);
        final SegmentRewrite rewrite = new SegmentRewrite(
                new JournalDirectory(directory),
                JournalVerifier.verify(directory).journalId());

        rewrite.rewrite(2, 0);
        assertEquals(unwritten, Files.getLastModifiedTime(file), "another generation's");
        rewrite.rewrite(1, 3);

        assertNotEquals(unwritten, Files.getLastModifiedTime(file));
        assertArrayEquals(before, Files.readAllBytes(file));
    }

    @Test
    void cutsDamageAboveTheSyncedPositionAndKeepsItAside() throws IOException {
        final Path directory = killedJournal();
        final Path file = segmentFile(directory, 1);
        overwrite(file, indexOf(file, "second payload"), "SECOND".getBytes(StandardCharsets.US_ASCII));
        final JournalReport before = JournalVerifier.verify(directory);
        assertEquals(4, before.violation().position());
        try (Journal journal = fixture.openTold(directory)) {
            final Cut cut = journal.recovered().cut();
            assertEquals(4, cut.position());
            assertEquals(1, cut.salvaged());
            assertEquals(file.toString(), cut.file());
            assertEquals(List.of("orders token=11 last=11/1 at 1/3"), fixture.told);
            assertEquals(5, fixture.write(journal, 0, 11, 2, "again"));
        }
        final List<Path> aside;
        try (Stream<Path> paths = Files.list(directory.resolve("aside"))) {
            aside = paths.toList();
        }
        assertEquals(1, aside.size());
        final String kept = Files.readString(aside.get(0), StandardCharsets.ISO_8859_1);
        assertTrue(kept.contains("SECOND payload") && kept.contains("third payload"), kept);
        try (Journal journal = fixture.openTold(directory)) {
            assertNull(journal.recovered().cut());
            assertEquals(List.of("orders token=11 last=11/2 at 2/5"), fixture.told);
        }
        assertTrue(JournalVerifier.verify(directory).isIntact());
    }

    @Test
    void doesNotTakeAPayloadForARecord() throws IOException {
        final Path other = killedJournal();
        final Path file = segmentFile(other, 1);
        final byte[] bytes = Files.readAllBytes(file);
        final int payload = (int) indexOf(file, "third payload");
        final int begin = payload - JournalLimits.ACCEPTED_FIXED_LENGTH;
        final String record =
                new String(bytes, begin, payload + "third payload".length() - begin, StandardCharsets.ISO_8859_1);
        final Path directory = temporary.resolve("attacked");
        final Path killed = temporary.resolve("attacked-and-killed");
        try (Journal journal = fixture.openTold(directory)) {
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "first payload");
            fixture.writeBytes(journal, 0, 11, 2, record.getBytes(StandardCharsets.ISO_8859_1));
            copy(directory, killed);
        }
        final Path attacked = segmentFile(killed, 1);
        final long holder = indexOf(attacked, record) - JournalLimits.ACCEPTED_FIXED_LENGTH;
        final int timestamp = JournalLimits.HEADER_LENGTH + RecordHeadDecoder.timestampNsEncodingOffset();
        overwrite(attacked, holder + timestamp, new byte[] {1, 2, 3});
        try (Journal journal = fixture.openTold(killed)) {
            assertEquals(4, journal.recovered().cut().position());
            assertEquals(0, journal.recovered().cut().salvaged());
        }
    }

    @Test
    void refusesASegmentWhoseHeaderIsDamagedOrAnothers() throws IOException {
        final Path directory = killedJournal();
        final Path file = segmentFile(directory, 1);
        final byte[] intact = Files.readAllBytes(file);
        final int journalIdOffset = headerOffset(intact) + JournalLimits.HEADER_LENGTH;
        overwrite(file, journalIdOffset, new byte[] {(byte) ~intact[journalIdOffset]});
        JournalCorruptException e = assertThrows(JournalCorruptException.class, () -> fixture.openTold(directory));
        assertTrue(e.reason().startsWith("segment header is damaged"), e.reason());

        overwrite(file, 0, intact);
        Files.move(file.getParent(), file.getParent().resolveSibling("seg-000002"));
        e = assertThrows(JournalCorruptException.class, () -> fixture.openTold(directory));
        assertTrue(e.reason().startsWith("segment header does not match the file's path"), e.reason());
    }

    private static int headerOffset(final byte[] segment) {
        final ByteBuffer bytes = ByteBuffer.wrap(segment).order(ByteOrder.LITTLE_ENDIAN);
        int offset = 0;
        while (bytes.getInt(offset + JournalLimits.CHECKED_OFFSET) != JournalLimits.SEGMENT_HEADER_LENGTH
                || bytes.getShort(offset + 12) != SegmentHeaderDecoder.SCHEMA_ID) {
            offset += 4;
        }
        return offset;
    }

    @Test
    void givesBackTheSpaceThatAKilledWriterHadTakenAhead() throws IOException {
        final Path source = temporary.resolve("source");
        final Path killed = temporary.resolve("killed");
        final JournalDirectory disk = new JournalDirectory(killed);
        try (Journal journal = fixture.openTold(source)) {
            journal.tend(System.nanoTime());
            fixture.raise(journal, 0, "orders", 11);
            copy(source, killed);
        }
        assertEquals(List.of(1, 2), disk.segments(1));
        try (Journal journal = fixture.openTold(killed)) {
            assertEquals(2, journal.generation());
            assertEquals(List.of("orders token=11"), fixture.told);
            assertEquals(List.of(1), disk.segments(1));
            assertTrue(Files.size(disk.segmentFile(1, 1)) < 1 << 18);
        }
        assertTrue(JournalVerifier.verify(killed).isIntact());
    }

    @Test
    void refusesDamageAtTheSyncedPositionAndChangesNothing() throws IOException {
        final Path directory = killedJournal();
        final Path file = segmentFile(directory, 1);
        overwrite(file, indexOf(file, "synced"), "SYNCED".getBytes(StandardCharsets.US_ASCII));
        final byte[] fenceLog = Files.readAllBytes(fenceLog(directory, 1));
        for (int attempt = 0; attempt < 2; attempt++) {
            final JournalCorruptException e =
                    assertThrows(JournalCorruptException.class, () -> fixture.openTold(directory));
            assertEquals(3, e.position());
            assertEquals(file.toString(), e.file());
            assertTrue(e.reason().startsWith("checksum mismatch"), e.reason());
        }
        assertArrayEquals(fenceLog, Files.readAllBytes(fenceLog(directory, 1)));
    }

    @Test
    void refusesDamageInTheLastRecordThatWasSynced() throws IOException {
        final Path source = temporary.resolve("source");
        final Path killed = temporary.resolve("killed");
        try (Journal journal = fixture.openTold(source)) {
            fixture.raise(journal, 0, "orders", 11);
            fixture.write(journal, 0, 11, 1, "synced");
            journal.sync();
            copy(source, killed);
        }
        final Path file = segmentFile(killed, 1);
        overwrite(file, indexOf(file, "synced"), "SYNCED".getBytes(StandardCharsets.US_ASCII));
        final JournalCorruptException e = assertThrows(JournalCorruptException.class, () -> fixture.openTold(killed));
        assertEquals(3, e.position());
    }

    @Test
    void refusesDamageInTheLastFenceThatWasSynced() throws IOException {
        final Path source = temporary.resolve("source");
        final Path killed = temporary.resolve("killed");
        try (Journal journal = fixture.openTold(source)) {
            fixture.raiseLogged(journal, 0, "orders", 11);
            copy(source, killed);
        }
        final Path fenceLog = fenceLog(killed, 1);
        overwrite(fenceLog, indexOf(fenceLog, "orders"), "Orders".getBytes(StandardCharsets.US_ASCII));
        final JournalCorruptException e = assertThrows(JournalCorruptException.class, () -> fixture.openTold(killed));
        assertEquals(fenceLog.toString(), e.file());
    }

    @Test
    void refusesAJournalWhoseGenerationIsGone() throws IOException {
        final Path directory = killedJournal();
        Files.delete(segmentFile(directory, 1));
        final JournalCorruptException e =
                assertThrows(JournalCorruptException.class, () -> fixture.openTold(directory));
        assertEquals(1, e.position());
    }

    @Test
    void dropsATornTailOfTheFenceLogThatWasNeverSynced() throws IOException {
        final Path source = temporary.resolve("source");
        final Path killed = temporary.resolve("killed");
        final long end;
        try (Journal journal = fixture.openTold(source)) {
            fixture.raise(journal, 0, "orders", 11);
            end = journal.fenceLog().appendedOffset();
            copy(source, killed);
        }
        overwrite(fenceLog(killed, 1), ENTRIES_OFFSET + end, new byte[] {1, 2, 3, 4, 80, 0, 0, 0, 56});
        try (Journal journal = fixture.openTold(killed)) {
            assertEquals(2, journal.generation());
            assertEquals(List.of("orders token=11"), fixture.told);
        }
    }

    @Test
    void startsAgainAfterAFirstStartThatDiedHalfWay() throws IOException {
        final Path directory = Files.createDirectories(temporary.resolve("half"));
        Files.createFile(directory.resolve("writer.lock"));
        Files.writeString(directory.resolve("fence-000000000001.log"), "made by one start");
        Files.writeString(directory.resolve("fence-000000000003.log"), "made by another, which passed over the others");
        Files.writeString(directory.resolve("fence-000000000004.log.new"), "half made by the next");
        for (int generation = 1; generation <= 2; generation++) {
            try (Journal journal = fixture.openTold(directory)) {
                assertEquals(generation, journal.generation());
            }
        }
    }

    @Test
    void aGenerationNumberIsNotUsedAgainEvenIfItsDirectoryWasNeverMade() throws IOException {
        final Path directory = temporary.resolve("journal");
        try (Journal journal = fixture.openTold(directory)) {
            fixture.raise(journal, 0, "orders", 11);
        }
        final Path saved = temporary.resolve("saved");
        copy(directory, saved);
        final long journalId;
        try (Journal journal = fixture.openTold(directory)) {
            assertEquals(2, journal.generation());
            journalId = journal.journalId();
        }
        // As if the second start had died between fence log and queue.
        replaceFenceLog(directory, saved);
        final JournalCorruptException e = assertThrows(JournalCorruptException.class, () -> fixture.openTold(saved));
        assertTrue(e.reason().startsWith("journal ends below the synced position"), e.reason());
        assertEquals(journalId, JournalVerifier.verify(directory).journalId());
    }

    @Test
    void refusesAFenceLogThatWentBack() throws IOException {
        final Path directory = temporary.resolve("journal");
        try (Journal journal = fixture.openTold(directory)) {
            fixture.raise(journal, 0, "orders", 11);
            for (int sequence = 1; sequence <= 100; sequence++) {
                fixture.write(journal, 0, 11, sequence, "more records than a fence has bytes");
            }
        }
        final Path backup = temporary.resolve("backup");
        copy(directory, backup);
        try (Journal journal = fixture.openTold(directory)) {
            assertEquals(2, journal.generation());
        }
        replaceFenceLog(backup, directory);
        final JournalCorruptException e =
                assertThrows(JournalCorruptException.class, () -> fixture.openTold(directory));
        assertTrue(e.reason().startsWith("fence log is older than the journal"), e.reason());
        assertEquals(e.reason(), JournalVerifier.verify(directory).violation().reason());

        final JournalRepair repair = new JournalRepair(directory);
        assertNull(repair.look().loss(), "no cut brings fences back");
        assertThrows(JournalCorruptException.class, () -> repair.cutAt(50));
    }

    @Test
    void beginsInTheRootOfAnExt4FileSystem() throws IOException {
        final Path directory = temporary.resolve("mounted");
        Files.createDirectories(directory.resolve("lost+found"));
        for (int generation = 1; generation <= 2; generation++) {
            try (Journal journal = fixture.openTold(directory)) {
                assertEquals(generation, journal.generation());
            }
        }
    }

    @Test
    void refusesWhatIsNoJournalAndLeavesItAlone() throws IOException {
        final Path directory = Files.createDirectories(temporary.resolve("photos"));
        Files.writeString(directory.resolve("cat.jpg"), "meow");
        final JournalForeignException e =
                assertThrows(JournalForeignException.class, () -> fixture.openTold(directory));
        assertTrue(e.getMessage().contains("found=cat.jpg"), e.getMessage());
        try (Stream<Path> paths = Files.list(directory)) {
            assertEquals(1, paths.count());
        }
        assertThrows(JournalForeignException.class, () -> fixture.openTold(directory.resolve("cat.jpg")));
        assertThrows(JournalForeignException.class, () -> JournalReader.open(temporary.resolve("nowhere")));
        Files.writeString(directory.resolve("checkpoint-000000000001"), "meow".repeat(4000));
        assertThrows(JournalForeignException.class, () -> fixture.openTold(directory));
    }

    @ParameterizedTest
    @ValueSource(ints = {JournalLimits.FORMAT_VERSION - 1, JournalLimits.FORMAT_VERSION + 1})
    void refusesAnotherFormatInWords(final int format) throws IOException {
        final Path directory = temporary.resolve("journal");
        try (Journal journal = fixture.openTold(directory)) {
            assertNotNull(journal.fenceLog());
        }
        final Path checkpoint = directory.resolve("checkpoint-000000000001");
        final ByteBuffer header =
                ByteBuffer.wrap(Files.readAllBytes(checkpoint)).order(ByteOrder.LITTLE_ENDIAN);
        header.putInt(JournalLimits.HEADER_LENGTH + CheckpointDecoder.formatEncodingOffset(), format);
        final CRC32C crc = new CRC32C();
        crc.update(header.array(), 4, header.getInt(4) - 4);
        header.putInt(0, (int) crc.getValue());
        overwrite(checkpoint, 0, header.array());
        final JournalForeignException e =
                assertThrows(JournalForeignException.class, () -> fixture.openTold(directory));
        final String age = format > JournalLimits.FORMAT_VERSION ? "a newer" : "an older";
        assertTrue(e.getMessage().contains(age + " version: format=" + format), e.getMessage());
        assertThrows(JournalForeignException.class, () -> JournalVerifier.verify(directory));
    }

    private static Path fenceLog(final Path directory, final long number) {
        return new JournalDirectory(directory).fenceLog(number);
    }

    private static Path segmentFile(final Path directory, final long generation) {
        return new JournalDirectory(directory).segmentFile(generation, 1);
    }

    private static long indexOf(final Path file, final String text) throws IOException {
        final int index = Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(text);
        assertTrue(index > 0, text);
        return index;
    }

    private static void overwrite(final Path file, final long offset, final byte[] bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            assertEquals(bytes.length, channel.write(ByteBuffer.wrap(bytes), offset));
        }
    }

    /** Puts the checkpoint and the fence log of one directory in the place of another's. */
    private static void replaceFenceLog(final Path source, final Path target) throws IOException {
        for (final Path path : fenceLogOf(target)) {
            Files.delete(path);
        }
        for (final Path path : fenceLogOf(source)) {
            Files.copy(path, target.resolve(path.getFileName()));
        }
    }

    private static List<Path> fenceLogOf(final Path directory) throws IOException {
        try (Stream<Path> paths = Files.list(directory)) {
            return paths.filter(path -> path.getFileName().toString().matches("(checkpoint|fence)-.*"))
                    .toList();
        }
    }

    private static void copy(final Path source, final Path target) throws IOException {
        try (Stream<Path> paths = Files.walk(source)) {
            for (final Path path : paths.toList()) {
                Files.copy(path, target.resolve(source.relativize(path)));
            }
        }
    }
}

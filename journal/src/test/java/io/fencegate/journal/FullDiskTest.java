package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentTrim;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A disk that is full to its last byte, in memory and in a file: no store into a mapped file ever finds that there is no
 * space for it, which would end the process. Needs the right to mount.
 */
@Tag("system")
class FullDiskTest {
    private static final long MEBIBYTE = 1 << 20;
    private static final long FREE_FLOOR = 5 * MEBIBYTE;
    private static final String PAYLOAD = "x".repeat(50_000);

    @TempDir
    Path temporary;

    private final JournalFixture fixture = new JournalFixture();
    private Path disk;
    private long token;
    private long sequence;
    private long nowNs;

    @AfterEach
    void unmount() throws Exception {
        if (disk != null) {
            // Lazily: Chronicle gives its mappings back when it pleases.
            assertEquals(0, run("umount", "-l", disk.toString()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tmpfs", "ext4"})
    void writesAreRefusedFencesAreRaisedAndServiceResumes(final String type) throws Exception {
        mount(type);
        final JournalConfig config = new JournalConfig(disk.resolve("journal"), MEBIBYTE, FREE_FLOOR, 64 << 10);
        fill(disk.resolve("ballast-1"), 4 * MEBIBYTE);
        fill(disk.resolve("ballast-2"), 3 * MEBIBYTE);
        try (Journal journal = Journal.open(config, fixture)) {
            raise(journal);
            writeUntilFull(journal);
            assertTrue(Files.getFileStore(disk).getUsableSpace() >= FREE_FLOOR, "the floor is left alone");

            fill(disk.resolve("others"), Long.MAX_VALUE);
            for (int i = 0; i < 200; i++) {
                raise(journal);
            }
            assertFalse(journal.appender().hasRoom(1));
            final RecordView record = new RecordView();
            final long locator = journal.appender().lastLocator();
            assertTrue(journal.reader().read(1, journal.appender().position(), locator, record));
            assertEquals(token, record.token());

            Files.delete(disk.resolve("others"));
            Files.delete(disk.resolve("ballast-1"));
            awaitSpace(journal);
            writeUntilFull(journal);
        }
        assertNull(JournalVerifier.verify(config.directory()).violation());
        startsWhereNothingIsLeftForWrites(config);
    }

    @Test
    void chunksAndThenTrimsAndDeletionsUseTheirPartsOfTheReserve() throws Exception {
        mount("tmpfs", 40);
        final JournalConfig config = new JournalConfig(disk.resolve("journal"), MEBIBYTE, 24 * MEBIBYTE, 64 << 10);
        final byte[] chunk = new byte[32 << 10];
        fill(disk.resolve("ballast"), 12 * MEBIBYTE);
        try (Journal journal = Journal.open(config, fixture)) {
            raise(journal);
            writeUntilFull(journal);
            while (journal.hasRoomForChunks(1, chunk.length) || journal.requestRoomForChunks()) {
                maintain(journal);
                if (journal.hasRoomForChunks(1, chunk.length)) {
                    appendChunk(journal, chunk);
                }
                assertFalse(journal.appender().hasRoom(chunk.length)
                        || journal.appender().hasRoomForBatch(1, chunk.length));
            }
            assertEquals(16 * MEBIBYTE, Files.getFileStore(disk).getUsableSpace(), MEBIBYTE);

            final UnsafeBuffer empty = new UnsafeBuffer(new byte[0]);
            while (journal.hasRoomForTrim()) {
                for (int i = 0; i < 50; i++) {
                    journal.appender().appendTrimmed(0, token, 0);
                    journal.appender().appendAccepted(0, token, ++sequence, -1, empty, 0, 0);
                }
                maintain(journal);
            }
            assertEquals(13 * MEBIBYTE, Files.getFileStore(disk).getUsableSpace(), MEBIBYTE);
            assertEquals(0, journal.snapshotReserveLength());
            raise(journal);

            assertEquals(0, run("mount", "-o", "remount,size=64m", disk.toString()));
            maintain(journal);
            assertTrue(journal.appender().hasRoom(chunk.length));
        }
        assertNull(JournalVerifier.verify(config.directory()).violation());
    }

    private void maintain(final Journal journal) {
        nowNs = Math.max(nowNs, System.nanoTime()) + TimeUnit.SECONDS.toNanos(1);
        journal.seal();
        journal.tend(nowNs);
    }

    private void appendChunk(final Journal journal, final byte[] chunk) {
        final CRC32C crc = new CRC32C();
        crc.update(chunk);
        journal.appender().beginBatch(1, chunk.length, RecordFlags.CHUNK);
        journal.appender()
                .appendInBatch(0, token, ++sequence, (int) crc.getValue(), new UnsafeBuffer(chunk), 0, chunk.length);
    }

    @Test
    void onAFullDiskRetentionFreesEvenASmallShareOfTheKeptRecords() {
        try (KeptFixture kept = new KeptFixture(temporary.resolve("journal"))) {
            final KeptFixture.Resource resource = kept.open().trim(0);
            for (int record = 0; record < 40; record++) {
                resource.write(1, 60_000);
            }
            kept.retain();
            resource.trim(2);
            kept.checkpoint();
            final long before = KeptFixture.list(kept.path).length();
            JournalRetention.withoutWaiting(JournalFixture.config(kept.path)).keepFrom(1, Long.MAX_VALUE);
            assertEquals(before, KeptFixture.list(kept.path).length());

            JournalRetention.withoutWaiting(new JournalConfig(kept.path, MEBIBYTE, Long.MAX_VALUE >> 1, 64 << 10))
                    .keepFrom(1, Long.MAX_VALUE);
            assertTrue(KeptFixture.list(kept.path).length() < before - 2 * 60_000);
            kept.assertKept(kept.path);
        }
    }

    @Test
    void aBatchThatDoesNotFitIsRefusedWhole() throws Exception {
        mount("tmpfs");
        final Path path = disk.resolve("journal");
        final byte[] payload = new byte[64 << 10];
        try (Journal journal = JournalFixture.open(path)) {
            raise(journal);
            fill(disk.resolve("others"), Long.MAX_VALUE);
            journal.tend(System.nanoTime());
            assertTrue(journal.isDiskFull());

            assertFalse(journal.appender().hasRoomForBatch(16, 16 * payload.length));
            assertThrows(IllegalStateException.class, () -> journal.appender().beginBatch(16, 16 * payload.length, 0));
            assertEquals(4, fixture.batch(journal, 0, token, 1, 2, payload));

            Files.delete(disk.resolve("others"));
            while (!journal.appender().hasRoomForBatch(16, 16 * payload.length)) {
                journal.tend(System.nanoTime());
            }
            assertEquals(20, fixture.batch(journal, 0, token, 3, 16, payload));
        }
        assertEquals(18, JournalVerifier.verify(path).writesAccepted());
    }

    @Test
    void retentionFreesAFullDiskWhoseReserveIsSmallerThanTheKeptRecords() throws Exception {
        mount("tmpfs", 32);
        try (KeptFixture kept = new KeptFixture(disk.resolve("journal"))) {
            final KeptFixture.Resource resource = kept.open().trim(0);
            for (int segment = 0; segment < 12; segment++) {
                resource.write(10, 60_000);
                kept.nextSegment();
            }
            kept.checkpoint();
            fill(disk.resolve("reserve"), 2 * MEBIBYTE);
            fill(disk.resolve("little"), MEBIBYTE / 4);
            fill(disk.resolve("others"), Long.MAX_VALUE);
            Files.delete(disk.resolve("little"));
            assertThrows(UncheckedIOException.class, () -> new JournalRetention(kept.path).keepFrom(Long.MAX_VALUE));
            kept.assertKept(kept.path);

            Files.delete(disk.resolve("reserve"));
            assertEquals(
                    12, new JournalRetention(kept.path).keepFrom(Long.MAX_VALUE).segments());
            kept.assertKept(kept.path);
            assertTrue(Files.getFileStore(disk).getUsableSpace() > 6 * MEBIBYTE);
        }
    }

    @Test
    void lastRecordsThatCannotBeCopiedPinTheirSegmentAndLaterOnesAreRemoved() throws Exception {
        mount("tmpfs", 32);
        try (KeptFixture kept = new KeptFixture(disk.resolve("journal"))) {
            for (int resource = 0; resource < 10; resource++) {
                kept.open().write(1, 60_000);
            }
            kept.nextSegment();
            kept.checkpoint();
            final long afterFirstSegment = kept.journal.position();
            for (int segment = 0; segment < 3; segment++) {
                kept.nextSegment();
            }
            kept.checkpoint();
            fill(disk.resolve("little"), MEBIBYTE / 32);
            fill(disk.resolve("others"), Long.MAX_VALUE);
            Files.delete(disk.resolve("little"));

            final JournalRetention retention = new JournalRetention(kept.path);
            assertEquals(0, retention.keepFrom(afterFirstSegment).segments());
            assertNull(JournalVerifier.verify(kept.path).violation());

            assertEquals(4, retention.keepFrom(Long.MAX_VALUE).segments(), "the first one once there is space");
            kept.assertKept(kept.path);
        }
    }

    /** Each sync makes the next write an overwrite, for which btrfs needs new space unless copy-on-write is off. */
    @Test
    void aFullCopyOnWriteDiskStillTakesWhatWasPreallocated() throws Exception {
        mount("btrfs", 128);
        final Path path = disk.resolve("journal");
        try (Journal journal = JournalFixture.open(path)) {
            raise(journal);
            journal.sync();
            fill(disk.resolve("others"), Long.MAX_VALUE);
            assertEquals(0, run("sync", "-f", disk.toString()));
            fill(disk.resolve("rest"), Long.MAX_VALUE);

            for (int i = 0; i < 10; i++) {
                raise(journal);
                fixture.write(journal, 0, token, ++sequence, PAYLOAD);
                journal.sync();
            }

            journal.tend(System.nanoTime());
            assertFalse(journal.appender().hasRoom(1), "once the lack of space is noticed");
            assertFalse(journal.appender().hasRoomForFence());
            Files.delete(disk.resolve("others"));
            assertEquals(0, run("sync", "-f", disk.toString()));
            awaitSpace(journal);
            fixture.write(journal, 0, token, ++sequence, PAYLOAD);
        }
        assertNull(JournalVerifier.verify(path).violation());
        assertEquals(23, JournalVerifier.verify(path).positionLast());
    }

    /** A hole in the segment stands for the shared blocks that a snapshot leaves. */
    @Test
    void pagesWithoutSpaceRefuseWritesUntilSpaceReturns() throws Exception {
        mount("tmpfs");
        final Path path = disk.resolve("journal");
        try (Journal journal = JournalFixture.open(path)) {
            raise(journal);
            final String segment = new JournalDirectory(path).segmentFile(1, 1).toString();
            assertEquals(0, run("fallocate", "--punch-hole", "--offset", "512K", "--length", "512K", segment));
            journal.tend(System.nanoTime());
            fill(disk.resolve("others"), Long.MAX_VALUE);
            for (int step = 0; step < 4; step++) {
                journal.tend(System.nanoTime());
            }
            assertTrue(journal.isDiskFull());
            while (journal.appender().hasRoom(PAYLOAD.length())) {
                fixture.write(journal, 0, token, ++sequence, PAYLOAD);
            }
            assertEquals(8, sequence, "the pages before the hole are used");
            raise(journal);

            Files.delete(disk.resolve("others"));
            awaitSpace(journal);
            assertFalse(journal.isDiskFull());
            fixture.write(journal, 0, token, ++sequence, PAYLOAD);
        }
        assertNull(JournalVerifier.verify(path).violation());
    }

    @Test
    void whatAKilledWriterHadTakenAheadIsEnoughToStart() throws Exception {
        mount("tmpfs");
        final Path killed = disk.resolve("killed");
        try (Journal journal = JournalFixture.open(disk.resolve("journal"))) {
            journal.tend(System.nanoTime());
            JournalFloorTest.copy(disk.resolve("journal"), killed);
        }
        fill(disk.resolve("others"), Long.MAX_VALUE);
        try (Journal journal = JournalFixture.open(killed)) {
            raise(journal);
        }
        assertNull(JournalVerifier.verify(killed).violation());
    }

    /** The next start writes a checkpoint of them all, and there is none yet. */
    @Test
    void aStopKeepsSpaceToStartWithManyNewResources() throws Exception {
        mount("tmpfs", 96);
        final JournalConfig config = new JournalConfig(disk.resolve("journal"), 16 * MEBIBYTE, 0, 64 << 10);
        try (Journal journal = Journal.open(config, Floor.NOTHING_LOST, fixture)) {
            for (int handle = 0; handle < 60_000; handle++) {
                journal.tend(System.nanoTime());
                fixture.raise(journal, handle, "accounts/customer-" + handle, 7);
            }
        }
        fill(disk.resolve("others"), Long.MAX_VALUE);
        try (Journal journal = Journal.open(config, fixture)) {
            assertEquals(2, journal.generation());
        }
    }

    @Test
    void anUpgradeWithoutSpaceForItsCheckpointLeavesNothingThatTheEarlierReleaseRefuses() throws Exception {
        mount("tmpfs");
        final JournalConfig config = new JournalConfig(disk.resolve("journal"), MEBIBYTE, FREE_FLOOR, 64 << 10);
        final JournalDirectory directory = new JournalDirectory(Files.createDirectory(config.directory()));
        DirectoryText.restore(Files.readAllLines(PinnedSegmentsTest.GOLDEN), directory.root());
        final long checkpoint = directory.checkpointLast();
        // A start first releases unused space, of which there is to be none.
        new SegmentTrim(directory, JournalVerifier.verify(directory.root()).journalId())
                .trim(directory.generationLast());
        WriterLock.acquire(directory).close();
        fill(disk.resolve("fence-log"), config.fenceLogReserveLength());
        fill(disk.resolve("reserved-by-the-last-stop"), 2 * MEBIBYTE);
        fill(disk.resolve("others"), Long.MAX_VALUE);
        Files.delete(disk.resolve("fence-log"));
        Files.deleteIfExists(directory.fenceLog(checkpoint + 1));
        fill(disk.resolve("rest"), Files.getFileStore(disk).getUsableSpace() - config.fenceLogReserveLength());

        final String error = assertThrows(UncheckedIOException.class, () -> Journal.open(config, fixture))
                .getMessage();
        assertTrue(error.matches("checkpoint cannot be written: .* lengthMax=\\d+; .* free .*"), error);
        assertEquals(List.of(checkpoint), directory.checkpoints());
        assertEquals(List.of(checkpoint), directory.fenceLogs());

        Files.delete(disk.resolve("reserved-by-the-last-stop"));
        try (Journal journal = Journal.open(config, fixture)) {
            assertTrue(journal.isDiskFull());
            assertTrue(journal.appender().hasRoomForFence());
        }
        assertNull(JournalVerifier.verify(directory.root()).violation());
    }

    @Test
    void aCutNeedsNoSpaceForACopy() throws Exception {
        mount("tmpfs");
        final Path killed = disk.resolve("killed");
        final long synced;
        try (Journal journal = JournalFixture.open(disk.resolve("journal"))) {
            raise(journal);
            synced = journal.sync();
            for (int i = 1; i <= 10; i++) {
                fixture.write(journal, 0, token, i, PAYLOAD);
            }
            journal.tend(System.nanoTime());
            JournalFloorTest.copy(disk.resolve("journal"), killed);
        }
        final Path segment = new JournalDirectory(killed).segmentFile(1, 1);
        final byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("xxx")] ^= 1;
        Files.write(segment, bytes, StandardOpenOption.WRITE);
        fill(disk.resolve("others"), Long.MAX_VALUE);

        try (Journal journal = Journal.open(new JournalConfig(killed, MEBIBYTE, FREE_FLOOR, 64 << 10), fixture)) {
            assertEquals(synced, journal.recovered().position());
            assertFalse(Files.exists(killed.resolve("aside")), "what was cut stays where it is");
        }
        assertNull(JournalVerifier.verify(killed).violation());
    }

    private void startsWhereNothingIsLeftForWrites(final JournalConfig config) throws IOException {
        final Path others = disk.resolve("others");
        fill(others, Long.MAX_VALUE);
        try (Journal journal = Journal.open(config, fixture)) {
            assertFalse(journal.appender().hasRoom(1));
            raise(journal);
            Files.delete(others);
            Files.delete(disk.resolve("ballast-2"));
            awaitSpace(journal);
            fixture.write(journal, 0, token, ++sequence, PAYLOAD);
        }
        assertNull(JournalVerifier.verify(config.directory()).violation());
    }

    /** Writes as a gateway does: waits where it is told to, and is refused only where it is true. */
    private void writeUntilFull(final Journal journal) {
        final long before = sequence;
        while (journal.appender().recordsMax() == 0 || journal.appender().hasRoom(PAYLOAD.length())) {
            if (journal.appender().recordsMax() > 0) {
                fixture.write(journal, 0, token, ++sequence, PAYLOAD);
            }
            journal.tend(System.nanoTime());
            journal.seal();
        }
        assertTrue(sequence > before + 20, "more than one segment was written: sequence=" + sequence);
    }

    private void raise(final Journal journal) {
        assertTrue(journal.appender().hasRoomForFence());
        fixture.raise(journal, 0, "orders", ++token);
        sequence = 0;
    }

    private static void awaitSpace(final Journal journal) {
        while (!journal.appender().hasRoom(PAYLOAD.length())) {
            journal.tend(System.nanoTime());
            Thread.onSpinWait();
        }
    }

    private static void fill(final Path file, final long length) throws IOException {
        final ByteBuffer some = ByteBuffer.allocate(4096);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (channel.position() < length) {
                some.clear();
                channel.write(some);
            }
        } catch (final IOException e) {
            if (length < Long.MAX_VALUE) {
                throw e;
            }
        }
    }

    private void mount(final String type) throws Exception {
        mount(type, type.equals("tmpfs") ? 18 : 32);
    }

    private void mount(final String type, final int mebibytes) throws Exception {
        final Path target = Files.createDirectory(temporary.resolve("disk"));
        final boolean isMounted;
        if (type.equals("tmpfs")) {
            isMounted = run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", target.toString()) == 0;
        } else {
            final Path image = temporary.resolve("image");
            fill(image, mebibytes * MEBIBYTE);
            final int made = type.equals("btrfs")
                    ? run("mkfs.btrfs", "-q", image.toString())
                    : run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
            isMounted = made == 0 && run("mount", "-o", "loop", image.toString(), target.toString()) == 0;
        }
        assumeTrue(isMounted, "SKIPPED: no " + type + " can be mounted here, so nothing is known of a full one");
        disk = target;
    }

    private static int run(final String... command) throws Exception {
        try {
            return new ProcessBuilder(List.of(command))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (final IOException e) {
            return -1;
        }
    }
}

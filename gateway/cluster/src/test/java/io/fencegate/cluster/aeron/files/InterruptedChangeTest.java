package io.fencegate.cluster.aeron.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.fencegate.cluster.integrity.CommitMark;
import io.fencegate.cluster.integrity.CorruptFileException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log opens, with the right frames, after a crash at any step of a change to its catalog entry and its segments. */
class InterruptedChangeTest {
    private static final long LOG = 1;
    private static final long SEGMENT = KilledArchive.SEGMENT_LENGTH;
    private static final int FRAME = 1024;
    private static final int PAYLOAD = FRAME - 32;
    private static final long END = SEGMENT + 8 * FRAME;
    private static final long TRUNCATED = 5 * FRAME;

    @TempDir
    private Path archive;

    @TempDir
    private Path cluster;

    private Path catalog;
    private KilledArchive log;

    /** The log is as a start after a kill leaves it. */
    @BeforeEach
    void recordTwoSegments() throws Exception {
        catalog = archive.resolve(CatalogFile.NAME);
        log = new KilledArchive(archive, 0);
        while (log.end() < END) {
            log.append(log.framesOf(PAYLOAD).get(0));
        }
        try (RecordingLog index = new RecordingLog(cluster.toFile(), true)) {
            index.appendTerm(LOG, 0, 0, 0);
        }
        new NodeStateFile(cluster.toFile(), true, 0).close();
        verify();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptedExtensionKeepsTheLog(final boolean wasStopped) throws Exception {
        stopIf(wasStopped);

        assertEveryPartKeepsTheLog("extendRecording", 1234L, 5678L, 99);
    }

    @Test
    void anInterruptedStopKeepsTheLog() throws Exception {
        log.reopen();

        assertEveryPartKeepsTheLog("recordingStopped", END, 1000L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptedTruncationIsTakenBack(final boolean wasStopped) throws Exception {
        stopIf(wasStopped);

        assertEveryPartKeepsTheLog("stopPosition", TRUNCATED);
    }

    @Test
    void anInterruptedPurgeIsTakenBack() throws Exception {
        log.reopen();
        final byte[] torn = Files.readAllBytes(catalog);
        log.change("startPosition", SEGMENT);
        final int start = field(RecordingDescriptorDecoder.startPositionEncodingOffset());
        System.arraycopy(Files.readAllBytes(catalog), start, torn, start, Long.BYTES);
        Files.write(catalog, torn);

        assertWholeLog();
    }

    @Test
    void aPurgeThatTheCatalogHasIsFinished() throws Exception {
        log.change("startPosition", SEGMENT);

        new LogLeftovers(archive, entry()).erase();

        assertFalse(Files.exists(segment(0)));
        assertEquals(END, new RecordingScan(archive, entry()).verify());
    }

    /** The archive shortens the last segment, gives it its length back, and deletes the later ones. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void truncatedFramesDoNotComeBackAfterTheNextKill(final int stepsDone) throws Exception {
        log.change("stopPosition", TRUNCATED);
        try (RandomAccessFile last = new RandomAccessFile(segment(0).toFile(), "rw")) {
            for (final long length : Arrays.copyOf(new long[] {TRUNCATED, SEGMENT}, stepsDone)) {
                last.setLength(length);
            }
        }

        verify();
        log.change("extendRecording", 1234L, 5678L, 99);
        verify();

        assertEquals(TRUNCATED, log.stopInAeron());
        assertFalse(Files.exists(segment(SEGMENT)));
    }

    /** A full disk can take a part of a block, after which the archive stops the recording before that block. */
    @Test
    void aPartOfAFailedWriteIsErased() throws Exception {
        final byte[] whole = Files.readAllBytes(segment(SEGMENT));
        log.writePart(log.framesOf(PAYLOAD).get(0), FRAME / 2);
        stopIf(true);

        assertWholeLog();
        assertArrayEquals(whole, Files.readAllBytes(segment(SEGMENT)));
    }

    @Test
    void aCatalogThatEndsBeforeCommittedFramesIsRefused() throws Exception {
        log.change("stopPosition", TRUNCATED);
        new CommitMark(cluster, true).update(END);

        assertThrows(CorruptFileException.class, this::verify);
        assertEquals(SEGMENT, Files.size(segment(SEGMENT)));
    }

    @Test
    void aDamagedEntryIsRefusedOrHasTheRightValues() throws Exception {
        stopIf(true);
        final Recording whole = entry();
        final byte[] bytes = Files.readAllBytes(catalog);
        int refused = 0;
        for (int offset = 0; offset < RecordingDescriptorDecoder.BLOCK_LENGTH + 40; offset++) {
            final byte[] damaged = bytes.clone();
            damaged[field(offset, whole)] ^= 1;
            Files.write(catalog, damaged);
            try {
                verify();
            } catch (final CorruptFileException found) {
                assertArrayEquals(damaged, Files.readAllBytes(catalog));
                refused++;
                continue;
            }
            final Recording now = entry();
            assertEquals(
                    new Recording(
                            LOG,
                            whole.entryOffset(),
                            0,
                            END,
                            now.isStopVerified(),
                            whole.initialTermId(),
                            whole.segmentLength(),
                            whole.termLength(),
                            whole.mtu(),
                            whole.streamId()),
                    now);
        }
        assertTrue(refused >= 76, "refused=" + refused);
    }

    /** A kill leaves some of the changed fields without the checksum, and a power cut may leave the reverse. */
    private void assertEveryPartKeepsTheLog(final String method, final Object... arguments) throws Exception {
        final byte[] before = Files.readAllBytes(catalog);
        log.change(method, arguments);
        final byte[] after = Files.readAllBytes(catalog);
        final int[] words = IntStream.iterate(entry().entryOffset(), at -> at < after.length, at -> at + Long.BYTES)
                .filter(at -> !Arrays.equals(before, at, at + Long.BYTES, after, at, at + Long.BYTES))
                .toArray();
        assertTrue(words.length > 1);
        for (int written = 1; written < (1 << words.length) - 1; written++) {
            final byte[] torn = before.clone();
            for (int word = 0; word < words.length; word++) {
                if ((written & 1 << word) != 0) {
                    System.arraycopy(after, words[word], torn, words[word], Long.BYTES);
                }
            }
            Files.write(catalog, torn);
            assertWholeLog();
        }
    }

    private void assertWholeLog() throws Exception {
        verify();
        assertEquals(END, log.stopInAeron());
        assertEquals(0, entry().start());
        verify();
    }

    private void stopIf(final boolean isStopped) throws Exception {
        if (isStopped) {
            log.change("recordingStopped", END, 1000L);
        }
    }

    private void verify() throws IOException {
        DirectoryCheck.verify(archive, cluster, cluster);
    }

    private Recording entry() throws IOException {
        return new CatalogFile(catalog).recordings().get(LOG);
    }

    private int field(final int offset) throws IOException {
        return field(offset, entry());
    }

    private static int field(final int offset, final Recording recording) {
        return recording.entryOffset() + RecordingDescriptorHeaderDecoder.BLOCK_LENGTH + offset;
    }

    private Path segment(final long base) {
        return archive.resolve(LOG + "-" + base + ".rec");
    }
}

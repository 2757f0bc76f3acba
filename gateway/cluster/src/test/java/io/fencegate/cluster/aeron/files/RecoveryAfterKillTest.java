package io.fencegate.cluster.aeron.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.cluster.integrity.CorruptFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Aeron's own catalog opens a log that a kill has ended at any position, and has the right end. */
class RecoveryAfterKillTest {
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int PAGE = 4096;

    @TempDir
    private Path archive;

    @TempDir
    private Path cluster;

    @BeforeEach
    void createMetadata() throws IOException {
        Files.createFile(cluster.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        new NodeStateFile(cluster.toFile(), true, 0).close();
        new MetadataCopy(cluster, cluster).update(0);
        // Each check would read all of this long file.
        Files.delete(cluster.resolve(NodeStateFile.FILENAME));
    }

    /** Empty messages end at every aligned position. Long ones have fragments, and leave padding of several pages. */
    @ParameterizedTest
    @Tag("system")
    @CsvSource({"0, 0, 0", "0, 1, 300", "0, 7000, 8000", "69664, 1, 8000"})
    void aLogOpensAtEveryEnd(final long start, final int lengthMin, final int lengthMax) throws Exception {
        final KilledArchive log = new KilledArchive(archive, start);
        final Random random = new Random(1);
        int paddings = 0;
        while (log.end() < start + KilledArchive.SEGMENT_LENGTH + 2 * PAGE) {
            for (final byte[] frame : log.framesOf(random.nextInt(lengthMin, lengthMax + 1))) {
                final boolean isPadding = KilledArchive.isPadding(frame);
                paddings += isPadding ? 1 : 0;
                // A kill interrupts a write only between two pages.
                final int firstPart = (int) (PAGE - log.end() % PAGE);
                if (!isPadding && firstPart < frame.length) {
                    log.writePart(frame, firstPart);
                    assertOpens(log);
                }
                log.append(frame);
                assertOpens(log);
                if (log.isAtSegmentEnd()) {
                    assertOpensDuringRollOver(log);
                }
            }
        }
        assertTrue(paddings > 0 || lengthMax == 0);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 69_664})
    void anEmptyRecordingOpens(final long start) throws Exception {
        final KilledArchive log = new KilledArchive(archive, start);

        assertOpensDuringRollOver(log);
    }

    @Test
    void aLogOpensAfterPaddingOfSeveralPages() throws Exception {
        final KilledArchive log = new KilledArchive(archive, KilledArchive.TERM_LENGTH - 3 * PAGE / 2);
        log.append(log.framesOf(2 * PAGE).get(0));

        assertEquals(KilledArchive.TERM_LENGTH, log.end());
        assertOpens(log);
    }

    @Test
    void aStoredEndIsVerifiedAtTheNextStart() throws Exception {
        final KilledArchive log = new KilledArchive(archive, 0);
        log.append(log.framesOf(HEADER).get(0));
        assertOpens(log);
        DirectoryCheck.verify(archive, cluster, cluster);
        assertEquals(log.end(), log.stopInAeron());

        Files.write(archive.resolve("1-0.rec"), new byte[KilledArchive.SEGMENT_LENGTH]);

        assertThrows(CorruptFileException.class, () -> DirectoryCheck.verify(archive, cluster, cluster));
    }

    /** A kill or a power cut can leave any of the header, the entry's header and the two halves of its body. */
    @Test
    void anUnfinishedEntryIsTakenBackUnlessItHasASegment() throws Exception {
        final KilledArchive log = new KilledArchive(archive, 0);
        log.append(log.framesOf(HEADER).get(0));
        assertOpens(log);
        final Path catalog = archive.resolve(CatalogFile.NAME);
        final byte[] before = Files.readAllBytes(catalog);
        final long id = log.addSnapshot();
        final byte[] after = Files.readAllBytes(catalog);
        final int header = CatalogHeaderDecoder.BLOCK_LENGTH;
        final int entry = header + Arrays.mismatch(before, header, before.length, after, header, after.length);
        final int[][] parts = {{0, header}, {entry, HEADER}, {entry + HEADER, 64}, {entry + HEADER + 64, 64}};

        for (int written = 1; written < (1 << parts.length) - 1; written++) {
            final byte[] torn = before.clone();
            for (int part = 0; part < parts.length; part++) {
                if ((written & 1 << part) != 0) {
                    System.arraycopy(after, parts[part][0], torn, parts[part][0], parts[part][1]);
                }
            }
            Files.write(catalog, torn);
            if ((written & 0b11) != 0) {
                final Path segment = Files.createFile(archive.resolve(id + "-0.rec"));
                assertThrows(CorruptFileException.class, () -> DirectoryCheck.verify(archive, cluster, cluster));
                assertArrayEquals(torn, Files.readAllBytes(catalog));
                Files.delete(segment);
            }

            DirectoryCheck.verify(archive, cluster, cluster);

            assertArrayEquals(before, Files.readAllBytes(catalog), "parts=" + written);
            assertEquals(id, log.addSnapshot());
        }
    }

    /** The archive creates a segment's file, and then sets its length. */
    private void assertOpensDuringRollOver(final KilledArchive log) throws Exception {
        assertOpens(log);
        log.createSegment(0);
        assertOpens(log);
        log.createSegment(KilledArchive.SEGMENT_LENGTH);
        assertOpens(log);
    }

    private void assertOpens(final KilledArchive log) throws Exception {
        log.reopen();
        DirectoryCheck.verify(archive, cluster, cluster);
        assertEquals(log.end(), log.stopInAeron());
    }
}

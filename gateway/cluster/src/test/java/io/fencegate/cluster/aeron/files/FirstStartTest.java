package io.fencegate.cluster.aeron.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.fencegate.cluster.integrity.CorruptFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Aeron's files open after a crash at any step of their creation, and no file that may hold something is discarded. */
class FirstStartTest {
    @TempDir
    private Path archive;

    @TempDir
    private Path cluster;

    @Test
    void anUnfinishedCatalogIsCreatedAgain() throws Exception {
        new KilledArchive(archive, 0);
        final Path catalog = archive.resolve(CatalogFile.NAME);
        final byte[] whole = Files.readAllBytes(catalog);
        for (int written = -1; written <= CatalogHeaderDecoder.BLOCK_LENGTH; written++) {
            Files.write(catalog, firstBytes(whole, written));

            start();

            assertEquals(0, new KilledArchive(archive, 0).stopInAeron());
        }
    }

    @Test
    void anUnfinishedVoteIsCreatedAgain() throws IOException {
        new NodeStateFile(cluster.toFile(), true, 0).close();
        final Path file = cluster.resolve(NodeStateFile.FILENAME);
        final byte[] whole = Files.readAllBytes(file);
        for (int written = -1; written < 80; written += written < 0 ? 1 : Integer.BYTES) {
            Files.write(file, firstBytes(whole, written));

            start();

            new NodeStateFile(cluster.toFile(), true, 0).close();
            assertEquals(Vote.NONE, Vote.read(cluster));
        }
    }

    @Test
    void aDamagedVoteOfANodeThatHasRunIsRefused() throws IOException {
        Files.createFile(cluster.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        final Path vote = Files.createFile(cluster.resolve(NodeStateFile.FILENAME));

        assertThrows(CorruptFileException.class, this::start);
        assertTrue(Files.exists(vote));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostCatalogOfANodeThatHasRecordedIsRefused(final boolean hasSegment) throws IOException {
        final Path catalog = Files.createFile(archive.resolve(CatalogFile.NAME));
        if (hasSegment) {
            Files.createFile(archive.resolve("0-0.rec"));
        } else {
            try (RecordingLog index = new RecordingLog(cluster.toFile(), true)) {
                index.appendTerm(0, 0, 0, 0);
            }
        }

        assertThrows(CorruptFileException.class, this::start);
        assertTrue(Files.exists(catalog));
    }

    /** With -1, the file does not have its length yet. */
    private static byte[] firstBytes(final byte[] whole, final int written) {
        return written < 0 ? new byte[0] : Arrays.copyOf(Arrays.copyOf(whole, written), whole.length);
    }

    private void start() throws IOException {
        FirstStart.discardUnfinishedFiles(archive, cluster, cluster);
        DirectoryCheck.verify(archive, cluster, cluster);
    }
}

package io.fencegate.cluster.aeron.files;

import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.integrity.StoredBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Deletes the files that a crash has left unfinished before a node recorded anything. Aeron creates the catalog and the
 * vote's file under their final names and then fills them in, and it refuses them if they are incomplete. It does not
 * sync the catalog until the first recording. No upstream issue is known.
 */
public final class FirstStart {
    private FirstStart() {}

    /** Takes the directories that {@link DirectoryCheck#verify} takes, of a stopped node. Any of them may be missing. */
    public static void discardUnfinishedFiles(final Path archive, final Path cluster, final Path run)
            throws IOException {
        final Path index = cluster.resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        final boolean hasSegments =
                Files.exists(archive) && !SegmentReader.newestFirst(archive).isEmpty();
        if (hasSegments || index.toFile().length() > 0) {
            return;
        }
        final Path catalog = archive.resolve(CatalogFile.NAME);
        final ByteBuffer bytes = StoredBytes.read(catalog);
        if (StoredBytes.isZero(bytes, CatalogHeaderDecoder.BLOCK_LENGTH, bytes.capacity())) {
            Files.deleteIfExists(catalog);
        }
        // The consensus module syncs the vote's file, then creates recording.log, and only then can vote.
        if (Files.notExists(index)
                && Files.notExists(run.resolve(MetadataCopy.FILE_NAME))
                && !isVoteReadable(cluster)) {
            Files.delete(cluster.resolve(NodeStateFile.FILENAME));
        }
    }

    private static boolean isVoteReadable(final Path cluster) throws IOException {
        try {
            Vote.read(cluster);
            return true;
        } catch (final CorruptFileException unfinished) {
            return false;
        }
    }
}

package io.fencegate.cluster.integrity;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copy of the vote is taken while Aeron may be writing it. */
class MetadataCopyTest {
    @Test
    void aHalfWrittenVoteIsNotTakenForDamage(@TempDir final Path directory) throws IOException {
        Files.createFile(directory.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        try (NodeStateFile votes = new NodeStateFile(directory.toFile(), true, 0)) {
            final MetadataCopy copy = new MetadataCopy(directory, directory);
            votes.updateCandidateTermId(3, 0, 1000);
            copy.update(0);
            votes.updateCandidateTermId(3, 0, 2000);
            copy.update(0);

            votes.updateCandidateTermId(4, 0, 2000);
            assertDoesNotThrow(() -> new MetadataCopy(directory, directory).update(0));

            votes.updateCandidateTermId(5, 0, 2000);
            assertThrows(CorruptFileException.class, () -> new MetadataCopy(directory, directory).update(0));
        }
    }
}

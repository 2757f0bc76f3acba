package io.fencegate.cluster.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The archive's last recording is never purged. If it were, a replication into an empty log could overwrite its entry in
 * the catalog (Aeron pull request 2339).
 */
class SnapshotsTest {
    private static final int SERVICE_ID = 0;

    @Test
    void onlyRecordingsBeforeTwoCompleteSnapshotsAreOutdated(@TempDir final Path directory) {
        try (RecordingLog log = new RecordingLog(directory.toFile(), true)) {
            log.appendTerm(0, 0, 0, 0);
            log.appendSnapshot(1, 0, 0, 1024, 0, SERVICE_ID);
            log.appendSnapshot(2, 0, 0, 1024, 0, ConsensusModule.Configuration.SERVICE_ID);
            log.appendSnapshot(3, 0, 0, 2048, 0, SERVICE_ID);
            log.appendSnapshot(4, 0, 0, 2048, 0, ConsensusModule.Configuration.SERVICE_ID);
            log.appendSnapshot(5, 0, 0, 3072, 0, SERVICE_ID);
            assertEquals(List.of(), Snapshots.of(log.entries()).outdated());

            log.appendSnapshot(6, 0, 0, 3072, 0, ConsensusModule.Configuration.SERVICE_ID);
            log.appendSnapshot(7, 0, 0, 4096, 0, SERVICE_ID);
            assertEquals(List.of(1L, 2L), Snapshots.of(log.entries()).outdated());
        }
    }
}

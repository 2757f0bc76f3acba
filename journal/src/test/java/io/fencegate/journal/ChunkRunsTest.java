package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.fencegate.journal.fencelog.ChunkRuns;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Retention adds every chunk that it removes to the runs. */
class ChunkRunsTest {
    private static final long INCARNATION = 7;

    /** A holder that takes a small snapshot after each record puts this many in one segment of 256 MiB. */
    private static final int SNAPSHOTS = 1_000_000;

    private final ChunkRuns runs = new ChunkRuns();

    @Test
    void aSegmentOfSmallSnapshotsIsSummarisedInLinearTime() {
        assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
            for (long offset = 1; offset < 3L * SNAPSHOTS; offset += 3) {
                runs.add(INCARNATION, offset, offset + 1);
                runs.add(INCARNATION, offset + 1, offset + 2);
            }
        });
        assertEquals(SNAPSHOTS, runs.count());
        assertEquals(6, runs.endOfRunAt(INCARNATION, 4));
        assertEquals(9, runs.endOfRunAt(INCARNATION, 9));
    }
}

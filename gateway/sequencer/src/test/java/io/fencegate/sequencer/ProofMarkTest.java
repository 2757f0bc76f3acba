package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which proofs of a rollback a node reports, in its log and in a replay of it. */
class ProofMarkTest {
    @TempDir
    private Path cluster;

    @Test
    void aReplayReportsTheProofThatACrashHasInterrupted() {
        run(-1, true);

        assertEquals(List.of(200L), run(300, true, 200, 300));
    }

    @Test
    void aStoredProofDismissesTheLogUpToTheNextStart() {
        assertEquals(List.of(200L), run(100, true, 200, 300));

        assertEquals(List.of(), run(400, true, 200, 300, 400));
        assertEquals(List.of(500L), run(500, true, 200, 300, 400, 500));
    }

    @Test
    void aProofThatCouldNotBeStoredIsReportedAgain() {
        run(100, false, 200);

        assertEquals(List.of(200L), run(200, true, 200));
    }

    @Test
    void whatAnEarlierReleaseHasLoggedIsNoProof() {
        assertEquals(List.of(400L), run(300, true, 200, 300, 400));
    }

    @Test
    void theMarkFollowsALogThatHasLostItsEnd() {
        run(300, true);
        run(100, true);

        assertEquals(List.of(200L), run(400, true, 200));
    }

    @Test
    void aDamagedMarkHidesNoProof() throws IOException {
        Files.writeString(cluster.resolve("proofs.after"), "30\u00ff\n");

        assertEquals(List.of(200L), run(300, true, 200));
    }

    /** Starts a node, applies the proofs at these positions, and returns those that it reports. */
    private List<Long> run(final long logEnd, final boolean canStore, final long... proofs) {
        final ProofMark mark = new ProofMark(cluster, logEnd);
        final List<Long> reported = new ArrayList<>();
        for (final long position : proofs) {
            mark.onProof(position, () -> reported.add(position) && canStore);
        }
        return reported;
    }
}

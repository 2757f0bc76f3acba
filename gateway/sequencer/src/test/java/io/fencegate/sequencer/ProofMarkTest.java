package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.sequencer.service.RollbackEvidence;
import io.fencegate.sequencer.service.StopListener;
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

    @Test
    void evidenceThatIsNoProofHidesNoLaterProof() {
        final ProofMark mark = new ProofMark(cluster, -1);
        final Listener listener = new Listener(true);

        mark.onEvidence(100, new RollbackEvidence("100", false), listener);
        assertTrue(Files.exists(cluster.resolve("proofs.after")));
        mark.onEvidence(200, new RollbackEvidence("200", true), listener);

        assertEquals(List.of(200L), listener.reported);
    }

    /** Starts a node, applies the proofs at these positions, and returns those that it reports. */
    private List<Long> run(final long logEnd, final boolean canStore, final long... proofs) {
        final ProofMark mark = new ProofMark(cluster, logEnd);
        final Listener listener = new Listener(canStore);
        for (final long position : proofs) {
            mark.onEvidence(position, new RollbackEvidence(Long.toString(position), true), listener);
        }
        assertEquals(listener.reported.stream().anyMatch(position -> position <= logEnd), listener.isReplayed);
        return listener.reported;
    }

    /** That of a separate sequencer. Each finding is its log position. */
    private static final class Listener implements StopListener {
        private final List<Long> reported = new ArrayList<>();
        private final boolean canStore;
        private boolean isReplayed;

        Listener(final boolean canStore) {
            this.canStore = canStore;
        }

        @Override
        public boolean isProof(final RollbackEvidence evidence) {
            return evidence.isAfterElection();
        }

        @Override
        public boolean onRollback(final RollbackEvidence evidence) {
            reported.add(Long.parseLong(evidence.finding()));
            return canStore;
        }

        @Override
        public void onRollbackReplayed() {
            isReplayed = true;
        }

        @Override
        public void onStopped(final int member, final Reason reason, final String message, final Throwable cause) {
            throw new AssertionError(message);
        }
    }
}

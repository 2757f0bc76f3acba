package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.NodeStateFile;
import io.fencegate.core.grant.Token;
import io.fencegate.sequencer.TestClient.Answer;
import io.fencegate.sequencer.upkeep.UpkeepConfig;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node returns that has voted in a later term than its leader's. */
@Tag("full")
class LaterVoteTest {
    private static final long ANN = 0xA000_0000_0000_0001L;
    private static final long LATER_TERM = 50;
    private static final int VOTER = 2;

    private SequencerTestCluster cluster;
    private TestClient client;

    @BeforeEach
    void create(@TempDir final Path directory) {
        cluster = new SequencerTestCluster(directory, UpkeepConfig.DEFAULT, 1 << 30);
        client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints());
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(client, cluster);
    }

    @Test
    void theLeaderGivesWay() throws IOException {
        cluster.startAll();
        restartWithALaterVote();
        final Answer grant = acquire(3);
        assertTrue(Token.term(grant.token()) > LATER_TERM, grant::toString);
    }

    @Test
    void itJoinsALeaderOfThePreviousReleaseAndThenLeadsOneWithoutConfirmations() throws IOException {
        cluster.startAsPreviousRelease(0);
        cluster.startAsPreviousRelease(1);
        cluster.start(VOTER);
        restartWithALaterVote();

        // Node 0 misses an entry, so only the upgraded node can win the next election.
        cluster.stop(0);
        acquire(3);
        cluster.stop(1);
        cluster.startAsPreviousRelease(0);
        acquire(4);
        assertEquals(VOTER, cluster.awaitLeader());
    }

    private void restartWithALaterVote() throws IOException {
        acquire(1);
        cluster.awaitReady();
        cluster.stop(VOTER);
        final File directory = cluster.directory(VOTER).resolve("cluster").toFile();
        try (NodeStateFile state = new NodeStateFile(directory, false, 0)) {
            state.proposeMaxCandidateTermId(LATER_TERM, 0, System.currentTimeMillis());
        }
        acquire(2);
        cluster.start(VOTER);
        cluster.awaitReady();
    }

    private Answer acquire(final long id) {
        final Answer grant = client.insist(client.commands.acquire(ANN, id, 600_000, 0, "lease-" + id), id);
        assertEquals("Granted", grant.kind());
        return grant;
    }
}

package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.NodeStateFile;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.Token;
import io.fencegate.sequencer.TestClient.Response;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestNetwork;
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
    private static final int CONFIRMATION_STREAM = 5202;

    /** A node that accepts its leader is ready long before this. */
    private static final long REFUSED_MS = 5000;

    private SequencerTestCluster cluster;
    private TestClient client;

    @BeforeEach
    void create(@TempDir final Path directory) {
        cluster = new SequencerTestCluster(directory, MaintenanceConfig.DEFAULT, 1 << 30);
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
        // The voter can be ready before the leader has learned of its vote.
        Await.until(() -> cluster.member(VOTER).leadershipTerm() > LATER_TERM);
        final Response grant = acquire(3);
        assertTrue(Token.term(grant.token()) > LATER_TERM, grant::toString);
    }

    @Test
    void aNodeThatReseedsDoesNotSettleForTheLogOfAnEarlierTerm() throws IOException {
        try (TestNetwork network = TestNetwork.open()) {
            cluster.startAll();
            final long token = acquire(1).token();
            cluster.awaitReady();
            final int leader = cluster.awaitLeader();
            final int wiped = cluster.runningBut(leader).get(0);
            cluster.wipe(wiped);
            // The leader does not learn of the vote, and carries on.
            network.drop(cluster.aeronDirectory(leader), CONFIRMATION_STREAM);
            voteLater(cluster.directory(cluster.runningBut(leader).get(0)));

            cluster.start(wiped);

            Await.until(() -> cluster.hasNotice("waiting for the log of term " + LATER_TERM)
                    || cluster.hasNotice("has copied the log"));
            assertFalse(cluster.hasNotice("has copied the log"));
            network.heal();
            cluster.awaitReady();
            assertTrue(cluster.member(wiped).leadershipTerm() > LATER_TERM);
            assertEquals(token, acquire(1).token());
        }
    }

    @Test
    void aRestartedVoterRefusesTheLeaderWhileAnotherNodeIsSilent(@TempDir final Path directory) throws Exception {
        try (TestNetwork network = TestNetwork.open();
                SequencerTestCluster five = new SequencerTestCluster(5, directory, network)) {
            final int leader = five.awaitLeader();
            five.stop(five.runningBut(leader).get(0));
            final int voter = five.runningBut(leader).get(0);
            five.stop(voter);
            voteLater(five.directory(voter));
            network.drop(five.aeronDirectory(leader), CONFIRMATION_STREAM);

            five.start(voter);
            Thread.sleep(REFUSED_MS);

            assertNotEquals(NodeState.READY, five.member(voter).readiness());
            network.heal();
            Await.until(() -> five.member(voter).leadershipTerm() > LATER_TERM);
        }
    }

    private void restartWithALaterVote() throws IOException {
        acquire(1);
        cluster.awaitReady();
        cluster.stop(VOTER);
        voteLater(cluster.directory(VOTER));
        acquire(2);
        cluster.start(VOTER);
        cluster.awaitReady();
    }

    /** A running node sees the vote too, because it has the file mapped. */
    private static void voteLater(final Path node) throws IOException {
        final File directory = node.resolve("cluster").toFile();
        try (NodeStateFile state = new NodeStateFile(directory, false, 0)) {
            state.proposeMaxCandidateTermId(LATER_TERM, 0, System.currentTimeMillis());
        }
    }

    private Response acquire(final long id) {
        final Response grant = client.insist(client.commands.acquire(ANN, id, 600_000, 0, "lease-" + id), id);
        assertEquals("Granted", grant.kind());
        return grant;
    }
}

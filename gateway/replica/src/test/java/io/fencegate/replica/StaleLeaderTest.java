package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.payload;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Publication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.aeron.cluster.service.ClusterCounters;
import io.fencegate.client.FencegateClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that has voted in a later term does not join an older leader, and that leader gives way. */
@Tag("system")
class StaleLeaderTest {
    private static final long LATER_TERM = 50;
    private static final int TERMS_VOTED = 10;
    private static final int VOTER = 1;

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[128]);
    private GatewayTestCluster cluster;

    @BeforeEach
    void startCluster(@TempDir final Path directory) {
        cluster = GatewayTestCluster.started(directory, UnaryOperator.identity());
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void aMemberFollowsNoLeaderBelowItsVote() throws IOException {
        final int voter = cluster.follower();
        cluster.stop(voter);
        voteInALaterTerm(voter);
        write("missed");

        cluster.start(voter);
        cluster.awaitEqualPositions();

        final long term = Math.max(votedTerm((voter + 1) % 3), votedTerm((voter + 2) % 3));
        assertTrue(term > LATER_TERM, "the write came from a leader of term " + term);
        assertEquals(List.of("missed"), cluster.finish());
    }

    @Test
    @Tag("full")
    void aWinnerWhoseOnlyVoterRefusesItStartsAnotherElection() throws IOException {
        write("first");
        stopAllButMemberZero();
        voteInALaterTerm(VOTER);
        try (Aeron aeron = connect(0)) {
            electWithoutFollowing(aeron);

            cluster.start(VOTER);
            write("second");

            assertTrue(counter(aeron, AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID) > LATER_TERM);
        }
        cluster.start(2);
        assertEquals(List.of("first", "second"), cluster.finish());
    }

    /** A leader stops last. Otherwise member 0 starts an election with a live peer, which counts as its follower. */
    private void stopAllButMemberZero() {
        cluster.awaitEqualPositions();
        final boolean voterLeads = cluster.leader() == VOTER;
        cluster.stop(voterLeads ? 2 : VOTER);
        cluster.stop(voterLeads ? VOTER : 2);
    }

    /** Votes in the voter's name, so that member 0 wins an election and then waits for a follower. */
    private void electWithoutFollowing(final Aeron aeron) {
        final Publication consensus = aeron.addPublication(
                "aeron:udp?term-length=64k|endpoint=" + cluster.consensusEndpoint(0),
                ConsensusModule.Configuration.consensusStreamId());
        cluster.await("a winner without followers", () -> {
            new CanvassPositionEncoder()
                    .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                    .logLeadershipTermId(0)
                    .logPosition(0)
                    .leadershipTermId(0)
                    .followerMemberId(VOTER);
            final long state = counter(aeron, AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID);
            if (state == ElectionState.CANVASS.code()) {
                consensus.offer(message);
            }
            for (int term = 0; term < TERMS_VOTED && state == ElectionState.CANDIDATE_BALLOT.code(); term++) {
                new VoteEncoder()
                        .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                        .candidateTermId(term)
                        .logLeadershipTermId(0)
                        .logPosition(0)
                        .candidateMemberId(0)
                        .followerMemberId(VOTER)
                        .vote(BooleanType.TRUE);
                consensus.offer(message);
            }
            return state == ElectionState.LEADER_LOG_REPLICATION.code();
        });
    }

    private void voteInALaterTerm(final int member) throws IOException {
        try (NodeStateFile state = nodeState(member)) {
            state.proposeMaxCandidateTermId(LATER_TERM, 0, System.currentTimeMillis());
        }
    }

    private long votedTerm(final int member) throws IOException {
        try (NodeStateFile state = nodeState(member)) {
            return state.candidateTerm().candidateTermId();
        }
    }

    private NodeStateFile nodeState(final int member) throws IOException {
        return new NodeStateFile(cluster.directory(member).resolve("cluster").toFile(), false, 0);
    }

    private void write(final String text) {
        try (FencegateClient client = FencegateClient.connect(cluster.client(1))) {
            client.open(grant(text, 1)).write(payload(text, 8));
        }
    }

    private Aeron connect(final int member) {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(cluster.aeronDirectory(member).toString()));
    }

    /** Returns -1 until the consensus module has created the counter. */
    private static long counter(final Aeron aeron, final int typeId) {
        final CountersReader counters = aeron.countersReader();
        final int counterId = ClusterCounters.find(counters, typeId, 0);
        return counterId == Aeron.NULL_VALUE ? Aeron.NULL_VALUE : counters.getCounterValue(counterId);
    }
}

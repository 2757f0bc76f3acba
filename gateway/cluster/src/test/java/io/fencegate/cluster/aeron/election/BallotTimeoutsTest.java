package io.fencegate.cluster.aeron.election;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import org.junit.jupiter.api.Test;

/** The timeout that the consensus module reads in each state of an election. */
class BallotTimeoutsTest {
    @Test
    void onlyAVoterWaitsLonger() {
        final ConsensusModule.Context consensus = new ConsensusModule.Context().electionTimeoutNs(250);
        final BallotTimeouts ballots = new BallotTimeouts(consensus);
        for (final ElectionState state : ElectionState.values()) {
            ballots.onDutyCycle(state.code());
            ballots.onDutyCycle(state.code());
            assertEquals(
                    state == ElectionState.FOLLOWER_BALLOT ? 500 : 250, consensus.electionTimeoutNs(), state::name);
        }
    }
}

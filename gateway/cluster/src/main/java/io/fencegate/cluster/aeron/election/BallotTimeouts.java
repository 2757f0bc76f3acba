package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;

/**
 * Makes a voter wait for the result of a ballot twice as long as its candidate does.
 *
 * <p>Aeron has one timeout for both. A candidate waits all of it for the vote of a dead leader, and then prepares its
 * log, so its voters give up just before it announces itself. With five members those three voters are a majority. They
 * nominate one of themselves, ignore the winner meanwhile, and depose it; the next ballot can end the same way.
 *
 * <p>It relies on {@code Election.candidateBallot} and {@code Election.followerBallot}. No upstream issue is known.
 *
 * <p>Runs on the consensus thread, which reads the timeout from its context in each duty cycle.
 */
public final class BallotTimeouts {
    private final ConsensusModule.Context consensus;
    private final long candidateTimeoutNs;
    private boolean isVoter;

    /** Takes the candidate's timeout from the context, which it changes from now on. */
    public BallotTimeouts(final ConsensusModule.Context consensus) {
        this.consensus = consensus;
        candidateTimeoutNs = consensus.electionTimeoutNs();
    }

    /** Called at the end of each duty cycle. */
    public void onDutyCycle(final long electionState) {
        if (isVoter != (electionState == ElectionState.FOLLOWER_BALLOT.code())) {
            isVoter = !isVoter;
            consensus.electionTimeoutNs(isVoter ? 2 * candidateTimeoutNs : candidateTimeoutNs);
        }
    }
}

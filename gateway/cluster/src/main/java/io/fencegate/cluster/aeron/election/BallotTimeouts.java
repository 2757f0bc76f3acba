package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.NodeStateFile;
import io.fencegate.cluster.aeron.ClusterInternals;
import java.util.concurrent.TimeUnit;

/**
 * Makes a voter wait for the result of a ballot twice as long as its candidate does.
 *
 * <p>Aeron has one timeout for both. A candidate waits all of it for the vote of a dead leader, and then prepares its
 * log, so its voters give up just before it announces itself. With five members those three voters are a majority. They
 * nominate one of themselves, ignore the winner meanwhile, and depose it; the next ballot can end the same way.
 *
 * <p>A candidate and then its voters sync the vote within that timeout. It therefore grows by three of this member's
 * syncs if those are slow, and doubles when ballots keep failing, which covers a slow voter.
 *
 * <p>On an overloaded host a vote takes several slots to arrive, so all members would nominate themselves. Ballots and
 * slots therefore grow with the leader timeout. A candidate with a majority does not use that time, because its voters
 * may not be overloaded.
 *
 * <p>Aeron times a voter from its first vote, even if it then votes in a later term. The time between the votes is added.
 *
 * <p>It relies on {@code Election.candidateBallot}, {@code Election.followerBallot} and {@code Election.onRequestVote}.
 * No upstream issue is known.
 *
 * <p>Runs on the consensus thread, which reads the timeout from its context in each duty cycle.
 */
public final class BallotTimeouts {
    private static final int SYNCS_PER_BALLOT = 3;

    /** {@link NominationDelays} takes a fifth of this for a slot, in which a candidate must have synced its vote. */
    private static final int SYNCS_PER_CANVASS = 8;

    /** A ballot grows by this part of what an overload adds to the leader timeout. */
    private static final int OVERLOAD_DIVISOR = 6;

    /** A split vote is no sign of a slow disk. */
    private static final int BALLOTS_BEFORE_DOUBLING = 2;

    private static final int DOUBLINGS_MAX = 4;

    /** A voter does not canvass, so a candidate that it keeps refusing must not keep it waiting for ever. */
    private static final int LATER_VOTES_MAX = 3;

    private final ConsensusModule.Context consensus;
    private final long candidateTimeoutNs;
    private volatile ClusterMember[] members = {};
    private boolean wasCandidate;
    private int ballots;
    private boolean wasVoter;
    private long firstVoteMs;
    private long firstVotePosition;
    private long lastVoteMs;
    private long lastTerm;
    private int laterVotes;

    /** Takes the candidate's timeout from the context, which it changes from now on. */
    public BallotTimeouts(final ConsensusModule.Context consensus) {
        this.consensus = consensus;
        candidateTimeoutNs = consensus.electionTimeoutNs();
    }

    /** Lets it count the votes. Called by the launching thread. */
    public void attach(final ConsensusModule module) {
        members = ClusterInternals.of(module).members();
    }

    /**
     * Called at the end of each duty cycle.
     *
     * @param slowSyncNs the duration of a sync if the disk is slow, and otherwise 0
     * @param overloadNs see {@link NewTermTimeouts#overloadNs()}
     */
    public void onDutyCycle(final long electionState, final long slowSyncNs, final long overloadNs) {
        final boolean isCandidate = electionState == ElectionState.CANDIDATE_BALLOT.code();
        final boolean isVoter = electionState == ElectionState.FOLLOWER_BALLOT.code();
        if (electionState == ElectionState.CLOSED.code()) {
            ballots = 0;
        } else if (isCandidate && !wasCandidate) {
            ballots = Math.min(ballots + 1, BALLOTS_BEFORE_DOUBLING + DOUBLINGS_MAX);
        }
        wasCandidate = isCandidate;
        final int doublings = isCandidate || isVoter ? Math.max(0, ballots - BALLOTS_BEFORE_DOUBLING) : 0;
        final int syncs = electionState == ElectionState.CANVASS.code() ? SYNCS_PER_CANVASS : SYNCS_PER_BALLOT;
        final long extensionNs = isCandidate && overloadNs > 0 && hasWon() ? 0 : overloadNs / OVERLOAD_DIVISOR;
        final long timeoutNs =
                Math.max(candidateTimeoutNs << doublings, candidateTimeoutNs + extensionNs) + syncs * slowSyncNs;
        consensus.electionTimeoutNs(isVoter ? 2 * timeoutNs + trackVotes() : timeoutNs);
        wasVoter = isVoter;
    }

    private boolean hasWon() {
        final ClusterMember[] voters = members;
        return voters.length > 0
                && ClusterMember.isQuorumLeader(
                        voters, consensus.nodeStateFile().candidateTerm().candidateTermId());
    }

    /**
     * Returns the nanoseconds from the first vote to the last. Aeron stores a refused request as it stores a vote, so a
     * candidate counts only if its log is at least as long as the first one's.
     */
    private long trackVotes() {
        final NodeStateFile.CandidateTerm vote = consensus.nodeStateFile().candidateTerm();
        if (!wasVoter) {
            firstVoteMs = consensus.clusterClock().timeMillis();
            firstVotePosition = vote.logPosition();
            lastVoteMs = firstVoteMs;
            laterVotes = 0;
        } else if (vote.candidateTermId() > lastTerm
                && vote.logPosition() >= firstVotePosition
                && laterVotes < LATER_VOTES_MAX) {
            lastVoteMs = consensus.clusterClock().timeMillis();
            laterVotes++;
        }
        lastTerm = vote.candidateTermId();
        return TimeUnit.MILLISECONDS.toNanos(lastVoteMs - firstVoteMs);
    }
}

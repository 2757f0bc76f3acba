package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes a leader start an election, as Raft requires once it learns of a later term. Aeron has no call for that, but a
 * leader steps down at any vote request for a later term, and an election ignores a member's request to itself.
 *
 * <p>It relies on {@code ConsensusModuleAgent.onRequestVote} and {@code Election.onCanvassPosition}, and writes the
 * vote in Aeron's {@code NodeStateFile}. No upstream issue is known.
 *
 * <p>The consensus module's thread.
 */
public final class StepDown {
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + RequestVoteEncoder.BLOCK_LENGTH;
    private static final int CANVASS_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + CanvassPositionEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[Math.max(LENGTH, CANVASS_LENGTH)]);
    private final ConsensusModule.Context consensus;
    private final Sender self;

    /** Sends to this member's own consensus endpoint. */
    @FunctionalInterface
    public interface Sender {
        /** Sends a message, or drops it if that is not possible now. */
        void send(DirectBuffer message, int length, long nowMs);
    }

    /** Takes the context of a running consensus module. */
    public StepDown(final ConsensusModule.Context consensus, final Sender self) {
        this.consensus = consensus;
        this.self = self;
    }

    /** Call it until the election begins. The next leader's term will be above {@code laterTerm}. */
    public void request(final long term, final long laterTerm, final long nowMs) {
        final long position = consensus.commitPositionCounter().get();
        consensus.nodeStateFile().proposeMaxCandidateTermId(laterTerm, position, nowMs);
        requestVote(term, laterTerm, nowMs);
    }

    /** Like {@link #request}, but stores no vote, so this member can still vote for its successor. */
    public void handOver(final long term, final long nowMs) {
        requestVote(term, term + 1, nowMs);
    }

    private void requestVote(final long term, final long laterTerm, final long nowMs) {
        new RequestVoteEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .logLeadershipTermId(term)
                .logPosition(consensus.commitPositionCounter().get())
                .candidateTermId(laterTerm)
                .candidateMemberId(consensus.clusterMemberId())
                .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        self.send(message, LENGTH, nowMs);
    }

    /**
     * Does the same for a winner that still waits for a majority to join it. It has no timeout and ignores vote
     * requests, but it gives up when a member reports a log of a later term.
     */
    public void abandonElection(final int refuserId, final long laterTerm, final long nowMs) {
        final long state = consensus.electionStateCounter().get();
        final boolean isWaiting =
                state == ElectionState.LEADER_LOG_REPLICATION.code() || state == ElectionState.LEADER_READY.code();
        if (!isWaiting || laterTerm < consensus.nodeStateFile().candidateTerm().candidateTermId()) {
            return;
        }
        consensus
                .nodeStateFile()
                .proposeMaxCandidateTermId(
                        laterTerm, consensus.commitPositionCounter().get(), nowMs);
        new CanvassPositionEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .logLeadershipTermId(laterTerm)
                .logPosition(0)
                .leadershipTermId(laterTerm)
                .followerMemberId(refuserId)
                .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        self.send(message, CANVASS_LENGTH, nowMs);
    }
}

package io.fencegate.replica.quorum;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes a leader start an election, as Raft requires once it hears of a later term. Aeron has no call for that, but a
 * leader steps down at any vote request for a later term, and an election ignores a member's request to itself.
 *
 * <p>The consensus module's thread.
 */
final class StepDown {
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + RequestVoteEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[LENGTH]);
    private final ConsensusModule.Context consensus;
    private final PeerStream self;

    StepDown(final ConsensusModule.Context consensus, final String ownEndpoint) {
        this.consensus = consensus;
        self = new PeerStream(consensus.aeron(), ownEndpoint, consensus.consensusStreamId());
    }

    /** Call it until the election begins. The next leader's term will be above {@code laterTerm}. */
    void request(final long term, final long laterTerm, final long nowMs) {
        final long position = consensus.commitPositionCounter().get();
        consensus.nodeStateFile().proposeMaxCandidateTermId(laterTerm, position, nowMs);
        new RequestVoteEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .logLeadershipTermId(term)
                .logPosition(position)
                .candidateTermId(laterTerm)
                .candidateMemberId(consensus.clusterMemberId())
                .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        self.trySend(message, LENGTH, nowMs);
    }
}

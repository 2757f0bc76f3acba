package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.cluster.aeron.ClusterInternals;
import io.fencegate.cluster.rules.QuorumTracker;
import java.util.Arrays;
import org.agrona.DirectBuffer;

/**
 * Keeps a member from joining a leader whose term is below its own vote, as Raft requires. Aeron would join it, and a
 * majority could then hold entries that the next leader lacks and does not truncate.
 *
 * <p>{@code Election.onNewLeadershipTerm} accepts any term while it canvasses.
 * <a href="https://github.com/aeron-io/aeron/pull/2212">Aeron pull request 2212</a> fixes that;
 * <a href="https://github.com/aeron-io/aeron/pull/2147">pull request 2147</a> describes another way to lose
 * commits.
 *
 * <p>It wraps the handler of the private {@code ConsensusAdapter}, and so runs on the consensus thread just before the
 * module reads a message. It therefore also refuses an announcement that arrived before the vote.
 */
public final class StaleLeaderFilter {
    private static final int LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + NewLeadershipTermDecoder.BLOCK_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder announcement = new NewLeadershipTermDecoder();
    private final ConsensusModule.Context consensus;
    private final long[] refusedTerms;

    /**
     * Creates a filter for the module with that context.
     *
     * @param members the size of the cluster
     */
    public StaleLeaderFilter(final ConsensusModule.Context consensus, final int members) {
        this.consensus = consensus;
        refusedTerms = new long[members];
        Arrays.fill(refusedTerms, QuorumTracker.NO_TERM);
    }

    /**
     * Applies from the module's first message on. Call it after setting the context's thread factory, and before the
     * launch.
     */
    public void install() {
        ClusterInternals.beforeStart(consensus, module -> module.interceptConsensus(this::before));
    }

    /** Returns the term in which a member was refused as the leader since the last call, or {@code NO_TERM}. */
    public long takeRefusedTerm(final int member) {
        final long term = refusedTerms[member];
        refusedTerms[member] = QuorumTracker.NO_TERM;
        return term;
    }

    /** Returns a handler that passes on every message but the announcements of stale leaders. */
    private FragmentHandler before(final FragmentHandler module) {
        return (buffer, offset, length, frame) -> {
            if (isStaleAnnouncement(buffer, offset, length)) {
                refusedTerms[announcement.leaderMemberId()] = announcement.leadershipTermId();
            } else {
                module.onFragment(buffer, offset, length, frame);
            }
        };
    }

    private boolean isStaleAnnouncement(final DirectBuffer buffer, final int offset, final int length) {
        if (length < LENGTH
                || header.wrap(buffer, offset).schemaId() != NewLeadershipTermDecoder.SCHEMA_ID
                || header.templateId() != NewLeadershipTermDecoder.TEMPLATE_ID) {
            return false;
        }
        announcement.wrapAndApplyHeader(buffer, offset, header);
        final int leader = announcement.leaderMemberId();
        final long voteTerm = consensus.nodeStateFile().candidateTerm().candidateTermId();
        return announcement.leadershipTermId() < voteTerm && leader >= 0 && leader < refusedTerms.length;
    }
}

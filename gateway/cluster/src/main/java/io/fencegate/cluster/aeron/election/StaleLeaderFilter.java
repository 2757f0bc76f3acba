package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.fencegate.cluster.rules.QuorumTracker;
import io.fencegate.transport.driver.server.MessageFilter;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a member from joining a leader whose term is below its own vote, as Raft requires. Aeron would join it, and a
 * majority could then hold entries that the next leader lacks and does not truncate.
 *
 * <p>{@code Election.onNewLeadershipTerm} accepts any term while it canvasses, and {@code ConsensusAdapter} skips an
 * unknown template. No upstream issue is known;
 * <a href="https://github.com/aeron-io/aeron/pull/2147">Aeron pull request 2147</a> describes another way to lose
 * commits.
 *
 * <p>The driver's receiving thread filters, and the consensus thread calls the other methods. An announcement that was
 * received before the vote can still get through, so safety rests on {@code Confirmations} alone.
 */
public final class StaleLeaderFilter implements MessageFilter {
    /** No message has this template, so the consensus module skips it. */
    private static final int IGNORED_TEMPLATE_ID = 0;

    private static final int LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + NewLeadershipTermDecoder.BLOCK_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageHeaderEncoder newHeader = new MessageHeaderEncoder();
    private final NewLeadershipTermDecoder announcement = new NewLeadershipTermDecoder();
    private final int streamId;
    private final AtomicLongArray refusedTerms;
    private final BooleanSupplier doLeadersStepDown;
    /** Until the first duty cycle has read the stored vote, every announcement is dropped; the leader repeats it. */
    private volatile long voteTerm = Long.MAX_VALUE;

    /**
     * Creates a filter that refuses every leader until it knows the vote.
     *
     * @param members the size of the cluster
     * @param streamId the consensus module's stream
     * @param doLeadersStepDown false while a refused leader may carry on, which would shut this member out for its term
     */
    public StaleLeaderFilter(final int members, final int streamId, final BooleanSupplier doLeadersStepDown) {
        this.streamId = streamId;
        this.doLeadersStepDown = doLeadersStepDown;
        refusedTerms = new AtomicLongArray(members);
        for (int member = 0; member < members; member++) {
            refusedTerms.set(member, QuorumTracker.NO_TERM);
        }
    }

    @Override
    public int streamId() {
        return streamId;
    }

    @Override
    public void onMessage(final UnsafeBuffer buffer, final int offset, final int length) {
        if (length < LENGTH || header.wrap(buffer, offset).templateId() != NewLeadershipTermDecoder.TEMPLATE_ID) {
            return;
        }
        announcement.wrapAndApplyHeader(buffer, offset, header);
        final int leader = announcement.leaderMemberId();
        if (announcement.leadershipTermId() < voteTerm
                && leader >= 0
                && leader < refusedTerms.length()
                && doLeadersStepDown.getAsBoolean()) {
            refusedTerms.set(leader, announcement.leadershipTermId());
            newHeader.wrap(buffer, offset).templateId(IGNORED_TEMPLATE_ID);
        }
    }

    /** Notes the term of this member's latest vote. */
    public void onVoteTerm(final long term) {
        if (term != voteTerm) {
            voteTerm = term;
        }
    }

    /** Returns the term in which a member was refused as the leader since the last call, or {@code NO_TERM}. */
    public long takeRefusedTerm(final int member) {
        return refusedTerms.getAndSet(member, QuorumTracker.NO_TERM);
    }
}

package io.fencegate.cluster.quorum;

import static io.fencegate.cluster.quorum.ConfirmationDescriptor.LEADER_FLAG;

import io.aeron.Aeron;
import io.fencegate.cluster.rules.Rounds;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends a leader's {@link Rounds} on the stream of the {@link Confirmations}, which take the answers.
 *
 * <p>Runs on the service thread, so that a round need not wake the consensus thread. Its streams are closed with the
 * service's Aeron client. Does not allocate once they are added.
 */
public final class RoundSender {
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[ConfirmationDescriptor.LENGTH]);
    private final QuorumState quorum;
    private final Rounds rounds;
    private final PeerStream[] peers;
    private final int memberId;

    /**
     * Creates the sender; its streams are added when the member first leads.
     *
     * @param aeron the service's client
     * @param endpoints the consensus endpoints of all members, by member ID
     * @param consensusStreamId Aeron's consensus stream in this epoch
     */
    public RoundSender(
            final Aeron aeron,
            final List<String> endpoints,
            final int memberId,
            final int consensusStreamId,
            final QuorumState quorum) {
        this.quorum = quorum;
        this.memberId = memberId;
        rounds = new Rounds(memberId, endpoints.size());
        peers = endpoints.stream()
                .map(endpoint -> new PeerStream(aeron, endpoint, Confirmations.streamId(consensusStreamId)))
                .toArray(PeerStream[]::new);
    }

    /** {@return the rounds that it sends} */
    public Rounds rounds() {
        return rounds;
    }

    /** Takes the answers of the term in which this member leads. */
    public void poll(final long term) {
        quorum.copyAnswers(term, rounds);
    }

    /** Offers the last round to the followers that are due, and returns their number. The caller has it sent. */
    public int offer(final long term, final long nowNs) {
        final int recipients = rounds.takeRecipients(nowNs);
        final long nowMs = TimeUnit.NANOSECONDS.toMillis(nowNs);
        for (int member = 0; member < peers.length; member++) {
            if (member != memberId && peers[member].isAdded(nowMs) && (recipients & 1 << member) != 0) {
                ConfirmationDescriptor.encodeRound(message, memberId, LEADER_FLAG, term, term, rounds.started());
                peers[member].trySend(message, ConfirmationDescriptor.LENGTH, nowMs);
            }
        }
        return Integer.bitCount(recipients);
    }
}

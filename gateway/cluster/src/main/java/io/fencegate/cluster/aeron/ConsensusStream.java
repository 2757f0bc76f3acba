package io.fencegate.cluster.aeron;

import io.aeron.Publication;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.logbuffer.FragmentHandler;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Carries messages of Fencegate's own on the stream of Aeron's consensus messages. A datagram holds frames of only one
 * stream, so this lets a confirmation share the datagram of the follower's {@code AppendPosition}.
 *
 * <p>It wraps the handler of the private {@code ConsensusAdapter}, which would report such a message as an error. Send
 * one only to a member that is known to have this class. No upstream issue is known.
 *
 * <p>Runs on the consensus thread; does not allocate.
 */
public final class ConsensusStream {
    private final int format;
    private final FragmentHandler handler;

    /** Set before the consensus thread starts. */
    private ClusterMember[] members;

    /**
     * Creates the stream.
     *
     * @param format the first four bytes of each message, little-endian; none of Aeron's begins with them
     * @param handler receives those messages
     */
    public ConsensusStream(final int format, final FragmentHandler handler) {
        this.format = format;
        this.handler = handler;
    }

    /** Applies from the module's first message on. Call it before the module's thread is created. */
    public void install(final ConsensusModule.Context consensus) {
        ClusterInternals.beforeStart(consensus, module -> {
            members = module.members();
            module.interceptConsensus(this::before);
        });
    }

    /** Returns whether the message was offered successfully. */
    public boolean trySend(final int memberId, final DirectBuffer message, final int length) {
        final Publication publication =
                ClusterMember.findMember(members, memberId).publication();
        return publication != null && publication.offer(message, 0, length) > 0;
    }

    private FragmentHandler before(final FragmentHandler module) {
        return (buffer, offset, length, frame) -> {
            final boolean isOwn = length >= Integer.BYTES && buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN) == format;
            (isOwn ? handler : module).onFragment(buffer, offset, length, frame);
        };
    }
}

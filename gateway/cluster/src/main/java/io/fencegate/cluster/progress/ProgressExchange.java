package io.fencegate.cluster.progress;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.cluster.config.Topology;
import io.fencegate.cluster.quorum.PeerStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Connects a {@link ProgressTracker} to the other members, on a dedicated stream at each consensus endpoint. Earlier
 * releases do not subscribe to it, and would count these messages as a stranger's on the status stream. A lost message
 * is superseded by the next.
 *
 * <p>Runs on the maintenance thread. The streams close with the Aeron client.
 */
public final class ProgressExchange {
    private static final int STREAM_ID = 5203;
    private static final int FRAGMENT_LIMIT = 20;

    private final List<PeerStream> peers;
    private final FragmentHandler onFragment;

    /** Null in a cluster of one. */
    private final Subscription subscription;

    /**
     * Subscribes to the stream.
     *
     * @param aeron a client owned by the caller's thread
     * @param endpoints each member's consensus endpoint as {@code host:port}, ordered by member ID
     * @param topology selects the stream
     * @param listener receives each message
     */
    public ProgressExchange(
            final Aeron aeron,
            final int memberId,
            final List<String> endpoints,
            final Topology topology,
            final Consumer<byte[]> listener) {
        final int streamId = topology.streamId(STREAM_ID);
        peers = IntStream.range(0, endpoints.size())
                .filter(member -> member != memberId)
                .mapToObj(member -> new PeerStream(aeron, endpoints.get(member), streamId))
                .toList();
        onFragment = (buffer, offset, length, header) -> {
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            listener.accept(message);
        };
        subscription = peers.isEmpty()
                ? null
                : aeron.addSubscription("aeron:udp?endpoint=" + endpoints.get(memberId), streamId);
    }

    /** Connects to the other members, receives pending messages, and returns their number. */
    public int poll(final long nowMs) {
        for (int i = 0; i < peers.size(); i++) {
            peers.get(i).isAdded(nowMs);
        }
        return subscription == null ? 0 : subscription.poll(onFragment, FRAGMENT_LIMIT);
    }

    /** Offers a message to every other member, unless it is null. */
    public void send(final byte[] message, final long nowMs) {
        if (message != null) {
            final UnsafeBuffer buffer = new UnsafeBuffer(message);
            peers.forEach(peer -> peer.trySend(buffer, message.length, nowMs));
        }
    }
}

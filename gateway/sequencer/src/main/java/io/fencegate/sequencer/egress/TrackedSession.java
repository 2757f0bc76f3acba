package io.fencegate.sequencer.egress;

import io.aeron.DirectBufferVector;
import io.aeron.Publication;
import io.aeron.cluster.service.ClientSession;
import io.aeron.logbuffer.BufferClaim;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A session that notes when it has refused a message. A shared one first queues what its publication does not accept,
 * and allocates only then. Runs on the service thread.
 */
final class TrackedSession implements ClientSession {
    private static final int QUEUED_BYTES_MAX = 4 << 20;

    /** Whether a message may have been lost since the last {@code RepeatWaits} for all clients. */
    boolean hasLoss;

    /** Whether it is in its owner's list of sessions with something to send. */
    boolean isPending;

    boolean isShared;

    private final Queue<byte[]> queue = new ArrayDeque<>();
    private final UnsafeBuffer view = new UnsafeBuffer();
    private final ClientSession session;
    private final EgressSessions owner;
    private int queuedBytes;

    TrackedSession(final ClientSession session, final EgressSessions owner) {
        this.session = session;
        this.owner = owner;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        final long result = drain() ? session.offer(buffer, offset, length) : Publication.BACK_PRESSURED;
        if (result > 0) {
            return result;
        }
        owner.onPending(this);
        if (!isShared || queuedBytes >= QUEUED_BYTES_MAX || !owner.hasRoom()) {
            hasLoss = true;
            return result;
        }
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        queue.add(message);
        count(length);
        return MOCKED_OFFER;
    }

    @Override
    public long offer(final DirectBufferVector[] vectors) {
        throw new UnsupportedOperationException("the service offers whole messages");
    }

    @Override
    public long tryClaim(final int length, final BufferClaim bufferClaim) {
        throw new UnsupportedOperationException("the service offers whole messages");
    }

    /** Sends queued messages until back pressure, and returns whether none is left. */
    boolean drain() {
        while (!queue.isEmpty()) {
            view.wrap(queue.element());
            if (session.offer(view, 0, view.capacity()) <= 0) {
                return false;
            }
            count(-queue.remove().length);
        }
        return true;
    }

    void discardQueue() {
        queue.clear();
        count(-queuedBytes);
    }

    int queuedBytes() {
        return queuedBytes;
    }

    private void count(final int bytes) {
        queuedBytes += bytes;
        owner.countQueued(bytes);
    }

    @Override
    public long id() {
        return session.id();
    }

    @Override
    public int responseStreamId() {
        return session.responseStreamId();
    }

    @Override
    public String responseChannel() {
        return session.responseChannel();
    }

    @Override
    public byte[] encodedPrincipal() {
        return session.encodedPrincipal();
    }

    @Override
    public void close() {
        session.close();
    }

    @Override
    public boolean isClosing() {
        return session.isClosing();
    }
}

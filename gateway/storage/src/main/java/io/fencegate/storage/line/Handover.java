package io.fencegate.storage.line;

import io.fencegate.storage.session.SessionEnd;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

/**
 * Two queues between the admission agent and who serves clients, the line or the replay agent: clients go there when their
 * answers have a way, and come back when their session is over. Neither side waits for the other: both queues hold as many
 * clients as there can be.
 */
public final class Handover {
    private final OneToOneConcurrentArrayQueue<ClientChannel> admitted;
    private final OneToOneConcurrentArrayQueue<ClientChannel> left;
    private final int channelsMax;

    /**
     * Room for every client.
     *
     * @param channelsMax clients that may be there at a time
     */
    public Handover(final int channelsMax) {
        this.channelsMax = channelsMax;
        admitted = new OneToOneConcurrentArrayQueue<>(channelsMax);
        left = new OneToOneConcurrentArrayQueue<>(channelsMax);
    }

    /** Clients that may be there at a time. Any thread. @return count */
    public int channelsMax() {
        return channelsMax;
    }

    /** Whether a client came that was not taken yet. Any thread. @return true until it is */
    public boolean hasAdmitted() {
        return !admitted.isEmpty();
    }

    /** A client that came. The serving agent's thread. @return or null */
    public ClientChannel pollAdmitted() {
        return admitted.poll();
    }

    /**
     * A client whose session is over. The serving agent's thread, which does not touch it again.
     *
     * @param channel of the client
     * @param reason why
     */
    public void giveBack(final ClientChannel channel, final SessionEnd reason) {
        channel.end(reason);
        if (!left.offer(channel)) {
            throw new IllegalStateException("the queue of departing clients is full: capacity=" + left.capacity());
        }
    }

    /**
     * A client whose answers have a way. The admission agent's thread, which does not touch it again.
     *
     * @param channel of the client
     */
    public void admit(final ClientChannel channel) {
        if (!admitted.offer(channel)) {
            throw new IllegalStateException("the queue of admitted clients is full: capacity=" + admitted.capacity());
        }
    }

    /** A client that left. The admission agent's thread. @return or null */
    public ClientChannel pollLeft() {
        return left.poll();
    }
}

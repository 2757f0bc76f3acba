package io.fencegate.storage.eventloop;

import io.fencegate.storage.session.SessionEnd;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

/**
 * Two queues between the admission agent and the agent that serves clients (the event loop or the replay agent). One
 * carries admitted clients, and the other returns them when their sessions end. Each has room for every client, so
 * neither side waits.
 */
public final class Handover {
    private final OneToOneConcurrentArrayQueue<ClientChannel> admitted;
    private final OneToOneConcurrentArrayQueue<ClientChannel> ended;
    private final int channelsMax;

    /** Creates the queues for up to {@code channelsMax} clients. */
    public Handover(final int channelsMax) {
        this.channelsMax = channelsMax;
        admitted = new OneToOneConcurrentArrayQueue<>(channelsMax);
        ended = new OneToOneConcurrentArrayQueue<>(channelsMax);
    }

    /** Returns the maximum number of clients. Any thread. */
    public int channelsMax() {
        return channelsMax;
    }

    /** Returns whether an admitted client is waiting to be polled. Any thread. */
    public boolean hasAdmitted() {
        return !admitted.isEmpty();
    }

    /** Returns the next admitted client, or null. The serving agent's thread. */
    public ClientChannel pollAdmitted() {
        return admitted.poll();
    }

    /** Returns a client whose session has ended to the admission agent. The serving agent must not use it again. */
    public void giveBack(final ClientChannel channel, final SessionEnd reason) {
        channel.end(reason);
        if (!ended.offer(channel)) {
            throw new IllegalStateException("the queue of departing clients is full: capacity=" + ended.capacity());
        }
    }

    /** Passes a connected client to the serving agent. The admission agent must not use it until it is returned. */
    public void admit(final ClientChannel channel) {
        if (!admitted.offer(channel)) {
            throw new IllegalStateException("the queue of admitted clients is full: capacity=" + admitted.capacity());
        }
    }

    /** Returns the next client whose session has ended, or null. The admission agent's thread. */
    public ClientChannel pollLeft() {
        return ended.poll();
    }
}

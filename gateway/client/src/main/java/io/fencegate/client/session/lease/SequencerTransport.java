package io.fencegate.client.session.lease;

/** Carries commands to the sequencer's leader. Responses come back through {@link LeaseSession#due}. */
public interface SequencerTransport {
    /** The epoch while there is no session. */
    long DISCONNECTED = 0;

    /** Returns a number that changes with each new session and leader, or {@link #DISCONNECTED}. */
    long epoch();

    /** Sends a command. Returns false on back pressure. */
    boolean send(LeaseCommand command);

    /** Ends a session that has been silent for too long. The transport starts another one after a backoff. */
    void drop(long realNs);

    /** Returns how long the network may delay a response. That time counts towards no timeout. */
    default long linkDelayNs() {
        return 0;
    }
}

package io.fencegate.client.connection.engine;

/** A non-blocking state machine. Every method is called with the {@link ClientLoop}'s mutex held. */
interface Task {
    /** Advances the task, and returns whether it made progress. */
    boolean work(long nowNs);

    boolean isDone();

    /** Returns whether nobody is waiting for this task, so that the loop may sleep longer. */
    boolean isResting();

    /** The connection is closing: fail all waiters and start to clean up. */
    void onClosing();

    /** Returns whether the task holds a lease for a leader that was still running when the connection closed. */
    default boolean outlivesClose() {
        return false;
    }

    /** The polling client is being closed or replaced: drop everything that came from it. */
    void onClientGone(String reason);
}

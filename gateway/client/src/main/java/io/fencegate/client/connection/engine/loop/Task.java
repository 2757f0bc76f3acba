package io.fencegate.client.connection.engine.loop;

/** A non-blocking state machine. Every method is called with the {@link ClientLoop}'s mutex held. */
public interface Task {
    /** Advances the task, and returns whether it made progress. */
    boolean work(long nowNs);

    boolean isDone();

    /** The default is that of a task for which no caller waits. */
    default Activity activity() {
        return Activity.RESTING;
    }

    /** Returns the time until this task's next timer, for a loop that sleeps on a socket. */
    default long quietNs(final long nowNs) {
        return Long.MAX_VALUE;
    }

    /** The connection is closing: fail all waiters and start to clean up. */
    void onClosing();

    /** Returns how many parts of this task a closing connection has to wait for. */
    default int unfinished() {
        return isDone() ? 0 : 1;
    }

    /** Returns how many of those are leases of leaders that were still running when the connection closed. */
    default int outliving() {
        return 0;
    }

    /** A closing connection has waited long enough for the gateway. Returns whether that has held up a release. */
    default boolean giveUpWrites() {
        return false;
    }

    /** The polling client is being closed or replaced: drop everything that came from it. */
    void onClientGone(LossReason reason);
}

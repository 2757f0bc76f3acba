package io.fencegate.client.connection;

/**
 * Receives a connection's events, for metrics. Add one with {@link FencegateConnection#addObserver}.
 *
 * <p>Unlike other callbacks, these methods run on the thread that has the event, which may be the one that renews leases.
 * They must be thread-safe, return at once and not call the connection. What they throw is logged, and has no other effect.
 */
public interface ConnectionObserver {
    /** How an acquire ended. */
    enum AcquireOutcome {
        /** The caller got the lock. */
        ACQUIRED,

        /** The lock stayed taken, or the caller was interrupted or cancelled the acquire. */
        NOT_ACQUIRED,

        /** A server was unreachable or refused, or the connection was closed. */
        FAILED
    }

    /**
     * Called when an acquire has ended, also a reentrant one, or one of a permit.
     *
     * @param name the name of the lock or semaphore
     * @param outcome how it ended
     * @param durationNs the time since the call, including the wait for other holders
     */
    default void onAcquire(final String name, final AcquireOutcome outcome, final long durationNs) {}

    /**
     * Called when a write, an atomic batch, a deletion or a trim that was queued for sending has its result.
     *
     * @param name the resource name
     * @param isAccepted false if it was refused, timed out or is in doubt
     * @param durationNs the time since it was queued
     */
    default void onWrite(final String name, final boolean isAccepted, final long durationNs) {}

    /**
     * Called when a held lock is lost, other than by closing the connection.
     *
     * @param name the lock's name
     */
    default void onLockLost(final String name) {}

    /** Called when the state returns to {@link ConnectionState#CONNECTED}. The first connect does not count. */
    default void onReconnected() {}
}

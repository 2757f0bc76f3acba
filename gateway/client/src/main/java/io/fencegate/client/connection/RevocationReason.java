package io.fencegate.client.connection;

/** Why a {@link Candidate} is no longer the leader. */
public enum RevocationReason {
    /** {@link Candidate#resign()} was called, or the leader's {@link HeldLock} was closed. */
    RESIGNED,

    /** The candidate or its connection was closed. It does not queue again. */
    CLOSED,

    /** The lock was lost, so another leader may be running already. The cause is a {@code LockLostException}. */
    LOST,

    /** {@link LeaderListener#onElected} threw the cause. */
    FAILED
}

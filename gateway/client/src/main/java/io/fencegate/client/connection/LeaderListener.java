package io.fencegate.client.connection;

/** The callbacks of a {@link Candidate}. They alternate on the candidate's own thread and may block. */
@FunctionalInterface
public interface LeaderListener {
    /**
     * Called when the candidate becomes the leader. It stays the leader after this returns. If leadership ends first,
     * the thread is interrupted.
     *
     * @param held the leader's lock
     * @throws Exception to resign; it is logged, and the candidate queues again after a second
     */
    void onElected(HeldLock held) throws Exception;

    /** Called once after each {@link #onElected}, when leadership ends. On resignation it runs before the release. */
    default void onRevoked() {}

    /**
     * Called once after each {@link #onElected}, with the reason why leadership ends. By default it calls
     * {@link #onRevoked()}, so override only one of the two.
     *
     * @param reason why leadership ends
     * @param cause the exception for {@link RevocationReason#LOST} and {@link RevocationReason#FAILED}; otherwise null
     */
    default void onRevoked(final RevocationReason reason, final Throwable cause) {
        onRevoked();
    }
}

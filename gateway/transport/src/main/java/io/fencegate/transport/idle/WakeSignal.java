package io.fencegate.transport.idle;

/**
 * Lets a polling thread sleep until another one has work for it. The consumer calls {@link #arm()}, polls once more,
 * and then calls {@link #await}. A producer publishes its work and then calls {@link #wake()}. In this order either the
 * last poll finds the work or the producer finds the signal armed.
 *
 * <p>Any thread may wake; the other methods belong to the consumer. None allocates.
 */
public interface WakeSignal {
    /** Announces that the consumer is about to sleep. */
    void arm();

    /** Announces that the consumer polls, so that producers need not wake it. */
    void disarm();

    /**
     * Sleeps, unless there was a wake-up since {@link #arm()}.
     *
     * @param timeoutMs longest sleep in milliseconds, at least 1
     * @return true if woken; after false the signal is still armed
     */
    boolean await(long timeoutMs);

    /** Wakes the consumer. Makes a system call only if the signal is armed. */
    void wake();
}

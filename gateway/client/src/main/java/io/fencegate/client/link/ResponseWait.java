package io.fencegate.client.link;

/**
 * Lets a thread that runs a client's duty cycles sleep until any response arrives. It holds file descriptors only from
 * {@link #prepare()} to {@link #release()}.
 *
 * <p>{@link #wake()} is thread-safe. Other threads may use the client during {@link #sleep}, but not during the other calls.
 */
public interface ResponseWait {
    /** Returned by {@link #prepare()} if responses cannot end a sleep at present. */
    long UNAVAILABLE = -1;

    /** Runs several duty cycles, which share their system calls if the transport allows that. */
    default void batch(final Runnable cycles) {
        cycles.run();
    }

    /** Sends what is unsent. Returns the longest sleep in nanoseconds, which may be 0, or {@link #UNAVAILABLE}. */
    long prepare();

    /** Sleeps until a response, a wake-up, an interrupt or the timeout, which may be rounded to a millisecond. */
    void sleep(long timeoutNs);

    /** Ends the current sleep, or else the next one. */
    void wake();

    /** Closes the file descriptors. No thread may be asleep. */
    void release();
}

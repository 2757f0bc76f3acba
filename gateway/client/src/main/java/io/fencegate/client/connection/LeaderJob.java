package io.fencegate.client.connection;

/**
 * Work that runs while its thread is the leader.
 *
 * @param <E> the checked exception that it throws, if any
 */
@FunctionalInterface
public interface LeaderJob<E extends Exception> {
    /**
     * Does the work.
     *
     * @param held the leader's lock
     * @throws E if the work fails
     * @throws InterruptedException if the thread is interrupted, as it is when leadership is lost
     */
    void run(HeldLock held) throws E, InterruptedException;
}

package io.fencegate.client.semaphore;

import io.fencegate.client.lease.WatchListener;
import io.fencegate.client.query.LeaseQuery;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * The ordinary locks on which a {@link SlotSemaphore} is built. Methods throw what the client throws.
 *
 * @param <L> a held lock, which is renewed until it is released
 */
public interface Locks<L> {
    /** Returns the lock once its fence is raised, or null if it was taken for the whole wait. */
    L tryAcquire(String name, Duration ttl, Duration wait) throws InterruptedException;

    /** Releases a lock, which may be lost. */
    void release(L lock);

    /** Starts a release that may run beside further calls. The result waits for its end. */
    default Runnable startRelease(final L lock) {
        return () -> release(lock);
    }

    /** Releases a lock in an outage, without waiting for the confirmation if the client can. */
    default void abandon(final L lock) {
        release(lock);
    }

    /** Finds out whether this client has lost a lock that it takes for its own, because that has no lease. */
    default void confirm(final String name) {}

    /** Returns the payload of a resource's last record. */
    Optional<byte[]> read(String name);

    /** Like {@link #read(String)}. If the client can, it gives up on a silent server soon after the deadline. */
    default Optional<byte[]> read(final String name, final Deadline deadline) {
        return read(name);
    }

    /** Appends a record that retention does not remove. */
    void store(L lock, byte[] payload);

    <T> T call(LeaseQuery<T> query);

    /** Like {@link #call(LeaseQuery)}. If the client can, it gives up on a silent server soon after the deadline. */
    default <T> T call(final LeaseQuery<T> query, final Deadline deadline) {
        return call(query);
    }

    /** Starts a watch, and returns what ends it. */
    Runnable watch(String prefix, WatchListener listener);

    /** Takes a permit of a signal, waiting for a limited time while the client keeps running. Returns whether it got one. */
    boolean await(Semaphore signal, Duration wait) throws InterruptedException;

    /** Returns how long the client waits for a response. */
    Duration timeout();
}

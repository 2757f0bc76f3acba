package io.fencegate.client.external;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * A lock service whose tokens a gateway enforces, in place of the sequencer. The artifacts {@code fencegate-zookeeper}
 * and {@code fencegate-etcd} implement it.
 *
 * <p>Thread-safe. A connection acquires and closes each lock on one thread of its own, and interrupts that thread when
 * nobody waits for the lock any more.
 */
public interface LockService {
    /**
     * Acquires a lock. After an exception or an empty result it must leave nothing behind that holds or awaits the lock
     * for longer than a session lasts.
     *
     * @param name a valid resource name
     * @param ttl how long the lock outlives a silent holder, if the service sets that for each lock
     * @param mayWait whether to queue if another holder has it
     * @return the held lock; empty only if another holder has it and {@code mayWait} is false
     * @throws IOException if the service cannot be reached or refuses
     * @throws InterruptedException if the thread is interrupted
     */
    Optional<ExternalLock> acquire(String name, Duration ttl, boolean mayWait) throws IOException, InterruptedException;
}

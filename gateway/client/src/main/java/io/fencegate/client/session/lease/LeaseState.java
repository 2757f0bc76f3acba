package io.fencegate.client.session.lease;

/**
 * Public API: a resource's lease as the sequencer reported it.
 *
 * <p>Immutable and thread-safe.
 *
 * @param resource the resource name
 * @param holder the holder's client ID, or 0 if the resource is free
 * @param token the holder's token, or 0 if the resource is free
 * @param ttlMs the lease's TTL in milliseconds
 * @param remainingMs the time left on the lease, in milliseconds of log time
 * @param waiters the number of waiting clients
 */
public record LeaseState(String resource, long holder, long token, long ttlMs, long remainingMs, int waiters) {
    /** {@return whether the resource was held} */
    public boolean isHeld() {
        return token != 0;
    }
}

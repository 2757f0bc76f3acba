package io.fencegate.proxy.backend;

/**
 * How far an acquire with a request ID has got. Its lease outlasts a reply that is not delivered.
 *
 * @param lease the lease, or null
 * @param queuePosition from 1 while it waits; otherwise 0
 */
public record AcquireStatus(Acquired lease, int queuePosition) {
    /** The lock is still taken after the wait. */
    public static final AcquireStatus TAKEN = new AcquireStatus(null, 0);
}

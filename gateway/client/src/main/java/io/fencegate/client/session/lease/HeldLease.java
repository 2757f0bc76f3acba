package io.fencegate.client.session.lease;

/**
 * Public API: one entry in a listing of live leases.
 *
 * <p>Immutable and thread-safe.
 *
 * @param resource the resource name
 * @param holder the holder's client ID
 * @param token the fencing token
 * @param remainingMs the time left on the lease, in milliseconds of log time
 * @param waiters the number of waiting clients
 */
public record HeldLease(String resource, long holder, long token, long remainingMs, int waiters) {}

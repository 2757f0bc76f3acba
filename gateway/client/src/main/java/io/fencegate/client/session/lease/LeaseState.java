package io.fencegate.client.session.lease;

import io.fencegate.core.access.HolderIdentity;
import java.util.HexFormat;
import java.util.Objects;

/**
 * Public API: a resource's lease as the sequencer reported it.
 *
 * <p>Immutable and thread-safe.
 *
 * @param resource the resource name
 * @param holder the holder's client ID, or 0 if the resource is free
 * @param token the holder's token, or 0 if the resource is free
 * @param ttlMs the lease's TTL in milliseconds
 * @param remainingMs the time left on the lease, in milliseconds of log time; for a free resource, the time for which a
 *     rebuilt sequencer still withholds grants, or 0
 * @param waiters the number of waiting clients
 * @param identity the holder's label and principal, if known; {@code equals} ignores it
 */
public record LeaseState(
        String resource, long holder, long token, long ttlMs, long remainingMs, int waiters, HolderIdentity identity) {
    /**
     * Creates a value whose holder has no known identity.
     *
     * @param resource the resource name
     * @param holder the holder's client ID, or 0 if the resource is free
     * @param token the holder's token, or 0 if the resource is free
     * @param ttlMs the lease's TTL in milliseconds
     * @param remainingMs the time left on the lease, in milliseconds of log time
     * @param waiters the number of waiting clients
     */
    public LeaseState(
            final String resource,
            final long holder,
            final long token,
            final long ttlMs,
            final long remainingMs,
            final int waiters) {
        this(resource, holder, token, ttlMs, remainingMs, waiters, HolderIdentity.UNKNOWN);
    }

    /** {@return whether the resource was held} */
    public boolean isHeld() {
        return token != 0;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof LeaseState that
                && Objects.equals(resource, that.resource)
                && holder == that.holder
                && token == that.token
                && ttlMs == that.ttlMs
                && remainingMs == that.remainingMs
                && waiters == that.waiters;
    }

    @Override
    public int hashCode() {
        return Objects.hash(resource, holder, token, ttlMs, remainingMs, waiters);
    }

    @Override
    public String toString() {
        return "LeaseState[resource=" + resource + ", holder=" + HexFormat.of().toHexDigits(holder) + ", token=" + token
                + ", ttlMs=" + ttlMs + ", remainingMs=" + remainingMs + ", waiters=" + waiters + ", identity="
                + identity + "]";
    }
}

package io.fencegate.client.session.lease;

import io.fencegate.core.access.HolderIdentity;
import java.util.HexFormat;
import java.util.Objects;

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
 * @param identity the holder's label and principal, if known; {@code equals} ignores it
 */
public record HeldLease(
        String resource, long holder, long token, long remainingMs, int waiters, HolderIdentity identity) {
    /**
     * Creates a value whose holder has no known identity.
     *
     * @param resource the resource name
     * @param holder the holder's client ID
     * @param token the fencing token
     * @param remainingMs the time left on the lease, in milliseconds of log time
     * @param waiters the number of waiting clients
     */
    public HeldLease(
            final String resource, final long holder, final long token, final long remainingMs, final int waiters) {
        this(resource, holder, token, remainingMs, waiters, HolderIdentity.UNKNOWN);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof HeldLease that
                && Objects.equals(resource, that.resource)
                && holder == that.holder
                && token == that.token
                && remainingMs == that.remainingMs
                && waiters == that.waiters;
    }

    @Override
    public int hashCode() {
        return Objects.hash(resource, holder, token, remainingMs, waiters);
    }

    @Override
    public String toString() {
        return "HeldLease[resource=" + resource + ", holder=" + HexFormat.of().toHexDigits(holder) + ", token=" + token
                + ", remainingMs=" + remainingMs + ", waiters=" + waiters + ", identity=" + identity + "]";
    }
}

package io.fencegate.client.session.lease;

import io.fencegate.core.access.HolderIdentity;
import java.util.HexFormat;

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
 * @param identity the holder's label and principal, if known
 */
public record HeldLease(
        String resource, long holder, long token, long remainingMs, int waiters, HolderIdentity identity) {

    @Override
    public String toString() {
        return "HeldLease[resource=" + resource + ", holder=" + HexFormat.of().toHexDigits(holder) + ", token=" + token
                + ", remainingMs=" + remainingMs + ", waiters=" + waiters + ", identity=" + identity + "]";
    }
}

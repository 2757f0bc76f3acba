package io.fencegate.client.session.lease;

import io.fencegate.core.access.HolderIdentity;
import java.util.HexFormat;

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
 * @param identity the holder's label and principal, if known
 */
public record LeaseState(
        String resource, long holder, long token, long ttlMs, long remainingMs, int waiters, HolderIdentity identity) {

    /** {@return whether the resource was held} */
    public boolean isHeld() {
        return token != 0;
    }

    @Override
    public String toString() {
        return "LeaseState[resource=" + resource + ", holder=" + HexFormat.of().toHexDigits(holder) + ", token=" + token
                + ", ttlMs=" + ttlMs + ", remainingMs=" + remainingMs + ", waiters=" + waiters + ", identity="
                + identity + "]";
    }
}

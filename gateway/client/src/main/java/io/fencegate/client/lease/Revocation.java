package io.fencegate.client.lease;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.Grant;
import java.util.HexFormat;

/**
 * The result of revoking a lease.
 *
 * <p>Immutable and thread-safe.
 *
 * @param grant a new grant without a lease; open it at the gateway to fence the old holder immediately
 * @param revokedToken the revoked lease's token
 * @param revokedHolder the client ID of its holder
 * @param identity that holder's label and principal, if known
 */
public record Revocation(Grant grant, long revokedToken, long revokedHolder, HolderIdentity identity) {

    @Override
    public String toString() {
        return "Revocation[grant=" + grant + ", revokedToken=" + revokedToken + ", revokedHolder="
                + HexFormat.of().toHexDigits(revokedHolder) + ", identity=" + identity + "]";
    }
}

package io.fencegate.client.lease;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.Grant;
import java.util.HexFormat;
import java.util.Objects;

/**
 * The result of revoking a lease.
 *
 * <p>Immutable and thread-safe.
 *
 * @param grant a new grant without a lease; open it at the gateway to fence the old holder immediately
 * @param revokedToken the revoked lease's token
 * @param revokedHolder the client ID of its holder
 * @param identity that holder's label and principal, if known; {@code equals} ignores it
 */
public record Revocation(Grant grant, long revokedToken, long revokedHolder, HolderIdentity identity) {
    /**
     * Creates a value whose holder has no known identity.
     *
     * @param grant a new grant without a lease; open it at the gateway to fence the old holder immediately
     * @param revokedToken the revoked lease's token
     * @param revokedHolder the client ID of its holder
     */
    public Revocation(final Grant grant, final long revokedToken, final long revokedHolder) {
        this(grant, revokedToken, revokedHolder, HolderIdentity.UNKNOWN);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Revocation that
                && Objects.equals(grant, that.grant)
                && revokedToken == that.revokedToken
                && revokedHolder == that.revokedHolder;
    }

    @Override
    public int hashCode() {
        return Objects.hash(grant, revokedToken, revokedHolder);
    }

    @Override
    public String toString() {
        return "Revocation[grant=" + grant + ", revokedToken=" + revokedToken + ", revokedHolder="
                + HexFormat.of().toHexDigits(revokedHolder) + ", identity=" + identity + "]";
    }
}

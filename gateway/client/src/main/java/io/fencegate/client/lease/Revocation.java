package io.fencegate.client.lease;

import io.fencegate.core.grant.Grant;

/**
 * The result of revoking a lease.
 *
 * <p>Immutable and thread-safe.
 *
 * @param grant a new grant without a lease; open it at the gateway to fence the old holder immediately
 * @param revokedToken the revoked lease's token
 * @param revokedHolder the client ID of its holder
 */
public record Revocation(Grant grant, long revokedToken, long revokedHolder) {}

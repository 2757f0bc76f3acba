package io.fencegate.client.session.lease;

/**
 * The fence at which a gateway refused an open, with the gateway's proof of it. Immutable.
 *
 * @param token the token of the grant that raised the fence
 * @param clientId the client ID of that grant
 * @param proof the gateway's MAC, which cannot be used as a seal; 0 without a seal key
 */
public record Fence(long token, long clientId, long proof) {}

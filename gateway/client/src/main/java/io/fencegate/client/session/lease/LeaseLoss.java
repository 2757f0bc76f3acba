package io.fencegate.client.session.lease;

import io.fencegate.core.grant.LeaseEnd;

/**
 * Public API: describes a lost lease. The client never reacquires it automatically.
 *
 * <p>Immutable and thread-safe.
 *
 * @param resource the resource name
 * @param token the lost lease's token
 * @param end how the lease ended
 * @param currentToken the current holder's token; 0 if there is none, or if this client ended the lease
 * @param currentHolder the current holder's client ID, or 0 if there is none
 */
public record LeaseLoss(String resource, long token, LeaseEnd end, long currentToken, long currentHolder) {}

package io.fencegate.client.connection;

/**
 * The current leader of an election.
 *
 * @param clientId the leader's client id
 * @param token the fencing token of its tenure
 */
public record Leader(long clientId, long token) {}

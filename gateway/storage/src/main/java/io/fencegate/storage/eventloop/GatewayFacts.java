package io.fencegate.storage.eventloop;

/**
 * The fields of a {@code Welcome} that describe the gateway.
 *
 * @param journalId the gateway's identity to its clients: the journal's random ID, which changes when a backup is
 *     restored
 * @param generation the journal's generation
 * @param payloadLengthMax the maximum payload length in bytes
 * @param responsesPendingMax the maximum number of pending responses per session
 */
public record GatewayFacts(long journalId, long generation, int payloadLengthMax, int responsesPendingMax) {}

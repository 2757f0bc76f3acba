package io.fencegate.client.session.writer;

/**
 * Public API: a resource's state when a writer opened it. Earlier holders can no longer change it.
 *
 * <p>Immutable and thread-safe.
 *
 * @param handle the gateway's numeric ID for the resource
 * @param token the token that is now the fence
 * @param sequenceLast last accepted sequence under this token; 0 if none
 * @param runningCrc CRC32C over the payload CRCs of this token's records; 0 if none
 * @param lastToken the last accepted record's token, or 0 if there is no record
 * @param lastSequence that record's sequence, or 0
 * @param lastGeneration that record's generation, or 0
 * @param lastPosition that record's journal position, or 0
 */
public record Opened(
        int handle,
        long token,
        long sequenceLast,
        int runningCrc,
        long lastToken,
        long lastSequence,
        long lastGeneration,
        long lastPosition) {}

package io.fencegate.client.gateway;

import io.fencegate.core.grant.Verdict;

/**
 * The response to a read. A client waits for one at a time.
 *
 * <p>Immutable, except for the payload array, which is a copy.
 *
 * @param verdict {@code FOUND}, or the reason for the refusal
 * @param record the last record's identity and position, or null if none was found
 * @param payloadCrc the payload's CRC32C, as stored by the gateway
 * @param payload the record's bytes, or null if none was found
 */
public record GatewayReply(Verdict verdict, RecordPlace record, int payloadCrc, byte[] payload) {
    /**
     * A record's identity and position.
     *
     * @param token the fencing token
     * @param sequence the write's sequence under its token
     * @param generation the generation of the gateway that accepted it
     * @param position the journal position
     */
    public record RecordPlace(long token, long sequence, long generation, long position) {}

    static GatewayReply refused(final Verdict verdict) {
        return new GatewayReply(verdict, null, 0, null);
    }

    static GatewayReply found(final RecordPlace record, final int payloadCrc, final byte[] payload) {
        return new GatewayReply(Verdict.FOUND, record, payloadCrc, payload);
    }
}

package io.fencegate.client.gateway;

import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Verdict;

/**
 * The response to a read.
 *
 * <p>Immutable, except for the payload array, which is a copy.
 *
 * @param verdict {@code FOUND}, or the reason for the refusal
 * @param record the last record's identity and position, or null if none was found
 * @param payloadCrc the payload's CRC32C, as stored by the gateway
 * @param payload the record's bytes, or null if none was found
 * @param offset the record's offset, or -1 if it is unknown
 */
public record GatewayReply(Verdict verdict, RecordPlace record, int payloadCrc, byte[] payload, long offset) {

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
        return new GatewayReply(verdict, null, 0, null, WireLimits.NO_OFFSET);
    }

    static GatewayReply found(final RecordPlace record, final long offset, final int payloadCrc, final byte[] payload) {
        return new GatewayReply(Verdict.FOUND, record, payloadCrc, payload, offset);
    }
}

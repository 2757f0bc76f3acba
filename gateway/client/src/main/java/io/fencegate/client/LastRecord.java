package io.fencegate.client;

import io.fencegate.codecs.WireLimits;
import java.util.Objects;

/**
 * The last accepted record of a resource. The payload array is the caller's own copy. Equality ignores the offset,
 * which only some gateways report.
 *
 * @param resource the resource name
 * @param token the fencing token
 * @param sequence the write's sequence under its token, starting at 1
 * @param generation the generation of the gateway that accepted the record
 * @param position the record's journal position
 * @param payload the record's bytes, verified against their CRC
 * @param offset the record's number in its resource, from 0 across all holders; -1 from a gateway without offsets
 */
public record LastRecord(
        String resource, long token, long sequence, long generation, long position, byte[] payload, long offset) {
    /**
     * Creates a record without an offset.
     *
     * @param resource the resource name
     * @param token the fencing token
     * @param sequence the write's sequence under its token, starting at 1
     * @param generation the generation of the gateway that accepted the record
     * @param position the record's journal position
     * @param payload the record's bytes
     */
    public LastRecord(
            final String resource,
            final long token,
            final long sequence,
            final long generation,
            final long position,
            final byte[] payload) {
        this(resource, token, sequence, generation, position, payload, WireLimits.NO_OFFSET);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof LastRecord that
                && Objects.equals(resource, that.resource)
                && token == that.token
                && sequence == that.sequence
                && generation == that.generation
                && position == that.position
                && payload == that.payload;
    }

    @Override
    public int hashCode() {
        return Objects.hash(resource, token, sequence, generation, position, payload);
    }
}

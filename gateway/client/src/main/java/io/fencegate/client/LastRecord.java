package io.fencegate.client;

/**
 * The last accepted record of a resource. The payload array is the caller's own copy.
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
        String resource, long token, long sequence, long generation, long position, byte[] payload, long offset) {}

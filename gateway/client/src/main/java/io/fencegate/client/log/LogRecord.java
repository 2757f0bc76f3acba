package io.fencegate.client.log;

import java.nio.charset.StandardCharsets;

/**
 * One record of a resource. The payload array is the caller's own copy.
 *
 * @param offset the record's number in its resource, from 0
 * @param token the fencing token under which it was written
 * @param timestampNs the gateway's wall-clock time of acceptance, in nanoseconds since the Unix epoch; always 0 in
 *     {@link LogState#apply}, because the holder applies its own records without learning it
 * @param isLastOfBatch false if more records of the same atomic batch follow
 * @param payload the record's bytes, verified against their CRC
 */
public record LogRecord(long offset, long token, long timestampNs, boolean isLastOfBatch, byte[] payload) {
    /** {@return the payload, decoded as UTF-8} */
    public String text() {
        return new String(payload, StandardCharsets.UTF_8);
    }
}

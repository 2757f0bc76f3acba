package io.fencegate.client.log;

import java.nio.charset.StandardCharsets;

/**
 * One record of a feed. The payload array is the caller's own copy.
 *
 * @param kind what the record is
 * @param name its resource
 * @param offset its number in that resource, from 0; -1 for a deletion
 * @param token the fencing token under which it was written
 * @param timestampNs the gateway's wall-clock time of acceptance, in nanoseconds since the Unix epoch
 * @param principal the login of the session that sent it; empty if there was none
 * @param isSenderKnown false if the principal is empty because its record is damaged, or release 0.5.0 or earlier has
 *     removed it
 * @param position its place in its partition's journal
 * @param isLastOfBatch false if more records of the same atomic batch follow
 * @param payload its bytes, verified against their CRC
 */
public record FeedRecord(
        Kind kind,
        String name,
        long offset,
        long token,
        long timestampNs,
        String principal,
        boolean isSenderKnown,
        long position,
        boolean isLastOfBatch,
        byte[] payload) {
    /** The kinds of record. */
    public enum Kind {
        /** An ordinary write. */
        WRITE,

        /** The resource was deleted, and its offsets start at 0 again. The payload is empty. */
        DELETION,

        /** A chunk of a replicated log's snapshot, which reads of the resource skip. */
        SNAPSHOT
    }

    /** {@return the payload, decoded as UTF-8} */
    public String text() {
        return new String(payload, StandardCharsets.UTF_8);
    }
}

package io.fencegate.client.log;

/**
 * One entry of a listing of resources.
 *
 * @param name the resource name
 * @param firstOffset the lowest offset from which a read may start
 * @param nextOffset the offset that the next record gets
 * @param bytes the length of the payloads from the first offset on
 * @param fenceToken the highest token that has opened the resource
 * @param lastWriteNs the gateway's wall-clock time of the last write, in nanoseconds since the Unix epoch; 0 if
 *     that record cannot be read
 * @param isKept whether retention leaves the records that its holder has not trimmed
 */
public record ResourceInfo(
        String name,
        long firstOffset,
        long nextOffset,
        long bytes,
        long fenceToken,
        long lastWriteNs,
        boolean isKept) {}

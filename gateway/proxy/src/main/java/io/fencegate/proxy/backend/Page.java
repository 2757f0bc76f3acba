package io.fencegate.proxy.backend;

import java.util.List;

/**
 * The result of a read from a bookmark.
 *
 * @param entries the records, which end with a whole batch
 * @param bookmark where the next read continues, also if there are no records
 * @param nextOffset the offset that the resource's next record gets
 */
public record Page(List<Entry> entries, String bookmark, long nextOffset) {
    /**
     * A record and its place.
     *
     * @param stored the record
     * @param bookmark the place after it
     * @param isLastOfBatch whether it ends an atomic batch, as a single record does
     */
    public record Entry(StoredRecord stored, String bookmark, boolean isLastOfBatch) {}
}

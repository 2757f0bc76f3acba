package io.fencegate.client.takeover;

import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.codecs.RecordFlags;

/** Finds the complete snapshots in a resource's records, which it must see in order. Not thread-safe. */
final class SnapshotTracker {
    /** In place of a snapshot's offset. None starts at 0, and a trim before 0 gives up nothing. */
    static final long NONE = 0;

    private long begun = NONE;
    private long offsetExpected;

    /** Returns the offset of the snapshot that the queue's current record completes, or {@link #NONE}. */
    long onRecord(final RecordQueue record) {
        if (!record.has(RecordFlags.CHUNK)) {
            return NONE;
        }
        if (record.has(RecordFlags.CHUNK_FIRST)) {
            begun = record.offset();
        } else if (record.offset() != offsetExpected) {
            begun = NONE;
        }
        final boolean isLast = record.has(RecordFlags.CHUNK_LAST);
        offsetExpected = isLast ? NONE : record.offset() + 1;
        return isLast ? begun : NONE;
    }
}

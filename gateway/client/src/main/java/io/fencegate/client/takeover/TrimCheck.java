package io.fencegate.client.takeover;

import io.fencegate.client.error.UnsafeTrimException;
import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.core.grant.Verdict;

/**
 * Decides from a resource's records whether a trim by hand is safe. A resource with a chunk is a replicated log, and
 * may be trimmed only at a complete snapshot. A take-over writes an empty chunk if there is none.
 *
 * <p>A log that was trimmed starts with a chunk, so any other resource costs one record. One that starts at offset 0 is
 * read to its end, which happens once. Not thread-safe.
 */
public final class TrimCheck {
    private final SnapshotTracker snapshots = new SnapshotTracker();
    private final String resource;
    private final long before;
    private long safeOffset = SnapshotTracker.NONE;
    private boolean hasStarted;
    private boolean isLog;
    private boolean changesNothing;

    public TrimCheck(final String resource, final long before) {
        this.resource = resource;
        this.before = before;
    }

    /** Returns the read whose records go to {@link #onRecords}. */
    public CursorRequest newRequest() {
        final CursorRequest request = new CursorRequest(
                resource, LogPosition.at(FetchModes.OFFSET_FIRST), false, FetchCursor.Snapshots.DELIVER);
        request.cursor().limitFirstFetch(1);
        return request;
    }

    /** Returns true once it needs no more records. */
    public boolean onRecords(final RecordQueue records) {
        while (records.next()) {
            final long offset = records.offset();
            final boolean isChunk = records.has(RecordFlags.CHUNK);
            if (!hasStarted) {
                hasStarted = true;
                changesNothing = offset >= before;
                if (changesNothing || offset > 0 && !isChunk) {
                    return true;
                }
            }
            isLog |= isChunk;
            final long completed = snapshots.onRecord(records);
            if (completed <= before) {
                safeOffset = Math.max(safeOffset, completed);
            }
            if (isLog && offset >= before && (!isChunk || records.has(RecordFlags.CHUNK_LAST))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the records before a read's failure have to do. Retention overtakes only a resource that is no log, and a
     * trim must be able to pass a damaged record.
     */
    public static boolean isEndOfRecords(final Verdict failure) {
        return failure == Verdict.TRIMMED || failure == Verdict.CORRUPT_PAYLOAD;
    }

    /** Throws unless the trim is safe. Call it after the last records. */
    public void throwIfUnsafe() {
        if (isLog && safeOffset != before) {
            throw new UnsafeTrimException(resource, before, safeOffset);
        }
    }

    /** Whether the records have shown that the resource is no log. */
    boolean isPlain() {
        return !isLog && !changesNothing;
    }
}

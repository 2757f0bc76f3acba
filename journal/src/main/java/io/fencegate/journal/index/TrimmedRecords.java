package io.fencegate.journal.index;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.journal.fencelog.ChunkRuns;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.recovery.RecordView;

/**
 * What is still known about the records before the first offset of the resource that a {@link ResourceLog} has located.
 * Any method may throw {@link IndexPendingException}.
 */
public final class TrimmedRecords {
    /** The most chunks that one call reads. It bounds the delay of the readers that share this thread. */
    private static final int CHUNKS_PER_STEP = 32;

    private static final int RUNS_REMEMBERED_MAX = 10_000;

    private final ChunkRuns scanned = new ChunkRuns();
    private final RecordView scratch = new RecordView();
    private final ResourceLog log;
    private final RemovedHistory removed;

    TrimmedRecords(final ResourceLog log, final RemovedHistory removed) {
        this.log = log;
        this.removed = removed;
    }

    /** Returns whether a generation that retention has removed is known to have reached a position. */
    public boolean hasReached(final long generation, final long position) {
        return removed.summary().hasReached(generation, position);
    }

    /** Returns whether all records from an offset up to the first offset are known to be chunks of snapshots. */
    public boolean areChunksFrom(final long offsetFrom) {
        final long incarnation = log.resource().incarnation();
        if (scanned.count() > RUNS_REMEMBERED_MAX) {
            scanned.clear();
        }
        long offset = offsetFrom;
        for (int count = 0; offset < log.offsetFirst(); ) {
            final long known = Math.max(
                    scanned.endOfRunAt(incarnation, offset),
                    removed.summary().chunks().endOfRunAt(incarnation, offset));
            if (known > offset) {
                offset = known;
            } else if (count++ == CHUNKS_PER_STEP) {
                throw IndexPendingException.INSTANCE;
            } else if (log.tryReadStored(offset, scratch) && (scratch.flags() & RecordFlags.CHUNK) != 0) {
                scanned.add(incarnation, offset, offset + 1);
                offset++;
            } else {
                return false;
            }
        }
        return true;
    }
}

package io.fencegate.journal.index.segment;

import io.fencegate.journal.queue.SegmentId;
import io.fencegate.journal.queue.SegmentStart;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.nio.file.Path;

/** The part of a segment that belongs to the journal's history, and the state of its index. */
public final class IndexedSegment {
    /** A file offset after all records. */
    public static final int END = Integer.MAX_VALUE;

    private static final long OPEN = Long.MAX_VALUE;

    private final SegmentStart start;
    private final Path file;
    private final Path indexFile;
    private long positionLast = OPEN;
    private int fileOffsetRemoved;
    private int fileOffsetIndexed;
    private SealedIndex index;
    private int discards;
    private JournalCorruptException damage;

    IndexedSegment(final SegmentStart start, final Path file, final Path indexFile) {
        this.start = start;
        this.file = file;
        this.indexFile = indexFile;
    }

    public long positionFirst() {
        return start.position();
    }

    /** Returns the position before the next segment's first, or {@link Long#MAX_VALUE} for the open segment. */
    public long positionLast() {
        return positionLast;
    }

    /** Returns whether this is the last segment, which may get more records. */
    public boolean isOpen() {
        return positionLast == OPEN;
    }

    /** Returns the file offset up to which the records precede the start of history. */
    public int fileOffsetRemoved() {
        return fileOffsetRemoved;
    }

    /** Returns the file offset of the last indexed record, or {@link #END} unless the segment is open. */
    public int fileOffsetIndexed() {
        return fileOffsetIndexed;
    }

    /**
     * Returns the error for the first record that could not be indexed, or null. The index lacks all records from its
     * position on. Valid once the index has been used.
     */
    public JournalCorruptException damage() {
        return damage;
    }

    SegmentStart start() {
        return start;
    }

    SegmentId id() {
        return start.id();
    }

    int salt() {
        return start.salt();
    }

    Path file() {
        return file;
    }

    Path indexFile() {
        return indexFile;
    }

    IndexedSegment endAt(final long position) {
        positionLast = position;
        fileOffsetIndexed = END;
        return this;
    }

    void fileOffsetRemoved(final int fileOffset) {
        fileOffsetRemoved = fileOffset;
    }

    void fileOffsetIndexed(final int fileOffset) {
        fileOffsetIndexed = fileOffset;
    }

    /** Returns the index of a sealed segment, or null until it is opened or built. */
    SealedIndex index() {
        return index;
    }

    void index(final SealedIndex sealed, final JournalCorruptException firstDamage) {
        index = sealed;
        damage = firstDamage;
    }

    /** Drops the index, so that it is built again. */
    void discardIndex() {
        if (index != null) {
            index.close();
        }
        index = null;
        discards++;
    }

    /** Returns how often the index was dropped. */
    int discards() {
        return discards;
    }
}

package io.fencegate.journal.index.segment;

import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;

/** Reads a segment's records in order, and verifies that they form a chain. */
final class SegmentScan {
    /** As a segment's first file offset: it has no readable record. */
    static final long NO_RECORDS = -1;

    private static final int RECORD_LENGTH_GUESS = 256;

    private final RecordWindow window;
    private IndexedSegment segment;
    private long fileOffset;
    private long fileOffsetPeeked;
    private long position;
    private long positionStart;
    private int crc;
    private int recordLength;
    private String defect;

    SegmentScan(final RecordWindow window) {
        this.window = window;
    }

    void start(final IndexedSegment scanned) {
        startAt(scanned, scanned.start().fileOffset(), scanned.positionFirst());
    }

    /** Starts before the record that has a file offset and a position. */
    void startAt(final IndexedSegment scanned, final long fileOffsetFirst, final long positionFirst) {
        segment = scanned;
        fileOffset = fileOffsetFirst;
        position = positionFirst - 1;
        positionStart = position;
        recordLength = RECORD_LENGTH_GUESS;
    }

    /** Returns the position of the last record that was passed. */
    long position() {
        return position;
    }

    /**
     * Reads the next record, without passing it.
     *
     * @param positionLimit how far the caller means to read
     * @return false if the segment ends, or the record is damaged
     */
    boolean peek(final long positionLimit, final RecordView record) {
        if (fileOffset == NO_RECORDS) {
            defect = "the segment is missing, or its first record is damaged";
            return false;
        }
        defect = window.tryBuffered(segment, fileOffset, record)
                ? null
                : window.read(segment, fileOffset, (positionLimit - position) * recordLength, record);
        final boolean isFirst = position == positionStart;
        if (defect == null && (record.position() != position + 1 || !isFirst && record.previousCrc() != crc)) {
            defect = "the record does not follow the previous one";
        }
        fileOffsetPeeked = window.fileOffsetNext();
        return defect == null;
    }

    /** Passes the record that {@link #peek} has read. */
    void pass(final RecordView record) {
        recordLength = (int) (fileOffsetPeeked - fileOffset);
        fileOffset = fileOffsetPeeked;
        position++;
        crc = record.crc();
    }

    /** Returns why {@link #peek} found no record. */
    JournalCorruptException damage() {
        return new JournalCorruptException(segment.file().toString(), position + 1, defect);
    }
}

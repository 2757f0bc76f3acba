package io.fencegate.journal.kept;

/** A reusable view of one resource's records in one kept file. Their offsets are consecutive. Not thread-safe. */
final class Run {
    private KeptFile file;
    private int handle;
    private int count;
    private long incarnation;
    private long offsetFirst;
    private long recordsEnd;
    private long payloadLength;
    private int entryFirst;

    Run wrap(final KeptFile newFile, final RowReader row) {
        file = newFile;
        handle = row.getInt(KeptDescriptor.RUN_HANDLE);
        count = row.getInt(KeptDescriptor.RUN_COUNT);
        incarnation = row.getLong(KeptDescriptor.RUN_INCARNATION);
        offsetFirst = row.getLong(KeptDescriptor.RUN_OFFSET_FIRST);
        recordsEnd = row.getLong(KeptDescriptor.RUN_RECORDS_END);
        payloadLength = row.getLong(KeptDescriptor.RUN_PAYLOAD_LENGTH);
        entryFirst = row.getInt(KeptDescriptor.RUN_ENTRY_FIRST);
        return this;
    }

    /** Makes the view hold no record. */
    void clear() {
        count = 0;
    }

    boolean holds(final int wantedHandle, final long wantedIncarnation, final long offset) {
        return handle == wantedHandle
                && incarnation == wantedIncarnation
                && offset >= offsetFirst
                && offset < offsetEnd();
    }

    int handle() {
        return handle;
    }

    long incarnation() {
        return incarnation;
    }

    long offsetFirst() {
        return offsetFirst;
    }

    /** Returns the offset after the last record. */
    long offsetEnd() {
        return offsetFirst + count;
    }

    KeptFile file() {
        return file;
    }

    /** Returns the place in the file after the last record. */
    long recordsEnd() {
        return recordsEnd;
    }

    /** Returns the entry of a record of this run. */
    RowReader entry(final long offset) {
        return file.entry(entryFirst + (int) (offset - offsetFirst));
    }

    /** Returns the bytes of payload of the run's records from an offset on. */
    long payloadLengthFrom(final long offset) {
        if (offset >= offsetEnd()) {
            return 0;
        }
        return offset <= offsetFirst
                ? payloadLength
                : payloadLength - entry(offset).getLong(KeptDescriptor.ENTRY_PAYLOAD_BEFORE);
    }

    /** Returns the bytes that the run's records from one of its offsets on take in a file, with their rows. */
    long lengthFrom(final long offset) {
        return KeptDescriptor.RUN_LENGTH
                + KeptDescriptor.LAST_LENGTH
                + (offsetEnd() - offset) * KeptDescriptor.ENTRY_LENGTH
                + recordsEnd
                - entry(offset).getLong(KeptDescriptor.ENTRY_RECORD_AT);
    }
}

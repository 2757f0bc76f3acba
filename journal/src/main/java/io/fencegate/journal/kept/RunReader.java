package io.fencegate.journal.kept;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.queue.AcceptedRecord;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordView;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads and verifies the records of runs, reading ahead within a run. Not thread-safe. Does not allocate. */
final class RunReader implements AutoCloseable {
    private static final int READ_AHEAD_LENGTH = 16 << 10;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(JournalLimits.RECORD_LENGTH_MAX + READ_AHEAD_LENGTH);
    private final UnsafeBuffer window = new UnsafeBuffer(bytes);
    private final RecordAdapter adapter = new RecordAdapter();
    private KeptFile windowFile;
    private long windowAt;
    private int windowLength;
    private int salt;

    /** Reads a record that the run holds. Its bytes are valid until the next read, and its locator is 0. */
    void read(final Run run, final long offset, final RecordView record) {
        final RowReader entry = run.entry(offset);
        final long at = entry.getLong(KeptDescriptor.ENTRY_RECORD_AT);
        final int headerIndex = load(run, at, JournalLimits.HEADER_LENGTH);
        final int length = window.getInt(headerIndex + AcceptedRecord.LENGTH, ByteOrder.LITTLE_ENDIAN);
        salt = entry.getInt(KeptDescriptor.ENTRY_SALT);
        adapter.salt(salt);
        adapter.decode(window, load(run, at, length), length, record);
        if (!record.isIntact() || record.kind() != RecordView.Kind.WRITE_ACCEPTED || record.handle() != run.handle()) {
            throw run.file().corrupt("a kept record is damaged: offset=" + at);
        }
        record.found(entry.getLong(KeptDescriptor.ENTRY_GENERATION), 0);
    }

    /** Returns the salt of the record that was read last. */
    int salt() {
        return salt;
    }

    private int load(final Run run, final long at, final int length) {
        if (length < 0 || length > JournalLimits.RECORD_LENGTH_MAX || at + length > run.recordsEnd()) {
            throw run.file().corrupt("a kept record has an invalid length: offset=" + at + " length=" + length);
        }
        if (run.file() != windowFile || at < windowAt || at + length > windowAt + windowLength) {
            windowFile = null;
            windowAt = at;
            windowLength = (int) Math.min(length + READ_AHEAD_LENGTH, run.recordsEnd() - at);
            run.file().fill(bytes.clear().limit(windowLength), at);
            windowFile = run.file();
        }
        return (int) (at - windowAt);
    }

    @Override
    public void close() {
        if (window.capacity() > 0) {
            window.wrap(0, 0);
            BufferUtil.free(bytes);
        }
    }
}

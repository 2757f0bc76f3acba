package io.fencegate.journal.kept;

import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: collects records in the journal's order, and writes them to kept files in the order of their resources.
 *
 * <p>Not thread-safe.
 */
public final class SurvivorBuffer implements AutoCloseable {
    private static final int CAPACITY = 8 << 20;
    private static final int INCARNATION = 0;
    private static final int OFFSET = 8;
    private static final int GENERATION = 16;
    private static final int SALT = 24;
    private static final int RECORD = 28;

    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final KeptChange change;
    private ByteBuffer bytes;

    /** Each has a record's handle in its upper half, and its place in the buffer in the lower. */
    private long[] keys = new long[64];

    private int count;
    private int length;
    private long lengthTotal;

    /** Creates a buffer that adds its files to a change. */
    public SurvivorBuffer(final KeptChange change) {
        this.change = change;
    }

    /** Adds an intact record. A resource's offsets must be consecutive. */
    public void add(final RecordView record, final long incarnation, final long offset) {
        final int recordLength = record.encoded().capacity();
        if (bytes == null) {
            bytes = ByteBuffer.allocateDirect(CAPACITY);
            buffer.wrap(bytes);
        }
        if (length + RECORD + recordLength > CAPACITY) {
            try {
                flush();
            } catch (final IOException e) {
                throw new UncheckedIOException("kept records cannot be written: position=" + record.position(), e);
            }
        }
        buffer.putLong(length + INCARNATION, incarnation);
        buffer.putLong(length + OFFSET, offset);
        buffer.putLong(length + GENERATION, record.generation());
        buffer.putBytes(length + RECORD, record.encoded(), 0, recordLength);
        buffer.putInt(length + SALT, RecordAdapter.checksum(buffer, length + RECORD, recordLength, record.crc()));
        keys = count < keys.length ? keys : Arrays.copyOf(keys, 2 * count);
        keys[count++] = (long) record.handle() << Integer.SIZE | length;
        length += RECORD + recordLength;
        lengthTotal += RECORD + recordLength;
    }

    /** Returns about how many bytes were added so far. */
    public long lengthTotal() {
        return lengthTotal;
    }

    /** Returns about how many bytes are not written yet. */
    public long lengthBuffered() {
        return length;
    }

    /** Writes the buffered records, if there are any, to a new kept file. */
    public void flush() throws IOException {
        if (count == 0) {
            return;
        }
        Arrays.sort(keys, 0, count);
        int runs = 1;
        for (int i = 1; i < count; i++) {
            runs += keys[i] >> Integer.SIZE == keys[i - 1] >> Integer.SIZE ? 0 : 1;
        }
        final RecordAdapter adapter = new RecordAdapter();
        final RecordView record = new RecordView();
        final long fileLength = KeptDescriptor.recordsAt(runs, count) + length - (long) count * RECORD;
        try (KeptFileWriter writer = change.newFile(runs, count, fileLength)) {
            for (int i = 0; i < count; i++) {
                final int at = (int) keys[i];
                final int salt = buffer.getInt(at + SALT);
                adapter.salt(salt);
                adapter.decode(buffer, at + RECORD, length - at - RECORD, record);
                record.found(buffer.getLong(at + GENERATION), 0);
                writer.append(record, buffer.getLong(at + INCARNATION), buffer.getLong(at + OFFSET), salt);
            }
            change.items().add(writer.finish());
        }
        count = 0;
        length = 0;
    }

    @Override
    public void close() {
        buffer.wrap(0, 0);
        BufferUtil.free(bytes);
        bytes = null;
    }
}

package io.fencegate.journal.kept;

import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.CloseHelper;

/**
 * An open kept file; see {@link KeptDescriptor}. Damage, and a missing file, are reported by the reads that need it.
 *
 * <p>Not thread-safe. Allocates only on its first read.
 */
final class KeptFile implements AutoCloseable {
    private final Path path;
    private final KeptList.Item item;
    private final long journalId;
    private final FileChannel channel;
    private RowReader runs;
    private RowReader lasts;
    private RowReader entries;
    private int runCount;

    KeptFile(final Path path, final KeptList.Item item, final long journalId) throws IOException {
        this.path = path;
        this.item = item;
        this.journalId = journalId;
        channel = openIfPresent(path);
    }

    private static FileChannel openIfPresent(final Path path) throws IOException {
        try {
            return FileChannel.open(path, StandardOpenOption.READ);
        } catch (final NoSuchFileException missing) {
            return null;
        }
    }

    KeptList.Item item() {
        return item;
    }

    long id() {
        return item.id();
    }

    boolean isMissing() {
        return channel == null;
    }

    /** Returns false if the file is missing, or an interrupt has closed it. */
    boolean isOpen() {
        return channel != null && channel.isOpen();
    }

    int runCount() {
        readHeader();
        return runCount;
    }

    /** Reads the run with an index, from 0 in the order of the handles. */
    Run run(final int index, final Run run) {
        readHeader();
        return run.wrap(this, runs.seek(index));
    }

    /** Reads a handle's run. Returns false if there is none. */
    boolean findRun(final int handle, final Run run) {
        readHeader();
        final int index = runs.find(handle, Integer.BYTES);
        if (index >= 0) {
            run(index, run);
        }
        return index >= 0;
    }

    /** Reads the run that ends with the record at a position. Returns false if there is none. */
    boolean findRunEndingAt(final long position, final Run run) {
        if (position < item.positionFirst() || position > item.positionLast()) {
            return false;
        }
        readHeader();
        final int index = lasts.find(position, Long.BYTES);
        if (index >= 0) {
            run(lasts.seek(index).getInt(KeptDescriptor.LAST_RUN), run);
        }
        return index >= 0;
    }

    RowReader entry(final int index) {
        return entries.seek(index);
    }

    private void readHeader() {
        if (entries != null) {
            return;
        }
        final RowReader header = new RowReader(this, 0, KeptDescriptor.HEADER_LENGTH, 1, false).seek(0);
        if (header.getLong(KeptDescriptor.HEADER_MAGIC) != KeptDescriptor.MAGIC
                || header.getLong(KeptDescriptor.HEADER_JOURNAL_ID) != journalId) {
            throw corrupt("a kept file has an unknown format, or belongs to another journal");
        }
        runCount = header.getInt(KeptDescriptor.HEADER_RUNS);
        final int entryCount = header.getInt(KeptDescriptor.HEADER_ENTRIES);
        runs = new RowReader(this, KeptDescriptor.HEADER_LENGTH, KeptDescriptor.RUN_LENGTH, runCount, true);
        lasts = new RowReader(this, KeptDescriptor.lastsAt(runCount), KeptDescriptor.LAST_LENGTH, runCount, true);
        entries =
                new RowReader(this, KeptDescriptor.entriesAt(runCount), KeptDescriptor.ENTRY_LENGTH, entryCount, false);
    }

    /** Fills an empty buffer up to its limit. */
    void fill(final ByteBuffer bytes, final long at) {
        if (channel == null) {
            throw corrupt("a kept file is missing");
        }
        try {
            if (FileBytes.fill(bytes, channel, at) < bytes.limit()) {
                throw corrupt("a kept file is too short: length=" + channel.size() + " expected=" + item.length());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("kept file cannot be read: file=" + path, e);
        }
    }

    JournalCorruptException corrupt(final String reason) {
        return new JournalCorruptException(path.toString(), item.positionFirst(), reason);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
    }
}

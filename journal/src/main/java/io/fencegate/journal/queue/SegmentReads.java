package io.fencegate.journal.queue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Reads records by {@link SegmentLocator} from segments that are no longer appended to. Keeps up to 64 files open.
 *
 * <p>Not thread-safe. Allocates only when it opens a file.
 */
public final class SegmentReads implements AutoCloseable {
    private static final int FILES_OPEN_MAX = 64;

    private record OpenFile(long key, Path path, SegmentFile file) {}

    private final JournalDirectory directory;
    private final long journalId;
    private final Long2ObjectHashMap<OpenFile> files = new Long2ObjectHashMap<>();
    private final Deque<OpenFile> order = new ArrayDeque<>();

    public SegmentReads(final JournalDirectory directory, final long journalId) {
        this.directory = directory;
        this.journalId = journalId;
    }

    /**
     * Reads the document at a locator into {@code record}, whether or not it is intact.
     *
     * @return false if retention has removed the segment
     */
    public boolean read(final long generation, final long locator, final RecordView record) {
        final int segment = SegmentLocator.segment(locator);
        final long key = SegmentLocator.key(generation, segment);
        OpenFile opened = files.get(key);
        try {
            if (opened == null) {
                final Path path = directory.segmentFile(generation, segment);
                opened = open(key, path, new SegmentId(journalId, generation, segment));
            }
            opened.file().read(SegmentLocator.offset(locator), record);
        } catch (final NoSuchFileException removed) {
            return false;
        } catch (final IOException e) {
            // Whatever the error was, the next read reopens the file.
            evict(opened);
            throw new UncheckedIOException("record cannot be read: generation=" + generation, e);
        }
        record.found(generation, locator);
        return true;
    }

    private OpenFile open(final long key, final Path path, final SegmentId id) throws IOException {
        if (order.size() == FILES_OPEN_MAX) {
            evict(order.getFirst());
        }
        final OpenFile opened = new OpenFile(key, path, SegmentFile.forReads(path, id));
        files.put(key, opened);
        order.addLast(opened);
        return opened;
    }

    private void evict(final OpenFile opened) {
        if (opened != null) {
            order.remove(opened);
            files.remove(opened.key());
            CloseHelper.quietClose(opened.file());
        }
    }

    /** Closes the files that have been removed, which frees their disk space. */
    public void closeRemoved() {
        for (final OpenFile opened : List.copyOf(order)) {
            if (Files.notExists(opened.path())) {
                evict(opened);
            }
        }
    }

    @Override
    public void close() {
        order.forEach(opened -> CloseHelper.close(opened.file()));
        order.clear();
        files.clear();
    }
}

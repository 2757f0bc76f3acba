package io.fencegate.journal.queue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Tracks the segment after the one being read. A gateway preallocates that segment long before it writes to it, so it
 * is opened early and polled for records.
 *
 * <p>Not thread-safe.
 */
final class NextSegmentTracker implements AutoCloseable {
    /** Followers poll continuously, and listing a directory allocates. */
    static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long REPLACED_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final JournalDirectory directory;
    private final long journalId;
    private final boolean live;
    private final NanoClock clock;
    private final SegmentNumbers numbers;
    private SegmentFile file;
    private Path path;
    private Object key;
    private int number;
    private boolean hasChecked;
    private long lastCheckNs;

    /** With {@code live}, a gateway may be appending. */
    NextSegmentTracker(
            final JournalDirectory directory, final long journalId, final boolean live, final NanoClock clock) {
        this.directory = directory;
        this.journalId = journalId;
        this.live = live;
        this.clock = clock;
        numbers = new SegmentNumbers(directory, live, clock);
    }

    /**
     * Returns whether a later segment of the generation has records. {@code position} is that of the last record read.
     */
    boolean hasRecords(final long generation, final int segment, final long position) throws IOException {
        if (file != null) {
            if (file.hasRecords()) {
                return true;
            }
            if (live && clock.nanoTime() - lastCheckNs < REPLACED_INTERVAL_NS) {
                return false;
            }
            if (!isReplaced()) {
                // Followers reach this every second, and must not list the generation each time.
                return numbers.exists(generation, number + 1) && skipEmpty(generation, position);
            }
            close();
        }
        if (live && hasChecked && clock.nanoTime() - lastCheckNs < CHECK_INTERVAL_NS) {
            return false;
        }
        hasChecked = true;
        lastCheckNs = clock.nanoTime();
        final int following = numbers.after(generation, segment);
        if (following == SegmentNumbers.NONE) {
            return false;
        }
        open(generation, following);
        return file != null && file.hasRecords() || skipEmpty(generation, position);
    }

    /**
     * Earlier releases left a segment without records when a member started on a full disk. The positions prove that such a
     * segment hides nothing: the next segment that has records must continue where the reader is.
     */
    private boolean skipEmpty(final long generation, final long position) throws IOException {
        final SegmentSearch search = new SegmentSearch(directory, journalId, Checkpoint.NONE);
        int later = number;
        long positionFirst = 0;
        while (positionFirst == 0 && later != SegmentNumbers.NONE) {
            later = numbers.after(generation, later);
            positionFirst = later == SegmentNumbers.NONE ? 0 : search.positionFirst(generation, later);
        }
        if (positionFirst != position + 1) {
            return false;
        }
        close();
        open(generation, later);
        return file != null && file.hasRecords();
    }

    private void open(final long generation, final int found) throws IOException {
        number = found;
        path = directory.segmentFile(generation, found);
        // Read the key before opening, so that a file that replaces this one in between is detected.
        key = keyOf(path);
        try {
            file = SegmentFile.forReplay(path, new SegmentId(journalId, generation, found));
        } catch (final NoSuchFileException unused) {
            // A gateway that stops or starts has just removed this preallocated segment.
            file = null;
        }
    }

    /**
     * If preallocation fails, the gateway removes the file and retries under the same name. Called rarely, as it
     * allocates.
     */
    private boolean isReplaced() throws IOException {
        lastCheckNs = clock.nanoTime();
        return live && !Objects.equals(key, keyOf(path));
    }

    private static Object keyOf(final Path path) throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        } catch (final NoSuchFileException gone) {
            return null;
        }
    }

    /** Makes the next call check the directory, however recently the last one did. */
    void forceNextCheck() {
        hasChecked = false;
    }

    /** Returns the number of the next segment. */
    int number() {
        return number;
    }

    /** Transfers the open segment to the caller, who must close it. */
    SegmentFile take() {
        final SegmentFile taken = file;
        file = null;
        hasChecked = false;
        return taken;
    }

    /** Closes the open segment, if any. The tracker can still be used afterwards. */
    @Override
    public void close() throws IOException {
        final SegmentFile closed = take();
        if (closed != null) {
            closed.close();
        }
    }
}

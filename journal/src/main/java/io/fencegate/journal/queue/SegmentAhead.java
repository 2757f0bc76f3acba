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
 * The segment behind the one that is being read. A gateway prepares it long before it goes on there, so it is opened early,
 * and asked again and again whether it has records.
 *
 * <p>One thread.
 */
final class SegmentAhead implements AutoCloseable {
    /** Followers ask without end, and the names in a directory cost garbage. */
    static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);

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
    private boolean hasLooked;
    private long lookedNs;

    /** Knows none yet. @param live whether a gateway may be appending meanwhile */
    SegmentAhead(final JournalDirectory directory, final long journalId, final boolean live, final NanoClock clock) {
        this.directory = directory;
        this.journalId = journalId;
        this.live = live;
        this.clock = clock;
        numbers = new SegmentNumbers(directory, live, clock);
    }

    /** Whether a later segment of the generation has records. {@code position} is that of the last record read. */
    boolean isBegun(final long generation, final int segment, final long position) throws IOException {
        if (file != null) {
            if (file.isBegun()) {
                return true;
            }
            if (live && clock.nanoTime() - lookedNs < REPLACED_INTERVAL_NS) {
                return false;
            }
            if (!isReplaced()) {
                // Followers come here every second, and must not list the generation each time.
                return numbers.exists(generation, number + 1) && skipEmpty(generation, position);
            }
            close();
        }
        if (live && hasLooked && clock.nanoTime() - lookedNs < LOOK_INTERVAL_NS) {
            return false;
        }
        hasLooked = true;
        lookedNs = clock.nanoTime();
        final int following = numbers.after(generation, segment);
        if (following == SegmentNumbers.NONE) {
            return false;
        }
        open(generation, following);
        return file != null && file.isBegun() || skipEmpty(generation, position);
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
        return file != null && file.isBegun();
    }

    private void open(final long generation, final int found) throws IOException {
        number = found;
        path = directory.segmentFile(generation, found);
        // Before it is opened: whatever takes its name in between is another one.
        key = keyOf(path);
        try {
            file = SegmentFile.forReplay(path, new SegmentId(journalId, generation, found));
        } catch (final NoSuchFileException unused) {
            // A gateway that stops or starts has just removed what was only prepared.
            file = null;
        }
    }

    /** What a gateway fails to prepare it removes, and tries again under the same name. Asked rarely, for it costs garbage. */
    private boolean isReplaced() throws IOException {
        lookedNs = clock.nanoTime();
        return live && !Objects.equals(key, keyOf(path));
    }

    private static Object keyOf(final Path path) throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        } catch (final NoSuchFileException gone) {
            return null;
        }
    }

    /** Looks for names at the next question, however short ago it did. */
    void lookAnew() {
        hasLooked = false;
    }

    /** Number of the segment that has begun. */
    int number() {
        return number;
    }

    /** Hands over the segment that has begun; from now on the one behind that is looked for. */
    SegmentFile take() {
        final SegmentFile taken = file;
        file = null;
        hasLooked = false;
        return taken;
    }

    /** Lets go of the file; another one may be looked for. */
    @Override
    public void close() throws IOException {
        final SegmentFile closed = take();
        if (closed != null) {
            closed.close();
        }
    }
}

package io.fencegate.journal.queue;

import io.fencegate.journal.disk.JournalDirectory;
import java.nio.file.Files;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Finds the segment that follows another, without listing the generation's directory for each segment. Numbers are
 * consecutive unless segments were removed, so a listing is needed only to distinguish a gap from the end.
 *
 * <p>Not thread-safe.
 */
final class SegmentNumbers {
    static final int NONE = 0;

    private static final long LISTING_AGE_MAX_NS = TimeUnit.SECONDS.toNanos(1);

    private final JournalDirectory directory;
    private final boolean live;
    private final NanoClock clock;
    private NavigableSet<Integer> listed = new TreeSet<>();
    private long listedGeneration;
    private long listedNs;
    private List<Long> trimmed = List.of();

    SegmentNumbers(final JournalDirectory directory, final boolean live, final NanoClock clock) {
        this.directory = directory;
        this.live = live;
        this.clock = clock;
    }

    /** Returns the lowest number above {@code segment} that has a directory, or {@link #NONE}. */
    int after(final long generation, final int segment) {
        if (exists(generation, segment + 1)) {
            return segment + 1;
        }
        if (generation == listedGeneration) {
            final Integer known = listed.higher(segment);
            if (known == null ? isEndKnown() : exists(generation, known)) {
                return known == null ? NONE : known;
            }
        }
        listed = new TreeSet<>(directory.segments(generation));
        listedGeneration = generation;
        listedNs = clock.nanoTime();
        final Integer found = listed.higher(segment);
        return found == null ? NONE : found;
    }

    boolean exists(final long generation, final int segment) {
        return Files.exists(directory.segment(generation, segment));
    }

    /**
     * Returns whether a recent listing still shows the end, which saves a follower one listing per segment. Only
     * retention creates gaps, and it moves the start of history first.
     */
    private boolean isEndKnown() {
        if (!live || clock.nanoTime() - listedNs >= LISTING_AGE_MAX_NS) {
            return false;
        }
        final List<Long> before = trimmed;
        trimmed = directory.trimmed();
        return trimmed.equals(before);
    }
}

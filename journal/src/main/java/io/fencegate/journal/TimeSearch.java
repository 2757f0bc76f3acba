package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentSearch;
import io.fencegate.journal.recovery.Checkpoint;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the positions of a time range from the first record of each segment. The clock may step between segments. If it
 * steps away and back within one, or back within the last, the records in between can be missed; {@link Replay#times}
 * alone reads every record and misses none.
 */
public final class TimeSearch {
    private TimeSearch() {}

    /**
     * An inclusive range of positions.
     *
     * @param first the first position
     * @param last the last position, or {@link Long#MAX_VALUE}
     */
    public record Positions(long first, long last) {}

    private record Start(long position, Instant time) {}

    /**
     * Searches a journal, whose gateway may be running.
     *
     * @param directory of the journal
     * @param since start of the time range
     * @param until its end
     * @return the positions of the segments that overlap the range, or empty if none does
     */
    public static Optional<Positions> find(final Path directory, final Instant since, final Instant until) {
        final List<Start> starts = starts(directory);
        long first = Long.MAX_VALUE;
        long last = 0;
        for (int i = 0; i < starts.size(); i++) {
            final Start start = starts.get(i);
            final Start end = i + 1 < starts.size() ? starts.get(i + 1) : new Start(Long.MAX_VALUE, Instant.MAX);
            // After a step back, the segment may hold any time.
            final boolean hasStepped = end.time.isBefore(start.time);
            if (hasStepped || !start.time.isAfter(until) && !end.time.isBefore(since)) {
                first = Math.min(first, Math.min(start.position, end.position));
                last = Math.max(last, end.position);
            }
        }
        return last == 0 ? Optional.empty() : Optional.of(new Positions(first, last));
    }

    private static List<Start> starts(final Path path) {
        final JournalDirectory directory = new JournalDirectory(path);
        final List<Start> starts = new ArrayList<>();
        try (JournalReader reader = JournalReader.open(path)) {
            final SegmentSearch search = new SegmentSearch(directory, reader.journalId(), Checkpoint.NONE);
            for (final long generation : directory.generations()) {
                for (final int segment : directory.segments(generation)) {
                    final long position = search.positionFirst(generation, segment);
                    final long timestampNs = search.timestampFirstNs(generation, segment);
                    if (position > 0 && timestampNs != Long.MAX_VALUE) {
                        starts.add(new Start(position, Instant.ofEpochSecond(0, timestampNs)));
                    }
                }
            }
        }
        return starts;
    }
}

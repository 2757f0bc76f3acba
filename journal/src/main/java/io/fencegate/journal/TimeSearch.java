package io.fencegate.journal;

import io.fencegate.journal.index.segment.IndexedSegment;
import io.fencegate.journal.index.segment.SegmentCatalog;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordHandler;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.agrona.collections.MutableLong;

/**
 * Finds the positions of a time range from the earliest and latest time of each segment, so it misses no record however
 * the clock has stepped. It gets those from the index, and reads only the segments that have none, such as the last.
 */
public final class TimeSearch {
    private static final int POLL_LIMIT = 1024;

    private TimeSearch() {}

    /**
     * An inclusive range of positions.
     *
     * @param first the first position
     * @param last the last position, or {@link Long#MAX_VALUE}
     */
    public record Positions(long first, long last) {}

    /**
     * Searches a journal, whose gateway may be running.
     *
     * @param directory of the journal
     * @param sinceNs start of the time range, in nanoseconds since the epoch
     * @param untilNs its end
     * @param onPosition receives the position of each segment that is searched, from the last to the first
     * @return the positions of each run of consecutive segments that overlap the range, in ascending order
     */
    public static List<Positions> find(
            final Path directory, final long sinceNs, final long untilNs, final LongConsumer onPosition) {
        try (JournalReader tail = openTail(directory);
                SegmentCatalog catalog = SegmentCatalog.readOnly(tail.directory(), tail.journalId())) {
            final Checkpoint sealedEnd = tail.start();
            final Deque<Positions> runs = new ArrayDeque<>();
            if (mayReach(directory, sealedEnd.position() + 1, untilNs)) {
                runs.push(new Positions(sealedEnd.position() + 1, Long.MAX_VALUE));
            }
            catalog.load(sealedEnd, tail.positionFirst() - 1);
            for (IndexedSegment segment = catalog.before(catalog.last());
                    segment != null;
                    segment = catalog.before(segment)) {
                final IndexedSegment searched = segment;
                onPosition.accept(segment.positionFirst());
                if (catalog.await(() -> catalog.mayOverlap(searched, sinceNs, untilNs))) {
                    final boolean isAdjacent = !runs.isEmpty() && runs.peek().first() == segment.positionLast() + 1;
                    runs.push(new Positions(
                            segment.positionFirst(), isAdjacent ? runs.pop().last() : segment.positionLast()));
                }
            }
            return List.copyOf(runs);
        }
    }

    /**
     * Gives a new backup the indexes that a search needs.
     *
     * @param previous the journal of the backup before it, whose indexes are reused where they still fit
     */
    static void index(final Path backup, final Optional<Path> previous) throws IOException {
        final Path earlier = previous.orElse(backup).resolve(SegmentCatalog.OPENS);
        if (Files.isDirectory(earlier)) {
            final Path copies = Files.createDirectory(backup.resolve(SegmentCatalog.OPENS));
            try (DirectoryStream<Path> files = Files.newDirectoryStream(earlier, Files::isRegularFile)) {
                for (final Path file : files) {
                    Files.copy(file, copies.resolve(file.getFileName()));
                }
            }
        }
        try (JournalReader tail = openTail(backup);
                SegmentCatalog catalog = SegmentCatalog.readOnly(tail.directory(), tail.journalId())) {
            catalog.load(tail.start(), tail.positionFirst() - 1);
            catalog.storeOpens();
        }
    }

    /** Opens a reader that starts where the sealed segments end. */
    private static JournalReader openTail(final Path directory) {
        return Replay.of(directory)
                .positions(Long.MAX_VALUE, Long.MAX_VALUE)
                .nameless()
                .open();
    }

    /** Returns whether a record from a position on may be as early as a time. */
    private static boolean mayReach(final Path directory, final long position, final long timeNs) {
        final MutableLong earliestNs = new MutableLong(Long.MAX_VALUE);
        final RecordHandler handler = record -> earliestNs.set(Math.min(earliestNs.get(), record.timestampNs()));
        try (JournalReader reader = Replay.of(directory)
                .positions(position, Long.MAX_VALUE)
                .nameless()
                .open()) {
            int polled;
            do {
                polled = reader.poll(handler, POLL_LIMIT);
            } while (polled > 0 && earliestNs.get() > timeNs);
            return earliestNs.get() <= timeNs;
        } catch (final JournalCorruptException | JournalTrimmedException reportedByTheCallersReader) {
            return true;
        }
    }
}

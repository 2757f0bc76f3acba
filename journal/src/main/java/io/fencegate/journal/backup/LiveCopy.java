package io.fencegate.journal.backup;

import io.fencegate.journal.chain.ChainFiles;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.kept.KeptList;
import io.fencegate.journal.queue.SegmentLength;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: copies a journal that is being written, in a state that power loss could have left. The order matters:
 * <ol>
 * <li>The segments are listed and opened first, so retention cannot remove their data.
 * <li>The start of history is captured with its kept files, and then the checkpoint, which is therefore not older.
 * <li>The fence log's synced positions and end are captured next, so they are not after the last record. A later
 * reclaim would drop a record whose deletion the copy lacks. Recovery takes later fences from the records.
 * <li>The last record is chosen, and nothing after it is copied, so the records have no holes.
 * </ol>
 *
 * <p>If retention removes a segment that was not open yet, or the gateway restarts, these steps are repeated. Complete
 * segments and kept files are copied only once, so a later round has only the newest ones left. A concurrent truncation can still
 * corrupt the copy, so the caller verifies it. A further run brings the copy up to date in the same way.
 */
public final class LiveCopy {
    /** The most segments that are held open at once. Each takes two file descriptors. */
    public static final int OPEN_SEGMENTS_MAX = 32;

    private static final int ROUNDS_MAX = 100;
    private static final int FENCE_LOG_HEAD_LENGTH = 4096;
    private static final int SCAN_LENGTH = 1 << 16;

    private final Map<SegmentKey, List<String>> complete = new HashMap<>();
    private final Map<SegmentKey, List<SourceFile>> openSegments = new HashMap<>();
    private final List<SourceFile> openState = new ArrayList<>();
    private final List<String> copiedForRound = new ArrayList<>();
    private final List<SourceFile> openKept = new ArrayList<>();
    private final Set<String> completeKept = new HashSet<>();
    private final JournalDirectory source;
    private final KeptDirectory keptDirectory;
    private final Target target;

    /**
     * Where the copy ends.
     *
     * @param position of the last record
     * @param generation of that record
     * @param segment of that record
     * @param offset after that record, in the segment's file
     */
    public record End(long position, long generation, int segment, long offset) {}

    /**
     * An open file of the journal.
     *
     * @param name its path within the journal
     * @param channel to read it from, also if it has been removed
     * @param head replaces the file's first bytes, which may have changed since
     */
    public record SourceFile(String name, FileChannel channel, byte[] head) {
        /**
         * Returns the length of the copy in bytes. For a segment it excludes preallocated space and a tailer's hole.
         *
         * @param end the offset from which bytes are not copied, or {@link Long#MAX_VALUE} for a complete file
         */
        public long length(final long end) throws IOException {
            if (!name.endsWith(JournalDirectory.QUEUE_FILE)) {
                return channel.size();
            }
            return end == Long.MAX_VALUE
                    ? new SegmentLength().of(channel)
                    : Math.min(channel.size(), end + SegmentLength.TERMINATOR_LENGTH);
        }
    }

    /** Finds the journal's current end. */
    @FunctionalInterface
    public interface EndFinder {
        /** Returns the end of the last record, or null if retention has overtaken the search. */
        End find() throws IOException;
    }

    /** Receives the files. */
    public interface Target {
        /**
         * Copies a file.
         *
         * @param end the offset from which bytes must not be copied, or {@link Long#MAX_VALUE} for a complete file
         */
        void copy(SourceFile file, long end) throws IOException;

        /** Discards a file that an earlier round copied, by its path within the journal. It may be copied again. */
        void discard(String name) throws IOException;
    }

    private record SegmentKey(long generation, int number) implements Comparable<SegmentKey> {
        private static final Comparator<SegmentKey> ORDER =
                Comparator.comparingLong(SegmentKey::generation).thenComparingInt(SegmentKey::number);

        @Override
        public int compareTo(final SegmentKey other) {
            return ORDER.compare(this, other);
        }
    }

    public LiveCopy(final Path source, final Target target) {
        this.source = new JournalDirectory(source);
        keptDirectory = new KeptDirectory(this.source);
        this.target = target;
    }

    /**
     * Copies the checkpoint, the fence log, the start of history, the kept files, the hash chain and the segments.
     *
     * @param endFinder called once in each round
     * @return where the copy ends
     * @throws IOException if reading or writing fails
     */
    public End run(final EndFinder endFinder) throws IOException {
        for (int round = 0; round < ROUNDS_MAX; round++) {
            discard(copiedForRound);
            copiedForRound.clear();
            try {
                final End end = tryRound(endFinder);
                if (end != null) {
                    return end;
                }
            } finally {
                openSegments.values().forEach(LiveCopy::close);
                openSegments.clear();
                close(openState);
                openState.clear();
                close(openKept);
                openKept.clear();
            }
        }
        throw new IOException("the journal's files were removed faster than they could be copied, " + ROUNDS_MAX
                + " times; let retention keep more history");
    }

    /** Returns null if the round has to be repeated. */
    private End tryRound(final EndFinder endFinder) throws IOException {
        final long generationLast = source.generationLast();
        final SortedSet<SegmentKey> segments = listSegments();
        discardRemoved(segments);
        openAhead(segments);
        final KeptList kept = KeptList.read(keptDirectory);
        if (!tryOpenKept(kept) || !tryOpenState(kept)) {
            return null;
        }
        final long[] stateEnds = measureState();
        final End end = endFinder.find();
        if (end == null || end.generation > generationLast) {
            return null;
        }
        final SegmentKey last = new SegmentKey(end.generation, end.segment);
        final SortedSet<SegmentKey> wanted = upTo(last, segments);
        openAhead(wanted);
        copyState(stateEnds);
        copyKept(kept);
        boolean isComplete = true;
        for (final SegmentKey segment : wanted) {
            if (!complete.containsKey(segment)
                    && !tryCopy(segment, segment.equals(last) ? end.offset : Long.MAX_VALUE)) {
                // Retention commits a new list of kept files first. Otherwise this segment is not needed, or is lost.
                isComplete &= kept.isCurrent(keptDirectory);
            }
        }
        return isComplete ? end : null;
    }

    private SortedSet<SegmentKey> listSegments() {
        final SortedSet<SegmentKey> segments = new TreeSet<>();
        for (final long generation : source.generations()) {
            source.segments(generation).forEach(number -> segments.add(new SegmentKey(generation, number)));
        }
        return segments;
    }

    /**
     * Returns the segments up to {@code last}, including those created after the listing, even if they were removed
     * since.
     */
    private static SortedSet<SegmentKey> upTo(final SegmentKey last, final SortedSet<SegmentKey> listed) {
        final SortedSet<SegmentKey> wanted = new TreeSet<>(listed.headSet(last));
        SegmentKey segment = last;
        while (segment.number > 0 && wanted.add(segment) && !listed.contains(segment)) {
            segment = new SegmentKey(last.generation, segment.number - 1);
        }
        return wanted;
    }

    private void discardRemoved(final SortedSet<SegmentKey> listed) throws IOException {
        for (final SegmentKey segment : List.copyOf(complete.keySet())) {
            if (!listed.contains(segment)) {
                discard(complete.remove(segment));
            }
        }
    }

    private void discard(final List<String> names) throws IOException {
        for (final String name : names) {
            target.discard(name);
        }
    }

    /** The oldest segments are the ones that retention removes next. */
    private void openAhead(final SortedSet<SegmentKey> segments) throws IOException {
        for (final SegmentKey segment : segments) {
            if (openSegments.size() < OPEN_SEGMENTS_MAX && !complete.containsKey(segment)) {
                tryOpen(segment);
            }
        }
    }

    private boolean tryOpen(final SegmentKey segment) throws IOException {
        if (openSegments.containsKey(segment)) {
            return true;
        }
        final List<SourceFile> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(source.segment(segment.generation, segment.number))) {
            for (final Path file : entries.sorted().toList()) {
                open(file, 0, files);
            }
            if (files.stream().anyMatch(file -> file.name.endsWith(JournalDirectory.QUEUE_FILE))) {
                openSegments.put(segment, files);
            }
            return openSegments.containsKey(segment);
        } catch (final NoSuchFileException removed) {
            return false;
        } finally {
            if (!openSegments.containsKey(segment)) {
                close(files);
            }
        }
    }

    private boolean tryOpenKept(final KeptList kept) throws IOException {
        try {
            for (final KeptList.Item item : kept.items()) {
                final Path file = keptDirectory.file(item.id());
                if (!completeKept.contains(nameOf(file))) {
                    open(file, 0, openKept);
                }
            }
            return true;
        } catch (final NoSuchFileException removed) {
            if (kept.isCurrent(keptDirectory)) {
                throw new JournalCorruptException(removed.getFile(), kept.positionStart(), "a kept file is missing");
            }
            return false;
        }
    }

    private void copyKept(final KeptList kept) throws IOException {
        final Set<String> replaced = new HashSet<>(completeKept);
        kept.items().forEach(item -> replaced.remove(nameOf(keptDirectory.file(item.id()))));
        discard(List.copyOf(replaced));
        completeKept.removeAll(replaced);
        for (final SourceFile file : openKept) {
            target.copy(file, Long.MAX_VALUE);
            completeKept.add(file.name);
        }
    }

    private String nameOf(final Path file) {
        return source.root().relativize(file).toString();
    }

    private boolean tryOpenState(final KeptList kept) throws IOException {
        try {
            // Before the list, which retention replaces before it prunes the chain.
            for (final Path file : new ChainFiles(source.root()).copied()) {
                if (Files.exists(file)) {
                    open(file, 0, openState);
                }
            }
            if (kept.version() > 0) {
                open(kept.path(keptDirectory), 0, openState);
            }
            if (kept.positionStart() > 0) {
                open(source.trimmed(kept.positionStart()), 0, openState);
            }
            final long checkpoint = source.checkpointLast();
            open(source.checkpoint(checkpoint), 0, openState);
            final long fenceLogLast = source.fenceLogs().stream().reduce(checkpoint, Math::max);
            for (long number = checkpoint; number <= fenceLogLast; number++) {
                open(source.fenceLog(number), FENCE_LOG_HEAD_LENGTH, openState);
            }
            return true;
        } catch (final NoSuchFileException replaced) {
            return false;
        }
    }

    private void open(final Path path, final int headLength, final List<SourceFile> files) throws IOException {
        final SourceFile file =
                new SourceFile(nameOf(path), FileChannel.open(path, StandardOpenOption.READ), new byte[headLength]);
        files.add(file);
        FileBytes.fill(ByteBuffer.wrap(file.head), file.channel, 0);
    }

    /** Measures the files from last to first, because everything before a written byte is written too. */
    private long[] measureState() throws IOException {
        final long[] ends = new long[openState.size()];
        for (int i = ends.length - 1; i >= 0; i--) {
            ends[i] = writtenLength(openState.get(i).channel);
        }
        return ends;
    }

    private void copyState(final long[] ends) throws IOException {
        for (int i = ends.length - 1; i >= 0; i--) {
            final SourceFile file = openState.get(i);
            target.copy(file, ends[i]);
            copiedForRound.add(file.name);
        }
    }

    private boolean tryCopy(final SegmentKey segment, final long end) throws IOException {
        if (!tryOpen(segment)) {
            return false;
        }
        final List<SourceFile> files = openSegments.get(segment);
        for (final SourceFile file : files) {
            target.copy(file, file.name.endsWith(JournalDirectory.QUEUE_FILE) ? end : Long.MAX_VALUE);
        }
        close(openSegments.remove(segment));
        final List<String> names = files.stream().map(SourceFile::name).toList();
        if (end == Long.MAX_VALUE) {
            complete.put(segment, names);
        } else {
            copiedForRound.addAll(names);
        }
        return true;
    }

    private static long writtenLength(final FileChannel channel) throws IOException {
        final ByteBuffer block = ByteBuffer.allocate(SCAN_LENGTH);
        for (long end = channel.size(); end > 0; end -= SCAN_LENGTH) {
            final long start = Math.max(0, end - SCAN_LENGTH);
            final int used =
                    FileBytes.usedIn(new UnsafeBuffer(block.array()), FileBytes.fill(block.clear(), channel, start));
            if (used > 0) {
                return start + used;
            }
        }
        return 0;
    }

    private static void close(final List<SourceFile> files) {
        files.forEach(file -> CloseHelper.quietClose(file.channel));
    }
}

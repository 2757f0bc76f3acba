package io.fencegate.journal.index.segment;

import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the indexes of sealed segments, and builds those that are missing, in short steps. Segments that a read waits
 * for come first. An index that cannot be written stays in memory. A read-only builder writes none, and builds only
 * those that a read waits for.
 */
final class IndexBuilder implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(IndexBuilder.class);

    private static final int STEP_LENGTH = 256 << 10;

    /** A file that fails again after it was rebuilt is not trusted a third time. */
    private static final int DISCARDS_MAX = 2;

    private final ArrayDeque<IndexedSegment> unchecked = new ArrayDeque<>();
    private final OpenIndex growing;
    private final boolean isReadOnly;
    private final RecordView record = new RecordView();
    private final IndexFiles files;
    private final SegmentScan scan;
    private IndexedSegment wanted;
    private IndexedSegment building;
    private IndexedSegment failed;
    private UncheckedIOException failure;
    private boolean isPaused;
    private boolean hasWarned;

    IndexBuilder(final IndexFiles files, final RecordWindow window, final boolean isReadOnly) {
        this.isReadOnly = isReadOnly;
        growing = new OpenIndex(isReadOnly);
        this.files = files;
        scan = new SegmentScan(window);
    }

    /** Abandons all work, and starts to check that these segments have index files, newest first. */
    void restart(final List<IndexedSegment> segments) {
        wanted = null;
        if (building != null && !segments.contains(building)) {
            building = null;
            growing.close();
        }
        unchecked.clear();
        segments.stream().filter(segment -> !segment.isOpen() && !isReadOnly).forEach(unchecked::push);
    }

    /** Tries again to write the files that could not be written. */
    void resume() {
        isPaused = false;
    }

    /** Returns a sealed segment's index, or throws {@link IndexPendingException} and builds it. */
    SealedIndex indexOf(final IndexedSegment segment) {
        if (segment.index() != null || segment != building && tryOpen(segment)) {
            return segment.index();
        }
        if (segment == failed) {
            failed = null;
            throw failure;
        }
        if (wanted == null) {
            wanted = segment;
        }
        throw IndexPendingException.INSTANCE;
    }

    private boolean tryOpen(final IndexedSegment segment) {
        if (segment.discards() == 0 && segment != wanted) {
            segment.index(SealedIndex.open(segment, files), null);
        }
        return segment.index() != null;
    }

    int doWork() {
        if (building != null) {
            buildSome();
        } else if (wanted != null) {
            start(wanted);
            wanted = null;
        } else if (!isPaused && !unchecked.isEmpty()) {
            check(unchecked.pop());
        } else {
            return 0;
        }
        return 1;
    }

    private void check(final IndexedSegment segment) {
        if (segment.index() != null) {
            store(segment);
        } else if (!tryOpen(segment)) {
            start(segment);
        }
    }

    private void start(final IndexedSegment segment) {
        if (segment.index() == null) {
            building = segment;
            scan.start(segment);
        }
    }

    private void buildSome() {
        try {
            for (int length = 0;
                    length < STEP_LENGTH;
                    length += record.encoded().capacity()) {
                final boolean isComplete = scan.position() == building.positionLast();
                if (isComplete || !scan.peek(building.positionLast(), record)) {
                    complete(building, growing, isComplete ? null : scan.damage());
                    endBuild();
                    return;
                }
                growing.add(record);
                scan.pass(record);
            }
        } catch (final UncheckedIOException e) {
            failed = building;
            failure = e;
            endBuild();
        }
    }

    private void endBuild() {
        building = null;
        growing.close();
    }

    /** Gives a sealed segment the index that was built from its records, and stores that. */
    void complete(final IndexedSegment segment, final OpenIndex built, final JournalCorruptException damage) {
        segment.index(SealedIndex.of(segment, files, built.seal(segment)), damage);
        store(segment);
    }

    private void store(final IndexedSegment segment) {
        if (isReadOnly || segment.damage() != null || segment.discards() >= DISCARDS_MAX) {
            return;
        }
        try {
            segment.index().store();
        } catch (final IOException e) {
            if (!hasWarned) {
                LOGGER.warn(
                        "cannot write an index file; keeping it in memory and retrying later: file={} cause={}",
                        segment.indexFile(),
                        e.toString());
            }
            hasWarned = true;
            isPaused = true;
            unchecked.push(segment);
        }
    }

    @Override
    public void close() {
        growing.close();
    }
}

package io.fencegate.journal.retention;

import io.fencegate.journal.chain.RemovalChain;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.HistorySummary;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.kept.Compaction;
import io.fencegate.journal.kept.KeptChange;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.kept.KeptList;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.kept.NoSpaceException;
import io.fencegate.journal.kept.SurvivorBuffer;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.queue.SegmentReads;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.HistoryBegin;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.retention.Renumbering.Place;
import io.fencegate.journal.sender.SenderTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.collections.MutableBoolean;

/**
 * Internal: one run of retention, from one checkpoint. It works in steps, each of which copies survivors, commits, and
 * then removes segments, so that it needs little more free space than the survivors of one segment take.
 *
 * <p>A journal that is not numbered yet has no final offsets. Nothing of it is copied, and a segment that holds a last
 * record stays, as with earlier releases. Such pinned segments are converted once the journal is numbered.
 *
 * <p>Last records also pin their segment if the disk has no space for their copy, so that the later segments can be
 * removed. The records of a kept resource cannot be read from a pinned segment, and so they stop the run instead.
 *
 * <p>Not thread-safe. Requires the retention lock.
 */
public final class Removal implements AutoCloseable {
    /** A step's survivors are stored twice until it ends, so it ends at the first segment after this many bytes. */
    private static final long STEP_COPIED_LENGTH = 32 << 20;

    /** A generous estimate of a resource's share of the {@code trimmed} file, which each step writes. */
    private static final int RESOURCE_LENGTH = 256;

    /** How often new marks may cancel a step, before the rest is left to the next run. */
    private static final int CANCELLATIONS_MAX = 8;

    private final FenceLedger resources = new FenceLedger(new SecureRandom().nextLong());
    private final JournalDirectory journal;
    private final KeptDirectory directory;
    private final FenceLogFiles fenceLog;
    private final long journalId;
    private final Survivors survivors;
    private final SurvivorCopy copy;
    private final OldSegments segments;
    private final Renumbering renumbering;
    private final long freeLengthMin;
    private final Consumer<KeptChange.Step> onStep;
    private int cancellations;

    /**
     * Creates a run.
     *
     * @param fenceLog the current checkpoint, still unread
     * @param segments removes the segments, and counts them
     * @param freeLengthMin the free bytes below which the disk counts as full
     */
    public Removal(
            final FenceLogFiles fenceLog,
            final OldSegments segments,
            final Renumbering renumbering,
            final long freeLengthMin,
            final Consumer<KeptChange.Step> onStep) {
        this.freeLengthMin = freeLengthMin;
        this.fenceLog = fenceLog;
        this.segments = segments;
        this.renumbering = renumbering;
        this.onStep = onStep;
        journal = segments.directory();
        directory = new KeptDirectory(journal);
        journalId = fenceLog.journalId();
        final Checkpoint checkpoint = fenceLog.checkpoint();
        survivors =
                new Survivors(resources, new MarkScanner(journal, journalId, checkpoint, fenceLog.syncedPosition()));
        copy = new SurvivorCopy(journal, journalId, checkpoint, survivors, renumbering);
    }

    /** Returns a key that orders the segments of all generations. */
    static long segmentOf(final long generation, final long locator) {
        return SegmentLocator.key(generation, SegmentLocator.segment(locator));
    }

    /** Finishes an interrupted run, moves the start of history up to {@code target}, and compacts the kept files. */
    public void run(final Checkpoint target) throws IOException {
        Survivors.restore(fenceLog, resources);
        survivors.confirm();
        KeptChange.cleanUp(directory);
        boolean isDone;
        do {
            isDone = tryRemoveUpTo(target);
        } while (!isDone);
        try (TrimmedHistory history = TrimmedHistory.open(journal)) {
            if (history.isNumbered()) {
                renumbering.forget();
            }
        }
        compact();
    }

    /** Returns false if it failed, but has done something that may free the space for another attempt. */
    private boolean tryRemoveUpTo(final Checkpoint target) throws IOException {
        try {
            removeUpTo(target);
            return true;
        } catch (final IOException | UncheckedIOException failed) {
            if (Thread.currentThread().isInterrupted()) {
                throw failed;
            }
            if (compact()) {
                return false;
            }
            if (!NoSpaceException.isCauseOf(failed)) {
                throw failed;
            }
            final KeptList list = KeptList.read(directory);
            // At the target, only the conversion of pinned segments is left, which can wait.
            final boolean isAtTarget = list.positionStart() >= target.position();
            if (!isAtTarget && !pinNextSegment(list, target)) {
                throw failed;
            }
            return isAtTarget;
        }
    }

    private void removeUpTo(final Checkpoint target) throws IOException {
        boolean isDone = false;
        while (!isDone && cancellations < CANCELLATIONS_MAX) {
            final KeptList list = KeptList.read(directory);
            final NavigableMap<Long, Long> pinned = findPinned(list);
            segments.removeBeforeStart(pinned.keySet());
            if (fenceLog.isNumbered() && list.positionCopied() < list.positionStart()) {
                countIfCancelled(convert(list, positionThatFits(list, pinned)));
            } else if (list.positionStart() < target.position() && (fenceLog.isNumbered() || !survivors.hasMarks())) {
                countIfCancelled(advance(list, target));
            } else {
                isDone = true;
            }
        }
    }

    private void countIfCancelled(final boolean isCommitted) {
        cancellations += isCommitted ? 0 : 1;
    }

    /** Returns the segments that hold survivors which are not copied yet, each with the highest position of those. */
    private NavigableMap<Long, Long> findPinned(final KeptList list) {
        final NavigableMap<Long, Long> pinned = new TreeMap<>();
        if (list.positionCopied() < list.positionStart()) {
            forEachUncopied(list, (resource, place) -> {
                final long segment = segmentOf(resource.lastGeneration(), resource.lastLocator());
                pinned.merge(segment, resource.lastPosition(), Math::max);
            });
        }
        return pinned;
    }

    private void forEachUncopied(final KeptList list, final BiConsumer<FenceState, Place> consumer) {
        try (TrimmedHistory history = TrimmedHistory.open(journal)) {
            final FenceState resource = new FenceState();
            int count = 0;
            for (; history.nextResource(resource); count++) {
                final Place place = resource.lastPosition() > list.positionCopied()
                        ? copy.placeOfLast(resource, history.isNumbered() || !fenceLog.isNumbered())
                        : null;
                if (place != null) {
                    consumer.accept(resource, place);
                }
            }
            if (count != history.checkpoint().resources()) {
                throw new JournalCorruptException(
                        history.file(),
                        list.positionStart(),
                        "checkpoint is damaged: resources="
                                + history.checkpoint().resources() + " intact=" + count);
            }
        }
    }

    /** Returns how far to convert in one step: at least one segment, and as many more as surely fit on the disk. */
    private long positionThatFits(final KeptList list, final NavigableMap<Long, Long> pinned) {
        long room = directory.freeLength() / 2;
        long position = 0;
        for (final Map.Entry<Long, Long> segment : pinned.entrySet()) {
            room -= segments.length(segment.getKey());
            if (room < 0 && position > 0) {
                return position;
            }
            position = segment.getValue();
        }
        return list.positionStart();
    }

    /** Copies the survivors of pinned segments up to a position. */
    private boolean convert(final KeptList list, final long position) throws IOException {
        final RecordView record = new RecordView();
        try (KeptChange change = new KeptChange(directory, journalId, onStep);
                SurvivorBuffer buffer = new SurvivorBuffer(change);
                SegmentReads reads = new SegmentReads(journal, journalId)) {
            forEachUncopied(list, (resource, place) -> {
                // A repair can leave a resource whose last record is gone.
                if (resource.lastPosition() <= position
                        && reads.read(resource.lastGeneration(), resource.lastLocator(), record)) {
                    if (!record.isIntact() || record.position() != resource.lastPosition()) {
                        throw new JournalCorruptException(
                                journal.generation(resource.lastGeneration()).toString(),
                                resource.lastPosition(),
                                "the last record of a resource is damaged: name=" + resource.nameText());
                    }
                    buffer.add(record, place.incarnation(), place.offset());
                }
            });
            buffer.flush();
            return change.commit(position, survivors::confirm);
        }
    }

    /** Moves the start of history by one step towards the target. */
    private boolean advance(final KeptList list, final Checkpoint target) throws IOException {
        try (KeptChange change = new KeptChange(directory, journalId, onStep);
                SurvivorBuffer buffer = new SurvivorBuffer(change);
                TrimmedHistory before = TrimmedHistory.open(journal);
                QueueRecordSource records = new QueueRecordSource(journal, journalId, false);
                RemovalChain chain = new RemovalChain(journal);
                SenderTable senders = SenderTable.read(journal);
                FenceLedger table = new FenceLedger(new SecureRandom().nextLong())) {
            final HistorySummary summary = HistorySummary.read(journal);
            final StepReplay step = new StepReplay(before.checkpoint(), table, buffer, senders, chain);
            final Checkpoint start = HistoryBegin.advance(before, records, journalId, target, table, record -> {
                summary.add(record, table);
                return step.test(record);
            });
            chain.sync();
            buffer.flush();
            final Path trimmed = prepare(start, table, senders, summary);
            return fenceLog.isNumbered()
                    ? change.commitStart(start.position(), trimmed, start.position(), survivors::confirm)
                    // A mark shows that the journal is numbered by now, and the next checkpoint will allow copies.
                    : change.commitStart(
                            start.position(),
                            trimmed,
                            list.positionCopied(),
                            () -> survivors.confirm() && !survivors.hasMarks());
        }
    }

    /** Moves the start of history by one segment without copies. Returns false if a kept resource needs one. */
    private boolean pinNextSegment(final KeptList list, final Checkpoint target) throws IOException {
        try (KeptChange change = new KeptChange(directory, journalId, onStep);
                TrimmedHistory before = TrimmedHistory.open(journal);
                QueueRecordSource records = new QueueRecordSource(journal, journalId, false);
                RemovalChain chain = new RemovalChain(journal);
                SenderTable senders = SenderTable.read(journal);
                FenceLedger table = new FenceLedger(new SecureRandom().nextLong())) {
            final SegmentBounds bounds = new SegmentBounds(before.checkpoint());
            final MutableBoolean needsCopy = new MutableBoolean();
            final HistorySummary summary = HistorySummary.read(journal);
            final Checkpoint start = HistoryBegin.advance(before, records, journalId, target, table, record -> {
                summary.add(record, table);
                senders.add(record, false);
                chain.add(record, survivors.isLast(record));
                needsCopy.set(copy.placeOf(record, table) != null && survivors.isKept(record.handle()));
                return !needsCopy.get() && !bounds.beginsSegment(record);
            });
            if (needsCopy.get()) {
                return false;
            }
            chain.sync();
            final Path trimmed = prepare(start, table, senders, summary);
            countIfCancelled(change.commitStart(start.position(), trimmed, list.positionCopied(), survivors::confirm));
            return true;
        }
    }

    /** Writes and syncs a new start of history in a temporary file. */
    private Path prepare(
            final Checkpoint start, final FenceLedger table, final SenderTable senders, final HistorySummary summary)
            throws IOException {
        try (KeptRecords kept = new KeptRecords(journal, journalId)) {
            kept.refresh();
            final Path trimmed = TrimmedHistory.prepare(journal, journalId, start, table);
            senders.appendTo(trimmed, table.size(), handle -> handle, handle -> positionKept(kept, handle));
            summary.appendTo(trimmed, table);
            return trimmed;
        }
    }

    /** A damaged kept file must not stop retention, and may hold any position. */
    private static long positionKept(final KeptRecords kept, final int handle) {
        try {
            return kept.positionFirst(handle);
        } catch (final JournalCorruptException damaged) {
            return 0;
        }
    }

    /** Returns whether any file was replaced. */
    private boolean compact() throws IOException {
        boolean isChanged = false;
        try (KeptRecords kept = new KeptRecords(journal, journalId)) {
            Compaction compaction = new Compaction(kept, survivors);
            while (fenceLog.isNumbered()
                    && cancellations < CANCELLATIONS_MAX
                    && compaction.plan(
                            directory.freeLength() - KeptChange.FREE_LENGTH_MIN * 2,
                            directory.freeLength() < freeLengthMin)) {
                try (KeptChange change = new KeptChange(directory, journalId, onStep)) {
                    if (compaction.rewrite(change)) {
                        final boolean isCommitted = change.commit(kept.list().positionCopied(), survivors::confirm);
                        countIfCancelled(isCommitted);
                        isChanged |= isCommitted;
                        compaction = isCommitted ? compaction : new Compaction(kept, survivors);
                    }
                }
            }
        }
        return isChanged;
    }

    @Override
    public void close() {
        resources.close();
    }

    /** Finds the records after which history may start: the end of each later segment's first batch. */
    private static final class SegmentBounds {
        private long segment;

        SegmentBounds(final Checkpoint start) {
            segment = start.position() == 0 ? 0 : segmentOf(start.generation(), start.locator());
        }

        /** Call it for each record, in order. */
        boolean beginsSegment(final RecordView record) {
            final long previous = segment;
            if (record.isBatchEnd()) {
                segment = segmentOf(record.generation(), record.locator());
            }
            return segment != previous && previous != 0;
        }
    }

    /** Copies the survivors among the records that a step replays, and decides at which segment the step ends. */
    private final class StepReplay implements Predicate<RecordView> {
        private final FenceLedger table;
        private final SurvivorBuffer buffer;
        private final SegmentBounds bounds;
        private final RemovalChain chain;
        private final SenderTable senders;
        private final long sendersLengthBefore;

        StepReplay(
                final Checkpoint start,
                final FenceLedger table,
                final SurvivorBuffer buffer,
                final SenderTable senders,
                final RemovalChain chain) {
            this.chain = chain;
            this.senders = senders;
            sendersLengthBefore = senders.length();
            this.table = table;
            this.buffer = buffer;
            bounds = new SegmentBounds(start);
        }

        @Override
        public boolean test(final RecordView record) {
            final Place place = fenceLog.isNumbered() ? copy.placeOf(record, table) : null;
            if (place != null) {
                buffer.add(record, place.incarnation(), place.offset());
            }
            senders.add(record, place != null);
            chain.add(record, place != null || survivors.isLast(record));
            return !bounds.beginsSegment(record) || hasRoomForSegment();
        }

        /** A copy of the smallest records takes up to twice their space in a segment. */
        private boolean hasRoomForSegment() {
            final long stateLength = (long) table.size() * RESOURCE_LENGTH;
            final long needed =
                    2 * (buffer.lengthBuffered() + segments.length(bounds.segment)) + stateLength + senders.length();
            final long collected = buffer.lengthTotal() + senders.length() - sendersLengthBefore;
            return collected < Math.max(STEP_COPIED_LENGTH, stateLength) && needed < directory.freeLength();
        }
    }
}

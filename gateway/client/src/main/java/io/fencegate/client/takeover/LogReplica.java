package io.fencegate.client.takeover;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StateFailedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.log.LogRecord;
import io.fencegate.client.log.LogState;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.session.writer.ResourceTail;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.core.grant.Verdict;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.OptionalLong;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;

/**
 * Keeps a {@link LogState} equal to the result of a resource's records before one position. As a standby it follows
 * the resource. As the holder it applies its own records once they are acknowledged. A write with an unknown outcome
 * ends the tenure, and following then shows the outcome.
 *
 * <p>Not thread-safe, except for {@link #cancel}. Both APIs run it.
 */
public final class LogReplica {
    /** The position while records are applied, so that an error in the middle leaves no state that passes for whole. */
    private static final LogPosition INCOMPLETE = LogPosition.at(FetchModes.OFFSET_FIRST);

    /** As the limit of a trim: everything before the new snapshot. */
    private static final long ALL = Long.MAX_VALUE;

    /** The result of taking records from a feed. */
    private enum Step {
        NO_RECORDS,
        APPLIED,
        /** The replica has looked for a snapshot, and needs a new feed from its position. */
        FEED_OUTDATED
    }

    private final String resource;
    private final LogState state;
    private final LogSource source;
    private final SnapshotLoader loader;
    private final SnapshotTracker snapshots = new SnapshotTracker();

    /** Has a negative offset while the state is incomplete, so that a snapshot must replace it. */
    private LogPosition position = LogPosition.at(0);

    /** The newest complete snapshot before the position, which is where the next one trims. */
    private long snapshotNewest = SnapshotTracker.NONE;

    /** The offset after that snapshot, or after the mark at the start of the log. */
    private long snapshotEnd;

    private long snapshotLoaded = SnapshotTracker.NONE;

    /**
     * Where the resource ended when the first records came; a snapshot before that is loaded. Negative until then, and 0
     * once the replica has loaded one or caught up.
     */
    private long offsetAtStart = -1;

    /** Whether the resource is known to have a chunk, by which a {@link TrimCheck} recognises a log. */
    private boolean hasChunk;

    /** Whether the state has rejected a snapshot, which the next take-over has to supersede. */
    private boolean isRepairDue;

    /** The highest offset before which this tenure has trimmed. */
    private long offsetTrimmed;

    /** Whether the gateway has refused a write for lack of space, and has accepted no append since. */
    private boolean isDiskShort;

    private RecordFeed following;
    private LogWriter writer;
    private RuntimeException failure;
    private boolean isInState;
    private volatile boolean isCancelled;

    public LogReplica(final String resource, final LogState state, final LogSource source) {
        this.resource = resource;
        this.state = state;
        this.source = source;
        loader = new SnapshotLoader(resource, state, source, this::take);
    }

    /** Follows from the current position, unless there is a writer or the replica has stopped. */
    public void follow() {
        if (following == null && writer == null && failure == null && !isCancelled) {
            following = start(position, true);
        }
    }

    private RecordFeed start(final LogPosition from, final boolean isFollowing) {
        return source.start(new CursorRequest(resource, from, isFollowing, FetchCursor.Snapshots.LOAD), isFollowing);
    }

    private void stopFollowing() {
        final RecordFeed stopped = following;
        following = null;
        CloseHelper.close(stopped);
    }

    private void restartFollowing() {
        stopFollowing();
        follow();
    }

    /**
     * Applies what a standby has received, and returns the work count. It blocks only to find and load a snapshot.
     * After an error such as a full heap, the next call follows again from what was applied.
     */
    public int poll() {
        checkUsable();
        follow();
        try {
            loader.beginCall();
            final Step step = following == null ? Step.NO_RECORDS : advance(following, false);
            if (step == Step.NO_RECORDS) {
                return 0;
            }
            if (step == Step.FEED_OUTDATED) {
                restartFollowing();
            }
        } catch (final NotReachableException duringLoad) {
            restartFollowing();
        } catch (final FencegateException fatal) {
            throw stop(fatal);
        } catch (final RuntimeException | Error thrown) {
            // The feed may have passed records that were not applied.
            stopFollowing();
            throw thrown;
        }
        return 1;
    }

    /** Applies every record that was acknowledged before the call, and returns the resource's first offset. */
    public long catchUp() {
        checkUsable();
        final LogPosition before = position;
        loader.beginCall();
        try {
            while (true) {
                try (RecordFeed feed = start(position, false)) {
                    Step step;
                    do {
                        step = advance(feed, true);
                    } while (step == Step.APPLIED);
                    if (step == Step.NO_RECORDS) {
                        offsetAtStart = 0;
                        return feed.offsetFirst();
                    }
                }
            }
        } catch (final NotReachableException | LoginRefusedException notConnected) {
            throw notConnected;
        } catch (final FencegateException fatal) {
            throw stop(fatal);
        } finally {
            if (position != before) {
                stopFollowing();
            }
            follow();
        }
    }

    private RecordQueue take(final RecordFeed feed) {
        checkNotStopped();
        return feed.take();
    }

    private Step advance(final RecordFeed feed, final boolean waits) {
        final RecordQueue records;
        try {
            records = waits ? take(feed) : feed.poll();
        } catch (final HistoryTrimmedException noSnapshotAtFirst) {
            return loadNewest(noSnapshotAtFirst.firstOffset(), position, true);
        }
        if (records == null) {
            return Step.NO_RECORDS;
        }
        if (offsetAtStart < 0) {
            offsetAtStart = feed.offsetNext();
        }
        position = INCOMPLETE;
        while (records.next()) {
            if (records.has(RecordQueue.LOAD)) {
                position = SnapshotLoader.at(FetchModes.OFFSET_FIRST, records.positionAfter());
                return loadNewest(records.offset(), position, true);
            } else if (!records.has(RecordFlags.CHUNK)) {
                apply(LogRecords.copyOf(records, 0));
            } else {
                onChunk(records);
                if (records.offset() > 0 && records.offset() < offsetAtStart && records.isLastOfBatch()) {
                    position = records.positionAfter();
                    return loadNewest(records.offset(), position, false);
                }
            }
        }
        position = records.positionAfter();
        return Step.APPLIED;
    }

    /** After a faulty snapshot, the later ones of other holders may be as faulty. */
    private void onChunk(final RecordQueue chunk) {
        onMark(chunk.offset());
        final long completed = snapshots.onRecord(chunk);
        if (completed != SnapshotTracker.NONE) {
            isRepairDue |= !state.acceptsSnapshot(completed);
            if (!isRepairDue) {
                onSnapshot(completed, chunk.offset() + 1);
            }
        }
    }

    private void onMark(final long chunkOffset) {
        hasChunk = true;
        if (chunkOffset == 0) {
            snapshotEnd = 1;
        }
    }

    private void onSnapshot(final long offset, final long end) {
        hasChunk = true;
        snapshotNewest = offset;
        snapshotEnd = end;
        isRepairDue = false;
    }

    private void apply(final LogRecord record) {
        isInState = true;
        try {
            state.apply(record);
        } catch (final Throwable thrown) {
            throw stop(new StateFailedException(resource, record.offset(), thrown));
        } finally {
            isInState = false;
        }
    }

    /** A snapshot is required if records before {@code from} are missing. Otherwise the state may do without. */
    private Step loadNewest(final long from, final LogPosition known, final boolean isRequired) {
        final SnapshotLoader.Loaded loaded = loader.loadNewest(from, known, (offset, input) -> {
            position = SnapshotLoader.at(FetchModes.OFFSET_FIRST, known);
            load(offset, input);
        });
        offsetAtStart = 0;
        if (loaded != null) {
            position = loaded.end();
            snapshotLoaded = loaded.offset();
            onSnapshot(loaded.offset(), position.offset());
        } else if (isRequired || position.offset() < 0) {
            throw new HistoryTrimmedException(resource, from, true);
        }
        return Step.FEED_OUTDATED;
    }

    private void load(final long offset, final SnapshotInput input) {
        isInState = true;
        try {
            state.load(new DataInputStream(input));
        } catch (final Throwable thrown) {
            if (!input.isBroken()) {
                throw stop(StateFailedException.ofSnapshot(resource, offset, thrown));
            }
        } finally {
            isInState = false;
        }
    }

    /**
     * Becomes the holder with a writer that has raised the fence and has written nothing. After an exception it is not
     * the holder. {@code onCaughtUp} runs once the state is complete, and may throw.
     */
    public void takeOver(final LogWriter next, final Runnable onCaughtUp) {
        checkUsable();
        stopFollowing();
        writer = next;
        offsetTrimmed = 0;
        isDiskShort = false;
        boolean hasTakenOver = false;
        try {
            // The mark comes first, so that retention cannot remove what the catch-up has read.
            next.trim(0);
            final ResourceTail tail = next.tail();
            final long offsetFirst = catchUp();
            onCaughtUp.run();
            checkEndsAt(tail, next);
            position = new LogPosition(
                    tail.offsetNext(),
                    position.incarnation(),
                    tail.lastGeneration(),
                    tail.lastPosition(),
                    tail.gateway(),
                    position.fingerprint());
            if (offsetFirst > 0 && !isRecoverable()) {
                store(next, true, ALL);
            } else if (isRepairDue) {
                store(next, true, 0);
            } else if (!hasChunk) {
                markAsLog(next);
            }
            hasTakenOver = true;
        } finally {
            if (!hasTakenOver) {
                stepDown(next);
            }
        }
    }

    /** Writes an empty chunk, so that a trim by hand is refused before the first snapshot too. */
    private void markAsLog(final LogWriter next) {
        try {
            skipOffset(next);
            onMark(position.offset() - 1);
        } catch (final RefusedException refused) {
            // On a full disk, the holder is needed to free space. Its snapshot or the next take-over marks the log.
            if (!isHarmless(refused)) {
                throw refused;
            }
        } catch (final WriteUnansweredException unanswered) {
            throw WriteUnansweredException.ofLog(unanswered);
        }
    }

    private void skipOffset(final LogWriter holder) {
        position = after(SnapshotOutput.skipOffset(holder, position.offset()), 1);
    }

    private void checkEndsAt(final ResourceTail tail, final LogWriter next) {
        if (position.offset() != tail.offsetNext()
                || position.generationLast() != tail.lastGeneration()
                || position.positionLast() != tail.lastPosition()) {
            // If a successor has written meanwhile, this reports the lost lock.
            next.trim(0);
            throw stop(new HistoryChangedException(resource, tail.offsetNext()));
        }
    }

    /** Before the mark, retention may have removed records that only this standby has applied. */
    private boolean isRecoverable() {
        try (RecordFeed probe = start(LogPosition.at(FetchModes.OFFSET_FIRST), false)) {
            probe.take();
            return true;
        } catch (final HistoryTrimmedException noSnapshot) {
            return false;
        }
    }

    /** Ends a writer's tenure, if it is the current one, and follows again. */
    public void stepDown(final LogWriter ended) {
        if (writer == ended) {
            writer = null;
        }
        follow();
    }

    /** Appends an atomic batch, applies it, and returns the offset of its first record. */
    public long append(final LogWriter holder, final List<byte[]> records) {
        checkHeld(holder);
        final List<byte[]> payloads = List.copyOf(records);
        if (payloads.isEmpty()) {
            throw new IllegalArgumentException("A batch needs at least one record: resource=" + resource);
        }
        final long offset = position.offset();
        final LogWriter.Written last;
        try {
            last = holder.append(offset, payloads);
        } catch (final RuntimeException | Error thrown) {
            recoverFrom(thrown, holder, false);
            throwIfUnanswered(thrown);
            throw thrown;
        }
        isDiskShort = false;
        applyOwn(holder, payloads, after(last, payloads.size()));
        return offset;
    }

    private void applyOwn(final LogWriter holder, final List<byte[]> payloads, final LogPosition end) {
        long offset = position.offset();
        position = INCOMPLETE;
        try {
            for (final byte[] payload : payloads) {
                apply(new LogRecord(offset, holder.token(), 0, offset + 1 == end.offset(), payload.clone()));
                offset++;
            }
            position = end;
        } finally {
            if (position != end || writer != holder) {
                // If the state has ended the tenure, that began to follow from the incomplete position.
                stopFollowing();
                stepDown(holder);
            }
        }
    }

    /** The writer's own advice on a timeout does not apply, because the tenure has ended. */
    private static void throwIfUnanswered(final Throwable thrown) {
        if (thrown instanceof WriteUnansweredException unanswered) {
            throw WriteUnansweredException.ofLog(unanswered);
        }
    }

    /** Whether a write has failed without any effect, and the next one may succeed. */
    private static boolean isHarmless(final Throwable thrown) {
        return thrown instanceof RefusedException refused
                && (refused.verdict() == Verdict.TOO_LARGE || refused.verdict() == Verdict.STORAGE_FULL);
    }

    /** Returns the position after this holder's latest records. */
    private LogPosition after(final LogWriter.Written last, final long count) {
        // A resource's incarnation is the position of its first record.
        final long incarnation =
                position.offset() == 0 ? Math.max(0, last.position() - count + 1) : position.incarnation();
        return new LogPosition(last.offset() + 1, incarnation, last.generation(), last.position(), position.gateway());
    }

    /**
     * Stores the state, and returns the snapshot's offset. It trims before the previous snapshot, which leaves readers
     * a margin, or before the new one if the disk is short.
     */
    public long snapshot(final LogWriter holder) {
        final boolean isDue = hasRecordsToSave();
        return store(holder, isDue, isDiskShort ? ALL : isDue ? snapshotNewest : 0);
    }

    /** Stores the state, trims the records before it, and returns the resource's new first offset. */
    public long snapshotAndTrim(final LogWriter holder) {
        return store(holder, hasRecordsToSave(), ALL);
    }

    /** A log that has only its mark has none. Repeated snapshots of one state would only push the history out. */
    private boolean hasRecordsToSave() {
        return position.offset() != snapshotEnd;
    }

    /** Stores the state if that is due, and trims before the newest snapshot, or before a lower limit. */
    private long store(final LogWriter holder, final boolean isDue, final long trimLimit) {
        checkHeld(holder);
        final Throwable unsaved;
        try {
            unsaved = isDue ? writeChunks(holder) : null;
            if (unsaved == null) {
                trim(holder, Math.min(snapshotNewest, trimLimit));
            }
        } catch (final RuntimeException | Error thrown) {
            recoverFrom(thrown, holder, true);
            throwIfUnanswered(thrown);
            if (thrown instanceof RefusedException refused && refused.verdict() == Verdict.STORAGE_FULL) {
                throw RefusedException.ofSnapshotOnFullDisk(refused);
            }
            throw thrown;
        }
        if (unsaved instanceof IOException io) {
            throw new UncheckedIOException("The state failed to save a snapshot: resource=" + resource, io);
        } else if (unsaved != null) {
            LangUtil.rethrowUnchecked(unsaved);
        }
        return snapshotNewest;
    }

    private void trim(final LogWriter holder, final long before) {
        if (before > offsetTrimmed && state.acceptsSnapshot(before)) {
            holder.trim(before);
            offsetTrimmed = before;
        }
    }

    /** Returns what the state has thrown, or null if the snapshot is complete. */
    private Throwable writeChunks(final LogWriter holder) {
        if (!state.acceptsSnapshot(position.offset())) {
            // Standbys would ignore a snapshot here, because another history had a faulty one at this offset.
            skipOffset(holder);
        }
        final long offset = position.offset();
        final SnapshotOutput output = new SnapshotOutput(holder, offset);
        Throwable unsaved = null;
        isInState = true;
        try {
            state.save(new DataOutputStream(output));
        } catch (final Throwable thrown) {
            unsaved = thrown;
        } finally {
            isInState = false;
        }
        final LogWriter.Written last = output.finish(unsaved == null);
        if (last != null) {
            position = after(last, last.offset() + 1 - offset);
        }
        if (unsaved == null) {
            onSnapshot(offset, position.offset());
        }
        return unsaved;
    }

    /** After a refusal the tenure goes on, once the position has passed the chunks that were accepted. */
    private void recoverFrom(final Throwable thrown, final LogWriter holder, final boolean hasChunks) {
        boolean isRecovered = false;
        try {
            if (isHarmless(thrown)) {
                if (hasChunks) {
                    catchUp();
                }
                if (((RefusedException) thrown).verdict() == Verdict.STORAGE_FULL) {
                    freeSpace(holder);
                }
                isRecovered = true;
            }
        } catch (final RuntimeException another) {
            if (another != thrown) {
                thrown.addSuppressed(another);
            }
        } finally {
            if (!isRecovered) {
                stepDown(holder);
            }
        }
    }

    /** Gives up the margin before the newest snapshot. That may be a predecessor's, or one taken on the full disk. */
    private void freeSpace(final LogWriter holder) {
        isDiskShort = true;
        try {
            trim(holder, snapshotNewest);
        } catch (final RefusedException refused) {
            if (!isHarmless(refused)) {
                throw refused;
            }
        }
    }

    /** Returns the offset after the last applied record, or a negative number while the state is incomplete. */
    public long nextOffset() {
        return position.offset();
    }

    /** Returns the offset of the snapshot that the state was last loaded from, if any. */
    public OptionalLong loadedSnapshot() {
        return snapshotLoaded == SnapshotTracker.NONE ? OptionalLong.empty() : OptionalLong.of(snapshotLoaded);
    }

    /** Returns whether the latest call has given up, because snapshots came faster than they loaded. */
    public boolean wasOutpaced() {
        return loader.wasCallOutpaced();
    }

    /** Throws unless the state is whole, and may be read. */
    public void checkReadable() {
        checkUsable();
        follow();
        if (position.offset() < 0) {
            throw loader.incomplete();
        }
    }

    public boolean isHeldBy(final LogWriter holder) {
        return writer == holder && holder != null;
    }

    private void checkHeld(final LogWriter holder) {
        checkUsable();
        if (!isHeldBy(holder)) {
            throw new IllegalStateException("The log is not held: resource=" + resource + ". Take it over first.");
        }
    }

    private void checkUsable() {
        if (isInState) {
            throw new IllegalStateException("A state's methods must not use its log: resource=" + resource);
        }
        checkNotStopped();
    }

    private void checkNotStopped() {
        if (failure != null) {
            throw failure;
        }
        if (isCancelled) {
            throw new IllegalStateException("The log is closed: resource=" + resource);
        }
    }

    /** Stops for good, and returns the first failure. */
    public RuntimeException stop(final RuntimeException cause) {
        failure = failure == null ? cause : failure;
        writer = null;
        stopFollowing();
        return failure;
    }

    /** Returns why the replica has stopped, or null. */
    public RuntimeException failure() {
        return failure;
    }

    /** Makes a long call on another thread end soon, ahead of {@link #close}. */
    public void cancel() {
        isCancelled = true;
    }

    public boolean isCancelled() {
        return isCancelled;
    }

    public void close() {
        cancel();
        writer = null;
        stopFollowing();
    }
}

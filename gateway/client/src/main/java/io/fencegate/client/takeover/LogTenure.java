package io.fencegate.client.takeover;

import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.ReadMark;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.Request;
import io.fencegate.client.session.writer.ResourceTail;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.codecs.FetchModes;
import io.fencegate.core.grant.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;

/**
 * One tenure of a {@link LogReplica} as the holder: its take-over, appends, snapshots and trims. It is a state machine
 * whose next step runs once the writes of the previous one are acknowledged. {@link #poll} advances it without waiting,
 * and the blocking methods run the same steps to their end.
 *
 * <pre>
 *   take-over:  mark as kept, CATCH_UP, PROBE --+--&gt; FINISH
 *                                               v
 *   snapshot:   SNAPSHOT ---------------------&gt; SAVE, SAVED, TRIM --&gt; FINISH
 * </pre>
 *
 * <p>A refusal for a full disk or as too large is thrown, and the tenure goes on. Any other failure ends it, and
 * following then shows the outcome of its writes. Appends do not allocate. Not thread-safe.
 */
public final class LogTenure {
    /** How long a take-over may catch up while it has the lock. It doubles with each attempt that was too slow. */
    public static final long CATCH_UP_LIMIT_NS = TimeUnit.SECONDS.toNanos(2);

    /** As the limit of a trim: everything before the new snapshot. */
    private static final long ALL = Long.MAX_VALUE;

    /** What comes next. Only {@link #NONE} accepts offers. */
    private enum Step {
        NONE,
        CATCH_UP,
        /** The log does not end where the writer's open found its end. */
        DIVERGED,
        PROBE,
        /** The log has its first chunk. */
        MARKED,
        SNAPSHOT,
        SAVE,
        SAVED,
        TRIM,
        FINISH
    }

    private final LogReplica replica;
    private final ReadMark position;
    private final KnownSnapshots snapshots;
    private final LogWriter writer;
    private final Runnable onCaughtUp;
    private Step step = Step.CATCH_UP;

    /** The request to offer before the next step. The mark comes first, so that retention cannot remove what is read. */
    private Request due = new Trim(0);

    /** The chunks to offer before the next step, or null. */
    private SnapshotOutput output;

    /** The batch of an offer that met back pressure, or null. */
    private Batch spare;

    private RecordFeed probe;
    private int pendingCount;
    private int workCount;
    private long snapshotOffset;
    private long trimLimit;
    private long offsetTrimming;

    /** The highest offset before which this tenure has trimmed. */
    private long offsetTrimmed;

    /** Whether the gateway has refused a write for lack of space, and has accepted no append since. */
    private boolean isDiskShort;

    private boolean isStoring;
    private boolean hasTakenOver;
    private boolean isEnded;

    /** The refusal to throw after {@link Step#FINISH}, or null. */
    private RefusedException refusal;

    /** The same for what the state's {@code save} has thrown. */
    private Throwable unsaved;

    private Throwable endCause;

    LogTenure(final LogReplica replica, final LogWriter writer, final Runnable onCaughtUp) {
        this.replica = replica;
        this.writer = writer;
        this.onCaughtUp = onCaughtUp;
        position = replica.position();
        snapshots = replica.snapshots();
        writer.reportTo(new Acknowledgements());
    }

    /** Advances without waiting, and returns the work count. */
    public int poll() {
        final int before = workCount + replica.workCount();
        advance(false);
        return workCount + replica.workCount() - before;
    }

    /** Blocks until the take-over, the snapshot and the appends that are in progress are complete, or throws. */
    public void await() {
        advance(true);
        // A polling client runs the application's listeners during the wait, and one of them may step down.
        if (isEnded && (pendingCount > 0 || step != Step.NONE)) {
            throw new NotReachableException(
                    "The log stepped down during the call, whose writes may or may not be stored: resource="
                            + replica.resource() + ". Take the log over again, and check its state for them.",
                    null);
        }
    }

    private void advance(final boolean waits) {
        replica.checkUsable();
        while (true) {
            try {
                if (!runSteps(waits)) {
                    return;
                }
                break;
            } catch (final RuntimeException | Error thrown) {
                recoverFrom(thrown);
            }
        }
        throwDeferred();
        hasTakenOver = true;
    }

    /** Returns whether nothing is left to do. */
    private boolean runSteps(final boolean waits) {
        while (!isEnded) {
            if (!flush(waits)) {
                return false;
            }
            if (step == Step.NONE || isEnded) {
                break;
            }
            if (!runStep(waits)) {
                return false;
            }
            workCount++;
        }
        return true;
    }

    /** Offers what is due, and returns whether all writes are acknowledged. */
    private boolean flush(final boolean waits) {
        if (due != null && writer.offer(due, waits)) {
            due = null;
        }
        if (output != null && output.send(waits)) {
            output = null;
        }
        return writer.settle(waits) && due == null && output == null;
    }

    /** Returns false if the step waits for records. */
    private boolean runStep(final boolean waits) {
        switch (step) {
            case CATCH_UP -> {
                return catchUp(waits);
            }
            case PROBE -> {
                return probe(waits);
            }
            case DIVERGED ->
                throw replica.stop(new HistoryChangedException(
                        replica.resource(), writer.tail().offsetNext()));
            case SNAPSHOT -> planSnapshot();
            case SAVE -> save(waits);
            case SAVED -> {
                snapshots.onSnapshot(snapshotOffset, position.offset());
                step = Step.TRIM;
            }
            case TRIM -> trim();
            default -> {
                offsetTrimmed = Math.max(offsetTrimmed, offsetTrimming);
                isStoring = false;
                step = Step.NONE;
            }
        }
        return true;
    }

    private boolean catchUp(final boolean waits) {
        if (!replica.advanceCatchUp(waits)) {
            return false;
        }
        onCaughtUp.run();
        final ResourceTail tail = writer.tail();
        final LogPosition reached = position.toPosition();
        if (reached.offset() != tail.offsetNext()
                || reached.generationLast() != tail.lastGeneration()
                || reached.positionLast() != tail.lastPosition()) {
            // If a successor has written meanwhile, this reports the lost lock.
            due = new Trim(0);
            step = Step.DIVERGED;
            return true;
        }
        position.set(new LogPosition(
                tail.offsetNext(),
                reached.incarnation(),
                tail.lastGeneration(),
                tail.lastPosition(),
                tail.gateway(),
                reached.fingerprint()));
        if (replica.offsetFirst() > 0) {
            probe = replica.feeds().read(LogPosition.at(FetchModes.OFFSET_FIRST), FetchCursor.Snapshots.LOAD);
            step = Step.PROBE;
        } else {
            completeLog();
        }
        return true;
    }

    /** Before the mark, retention may have removed records that only this standby has applied. */
    private boolean probe(final boolean waits) {
        try {
            if (replica.feeds().take(probe, waits) == null && !probe.isComplete()) {
                return false;
            }
            completeLog();
        } catch (final HistoryTrimmedException noSnapshot) {
            store(true, ALL);
        }
        closeProbe();
        return true;
    }

    private void closeProbe() {
        final RecordFeed closed = probe;
        probe = null;
        CloseHelper.close(closed);
    }

    /** Supersedes a faulty snapshot. Or it writes an empty chunk, so that a trim by hand is refused from the start. */
    private void completeLog() {
        if (snapshots.isRepairDue()) {
            store(true, 0);
        } else if (snapshots.hasChunk()) {
            step = Step.FINISH;
        } else {
            output = SnapshotOutput.filler(writer, replica.snapshotBuffer(), position.offset());
            step = Step.MARKED;
        }
    }

    /** Returns an empty batch for {@link #offer}. */
    public Batch newBatch() {
        if (spare == null) {
            spare = writer.newBatch();
        }
        return spare.clear();
    }

    /** Returns false during the take-over, a snapshot or the clean-up after a refusal. */
    public boolean acceptsOffers() {
        replica.checkUsable();
        return step == Step.NONE && due == null;
    }

    /**
     * Starts to append a batch from {@link #newBatch}, while the tenure {@link #acceptsOffers}. An exception means that
     * nothing has changed.
     *
     * @return the offset of the first record, or -1 if there is no room
     */
    public long offer(final Batch batch) {
        final long offset = offsetFor(batch);
        if (!writer.offer(batch.ifNext(offset), false)) {
            return -1;
        }
        onOffered(batch);
        return offset;
    }

    /** Appends an atomic batch, applies it, and returns the offset of its first record. */
    long append(final List<byte[]> records) {
        final Batch batch = newBatch().addArrays(records);
        final long offset = offsetFor(batch);
        due = batch.ifNext(offset);
        onOffered(batch);
        await();
        return offset;
    }

    private long offsetFor(final Batch batch) {
        if (batch.count() == 0) {
            throw new IllegalArgumentException("A batch needs at least one record: resource=" + replica.resource());
        }
        return position.offset() + pendingCount;
    }

    private void onOffered(final Batch batch) {
        spare = null;
        pendingCount += batch.count();
    }

    /**
     * Starts a snapshot after the pending appends, while the tenure {@link #acceptsOffers}. It trims before the previous
     * snapshot, which leaves readers a margin, or before the new one if {@code trimsAll} or the disk is short.
     */
    public void startSnapshot(final boolean trimsAll) {
        trimLimit = trimsAll ? ALL : 0;
        step = Step.SNAPSHOT;
    }

    private void planSnapshot() {
        final boolean isDue = snapshots.hasRecordsToSave(position.offset());
        store(isDue, trimLimit == ALL || isDiskShort ? ALL : isDue ? snapshots.newest() : 0);
    }

    /** Stores the state if that is due, and trims before the newest snapshot, or before a lower limit. */
    private void store(final boolean isDue, final long limit) {
        isStoring = true;
        trimLimit = limit;
        step = isDue ? Step.SAVE : Step.TRIM;
        if (isDue && !snapshots.accepts(position.offset())) {
            // Standbys would ignore a snapshot here, because another history had a faulty one at this offset.
            output = SnapshotOutput.filler(writer, replica.snapshotBuffer(), position.offset());
        }
    }

    private void save(final boolean waits) {
        snapshotOffset = position.offset();
        output = new SnapshotOutput(writer, replica.snapshotBuffer(), snapshotOffset, waits);
        unsaved = replica.save(output);
        // The state may have ended the tenure.
        replica.follow();
        output.end(unsaved == null);
        step = unsaved == null ? Step.SAVED : Step.FINISH;
    }

    private void trim() {
        final long before = Math.min(snapshots.newest(), trimLimit);
        if (before > offsetTrimmed && snapshots.accepts(before)) {
            due = new Trim(before);
            offsetTrimming = before;
        }
        step = Step.FINISH;
    }

    /** Returns only if the tenure goes on. */
    private void recoverFrom(final Throwable thrown) {
        due = null;
        output = null;
        unsaved = null;
        pendingCount = 0;
        offsetTrimming = 0;
        if (isEnded || !(thrown instanceof RefusedException refused) || !isHarmless(refused)) {
            throw fail(thrown);
        }

        // On a full disk, the holder is needed to free space. Its snapshot or the next take-over marks the log.
        final boolean isIgnored = step == Step.MARKED || refusal != null;
        if (!isIgnored && !hasTakenOver && !isStoring) {
            throw fail(thrown);
        }
        step = Step.FINISH;
        if (isIgnored) {
            return;
        }
        refusal = refused;
        if (refused.verdict() == Verdict.STORAGE_FULL) {
            refusal = isStoring ? RefusedException.ofSnapshotOnFullDisk(refused) : refused;
            // Gives up the margin before the newest snapshot, which may be a predecessor's or be taken on the full
            // disk.
            isDiskShort = true;
            trimLimit = ALL;
            step = Step.TRIM;
        }
    }

    /** Whether a write has failed without any effect, and the next one may succeed. */
    private static boolean isHarmless(final RefusedException refused) {
        return refused.verdict() == Verdict.TOO_LARGE || refused.verdict() == Verdict.STORAGE_FULL;
    }

    /** Ends the tenure, and throws. The writer's own advice on a timeout does not apply after that. */
    private RuntimeException fail(final Throwable thrown) {
        endCause = thrown;
        replica.stepDown(writer);
        if (refusal != null && thrown instanceof RuntimeException && thrown != refusal) {
            refusal.addSuppressed(thrown);
            endCause = refusal;
        } else if (thrown instanceof WriteUnansweredException unanswered) {
            endCause = WriteUnansweredException.ofLog(unanswered);
        }
        refusal = null;
        LangUtil.rethrowUnchecked(endCause);
        return new IllegalStateException(endCause);
    }

    private void throwDeferred() {
        Throwable thrown = refusal == null ? unsaved : refusal;
        if (thrown == null) {
            return;
        }
        refusal = null;
        unsaved = null;
        if (thrown instanceof IOException io) {
            thrown =
                    new UncheckedIOException("The state failed to save a snapshot: resource=" + replica.resource(), io);
        }
        if (!hasTakenOver) {
            throw fail(thrown);
        }
        LangUtil.rethrowUnchecked(thrown);
    }

    /** Only the replica calls this. */
    void end() {
        isEnded = true;
        closeProbe();
    }

    LogWriter writer() {
        return writer;
    }

    /** Returns whether the take-over is complete, and the tenure has not ended. */
    public boolean isLeading() {
        return hasTakenOver && !isEnded;
    }

    public boolean isEnded() {
        return isEnded;
    }

    /** Returns the failure that has ended the tenure, or null. */
    public Throwable endCause() {
        return endCause;
    }

    /** Returns the number of records that were offered, and are neither applied nor known to have failed. */
    public int pending() {
        return pendingCount;
    }

    /** Once the tenure has ended, the replica gets its remaining writes by following. */
    private final class Acknowledgements implements LogWriter.Listener {
        @Override
        public void onRecords(final Batch batch, final long offset, final long generation, final long at) {
            if (!isEnded) {
                isDiskShort = false;
                pendingCount -= batch.count();
                workCount++;
                replica.applyOwn(batch, writer.token());
                position.skipOwn(offset, generation, at);
                // The state may have ended the tenure.
                replica.follow();
            }
        }

        @Override
        public void onChunk(final long offset, final long generation, final long at) {
            if (!isEnded) {
                workCount++;
                snapshots.onChunk(offset);
                position.skipOwn(offset, generation, at);
            }
        }
    }
}

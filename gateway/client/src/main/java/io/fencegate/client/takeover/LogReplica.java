package io.fencegate.client.takeover;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.StateFailedException;
import io.fencegate.client.log.BufferState;
import io.fencegate.client.log.LogRecordView;
import io.fencegate.client.log.LogState;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.ReadMark;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.packed.AppendRecords;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.util.List;
import java.util.OptionalLong;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a {@link LogState} equal to the result of a resource's records before one position. As a standby it follows
 * the resource. As the holder it has a {@link LogTenure}, and applies its own records once they are acknowledged.
 *
 * <p>Both APIs run it. Its work advances in steps, which either wait for the gateway or return at once. Applying records
 * does not allocate. Not thread-safe, except for {@link #cancel}.
 */
public final class LogReplica {
    /** The position after an error in the middle of a batch, so that no such state passes for whole. */
    private static final LogPosition INCOMPLETE = LogPosition.at(FetchModes.OFFSET_FIRST);

    private static final DirectBuffer NO_BYTES = new UnsafeBuffer(ArrayUtil.EMPTY_BYTE_ARRAY);

    /** Has a negative offset while the state is incomplete, so that a snapshot must replace it. */
    private final ReadMark position = new ReadMark();

    private final LogRecordView view = new LogRecordView();
    private final AppendRecords ownRecords = new AppendRecords();
    private final SnapshotBuffer snapshotBuffer = new SnapshotBuffer();
    private final String resource;
    private final BufferState state;
    private final Feeds feeds;
    private final SnapshotLoader loader;
    private final KnownSnapshots snapshots;
    private long snapshotLoaded = SnapshotTracker.NONE;

    /**
     * Where the resource ended when the first records came; a snapshot before that is loaded. Negative until then, and 0
     * once the replica has loaded one or caught up.
     */
    private long offsetAtStart = -1;

    /** The resource's first offset at the end of the last catch-up. */
    private long offsetFirst;

    /** Where the load in progress began its search. */
    private LogPosition loadStart;

    /** Whether records before that are missing. Otherwise the state may do without a snapshot. */
    private boolean isLoadRequired;

    private RecordFeed following;
    private RecordFeed remaining;
    private LogTenure tenure;
    private RuntimeException failure;
    private boolean isCatchingUp;
    private boolean isInState;
    private volatile boolean isCancelled;

    public LogReplica(final String resource, final LogState state, final LogSource source) {
        this.resource = resource;
        this.state = BufferState.of(state);
        feeds = new Feeds(resource, source, this::checkNotStopped);
        loader = new SnapshotLoader(resource, state, feeds, snapshotBuffer, this::load);
        snapshots = new KnownSnapshots(state);
    }

    /** Follows from the current position, unless that is about to change, or the replica has stopped. */
    public void follow() {
        final boolean isBusy = tenure != null || isCatchingUp || isInState || loader.isActive();
        if (following == null && !isBusy && failure == null && !isCancelled) {
            following = feeds.follow(position.toPosition());
        }
    }

    private void stopFollowing() {
        final RecordFeed stopped = following;
        following = null;
        CloseHelper.close(stopped);
    }

    /**
     * Applies what a standby has received, and returns the work count. After an error such as a full heap, the next call
     * follows again from what was applied.
     *
     * @param waitsForLoad whether it blocks to find and load a snapshot, which then needs no memory
     */
    public int poll(final boolean waitsForLoad) {
        checkUsable();
        if (tenure != null || isCatchingUp) {
            return 0;
        }
        follow();
        final int before = workCount();
        try {
            if (!loader.isActive()) {
                loader.beginCall();
                // Another thread may have cancelled the replica.
                if (following != null) {
                    applyNext(following, false);
                }
            }
            if (loader.isActive() && advanceLoad(waitsForLoad)) {
                follow();
                return 1;
            }
            return workCount() - before;
        } catch (final NotReachableException duringLoad) {
            stopFollowing();
            follow();
            return 1;
        } catch (final FencegateException fatal) {
            throw stop(fatal);
        } catch (final RuntimeException | Error thrown) {
            // The feed may have passed records that were not applied.
            stopFollowing();
            throw thrown;
        }
    }

    /** Applies every record that was acknowledged before the call, after the pending writes of a tenure. */
    public void catchUp() {
        checkUsable();
        if (tenure != null) {
            tenure.await();
        }
        endCatchUp();
        advanceCatchUp(true);
    }

    /** Starts or continues a {@link #catchUp} of a standby without waiting, and returns whether it is complete. */
    public boolean pollCatchUp() {
        return advanceCatchUp(false);
    }

    boolean advanceCatchUp(final boolean waits) {
        checkUsable();
        if (!isCatchingUp) {
            isCatchingUp = true;
            loader.beginCall();
        }
        boolean isWaiting = false;
        try {
            do {
                if (readRemaining(waits)) {
                    return true;
                }
            } while (waits);
            isWaiting = true;
            return false;
        } catch (final NotReachableException | LoginRefusedException notConnected) {
            throw notConnected;
        } catch (final FencegateException fatal) {
            throw stop(fatal);
        } finally {
            if (!isWaiting) {
                endCatchUp();
                follow();
            }
        }
    }

    /** Returns whether the state is complete. */
    private boolean readRemaining(final boolean waits) {
        if (loader.isActive()) {
            closeRemaining();
            advanceLoad(waits);
            return false;
        }
        if (remaining == null) {
            remaining = feeds.read(position.toPosition(), FetchCursor.Snapshots.LOAD);
        }
        final RecordFeed feed = remaining;
        if (applyNext(feed, waits) || !feed.isComplete()) {
            return false;
        }
        offsetAtStart = 0;
        offsetFirst = feed.offsetFirst();
        return true;
    }

    /** Abandons the catch-up that is in progress, if any. */
    public void endCatchUp() {
        isCatchingUp = false;
        closeRemaining();
    }

    private void closeRemaining() {
        final RecordFeed closed = remaining;
        remaining = null;
        CloseHelper.close(closed);
    }

    /** Applies a feed's next records, or starts a load. Returns false if there are none. */
    private boolean applyNext(final RecordFeed feed, final boolean waits) {
        final RecordQueue records;
        try {
            records = feeds.take(feed, waits);
        } catch (final HistoryTrimmedException noSnapshotAtFirst) {
            startLoad(noSnapshotAtFirst.firstOffset(), position.toPosition(), true);
            return true;
        }
        if (records == null) {
            return false;
        }
        if (offsetAtStart < 0) {
            offsetAtStart = feed.offsetNext();
        }
        if (feed != following) {
            stopFollowing();
        }
        while (!loader.isActive() && records.next()) {
            onRecord(records);
        }
        return true;
    }

    private void onRecord(final RecordQueue record) {
        if (record.has(RecordQueue.LOAD)) {
            startLoad(record.offset(), record.positionAfter(), true);
            return;
        }
        final boolean isChunk = record.has(RecordFlags.CHUNK);
        final boolean isLast = record.isLastOfBatch();
        if (isChunk) {
            snapshots.onChunkRead(record);
        } else {
            apply(view.wrap(
                    record.offset(),
                    record.token(),
                    isLast,
                    record.buffer(),
                    record.payloadOffset(),
                    record.payloadLength()));
        }
        if (isLast) {
            position.set(record.markAfter());
        }
        if (isChunk && isLast && record.offset() > 0 && record.offset() < offsetAtStart) {
            startLoad(record.offset(), position.toPosition(), false);
        }
    }

    /** Applies an acknowledged batch, which starts at the position. */
    void applyOwn(final Batch batch, final long token) {
        final long end = position.offset() + batch.count();
        ownRecords.wrap(batch.packed(), 0, batch.packedLength());
        for (long offset = position.offset(); ownRecords.next(); offset++) {
            final int index = ownRecords.payloadOffset();
            apply(view.wrap(offset, token, offset + 1 == end, batch.packed(), index, ownRecords.payloadLength()));
        }
        // An idle log must not keep its last batch in memory.
        ownRecords.wrap(NO_BYTES, 0, 0);
    }

    private void apply(final LogRecordView record) {
        final long offset = record.offset();
        isInState = true;
        try {
            state.applyView(record);
        } catch (final Throwable thrown) {
            position.set(INCOMPLETE);
            throw stop(new StateFailedException(resource, offset, thrown));
        } finally {
            isInState = false;
            record.wrap(0, 0, true, NO_BYTES, 0, 0);
        }
    }

    private void startLoad(final long from, final LogPosition known, final boolean isRequired) {
        stopFollowing();
        loadStart = SnapshotLoader.at(from, known);
        isLoadRequired = isRequired;
        loader.start(loadStart);
    }

    /** Returns whether the load has ended. Between calls that do not wait, the state is whole. */
    private boolean advanceLoad(final boolean waits) {
        if (waits && isLoadRequired) {
            position.set(SnapshotLoader.at(FetchModes.OFFSET_FIRST, loadStart));
        }
        if (!loader.poll(waits)) {
            return false;
        }
        offsetAtStart = 0;
        final SnapshotLoader.Loaded loaded = loader.loaded();
        if (loaded != null) {
            position.set(loaded.end());
            snapshotLoaded = loaded.offset();
            snapshots.onSnapshot(loaded.offset(), position.offset());
        } else if (isLoadRequired || position.offset() < 0) {
            throw new HistoryTrimmedException(resource, loadStart.offset(), true);
        }
        return true;
    }

    private void load(final LogPosition start, final SnapshotInput input) {
        position.set(SnapshotLoader.at(FetchModes.OFFSET_FIRST, start));
        isInState = true;
        try {
            state.load(new DataInputStream(input));
        } catch (final Throwable thrown) {
            if (!input.isBroken()) {
                throw stop(StateFailedException.ofSnapshot(resource, start.offset(), thrown));
            }
        } finally {
            isInState = false;
        }
    }

    /** Returns what the state has thrown, or null if it has written itself whole. */
    Throwable save(final SnapshotOutput output) {
        isInState = true;
        try {
            state.save(new DataOutputStream(output));
            return null;
        } catch (final Throwable thrown) {
            return thrown;
        } finally {
            isInState = false;
        }
    }

    /**
     * Starts to become the holder with a writer that has raised the fence and has written nothing. {@code onCaughtUp}
     * runs once the state is complete, and may throw.
     */
    public LogTenure startTakeOver(final LogWriter next, final Runnable onCaughtUp) {
        checkUsable();
        endTenure();
        stopFollowing();
        tenure = new LogTenure(this, next, onCaughtUp);
        return tenure;
    }

    /** Runs a {@link #startTakeOver} to its end. After an exception it is not the holder. */
    public void takeOver(final LogWriter next, final Runnable onCaughtUp) {
        startTakeOver(next, onCaughtUp).await();
    }

    /** Ends a writer's tenure, if it is the current one, and follows again. */
    public void stepDown(final LogWriter ended) {
        if (isHeldBy(ended)) {
            endTenure();
        }
        follow();
    }

    private void endTenure() {
        final LogTenure ended = tenure;
        tenure = null;
        endCatchUp();
        if (ended != null) {
            ended.end();
        }
    }

    /** Appends an atomic batch, applies it, and returns the offset of its first record. */
    public long append(final LogWriter holder, final List<byte[]> records) {
        return settledTenure(holder).append(records);
    }

    /** Runs a {@link LogTenure#startSnapshot} that leaves a margin, and returns the newest snapshot's offset. */
    public long snapshot(final LogWriter holder) {
        return store(holder, false);
    }

    /** Stores the state, trims the records before it, and returns the resource's new first offset. */
    public long snapshotAndTrim(final LogWriter holder) {
        return store(holder, true);
    }

    private long store(final LogWriter holder, final boolean trimsAll) {
        final LogTenure held = settledTenure(holder);
        held.startSnapshot(trimsAll);
        held.await();
        return snapshots.newest();
    }

    private LogTenure settledTenure(final LogWriter holder) {
        checkUsable();
        if (isHeldBy(holder)) {
            tenure.await();
        }
        if (!isHeldBy(holder)) {
            throw new IllegalStateException("The log is not held: resource=" + resource + ". Take it over first.");
        }
        return tenure;
    }

    String resource() {
        return resource;
    }

    ReadMark position() {
        return position;
    }

    KnownSnapshots snapshots() {
        return snapshots;
    }

    SnapshotBuffer snapshotBuffer() {
        return snapshotBuffer;
    }

    Feeds feeds() {
        return feeds;
    }

    long offsetFirst() {
        return offsetFirst;
    }

    /** Returns a number that rises whenever records arrive. It may wrap. */
    public int workCount() {
        return feeds.takenCount();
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
        return tenure != null && tenure.writer() == holder;
    }

    /** Throws if the replica has stopped, or if its state makes the call. */
    public void checkUsable() {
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
        stopReading();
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
        stopReading();
    }

    private void stopReading() {
        endTenure();
        stopFollowing();
        loader.stop();
    }
}

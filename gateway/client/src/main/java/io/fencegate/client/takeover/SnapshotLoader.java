package io.fencegate.client.takeover;

import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.link.ClientLogger;
import io.fencegate.client.log.LogState;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.codecs.text.NameText;
import org.agrona.CloseHelper;

/**
 * Finds the newest complete snapshot of a resource, and streams it. A standby loads the newest one, although an older
 * one would do, so that a faulty snapshot shows while the history before it still exists. Not thread-safe.
 */
final class SnapshotLoader {
    /** A call gives up after starting this many loads, because a holder may take snapshots faster than they load. */
    private static final int LOADS_MAX = 8;

    /** Reads a snapshot into the state. */
    @FunctionalInterface
    interface Target {
        void load(LogPosition start, SnapshotInput input);
    }

    /**
     * A snapshot that was loaded whole.
     *
     * @param offset of its first chunk
     * @param end the position after its last chunk
     */
    record Loaded(long offset, LogPosition end) {}

    private final String resource;
    private final LogState state;
    private final Feeds feeds;
    private final SnapshotBuffer memory;
    private final Target target;
    private int loadsInCall;

    /** Whether a call has given up after {@link #LOADS_MAX} loads, and none has succeeded since. */
    private boolean isOutpaced;

    /** Where the search starts, and in which incarnation and gateway. Null unless a load is in progress. */
    private LogPosition from;

    // These belong to one attempt, which first searches and then has an input.
    private RecordFeed feed;
    private SnapshotTracker snapshots;
    private long newest;
    private SnapshotInput input;

    private Loaded loaded;

    SnapshotLoader(
            final String resource,
            final LogState state,
            final Feeds feeds,
            final SnapshotBuffer memory,
            final Target target) {
        this.resource = resource;
        this.state = state;
        this.feeds = feeds;
        this.memory = memory;
        this.target = target;
    }

    /** Starts to count the loads of another call. */
    void beginCall() {
        loadsInCall = 0;
    }

    /** Starts to load the newest snapshot that the state accepts, from a position on. */
    void start(final LogPosition start) {
        from = start;
        loaded = null;
    }

    boolean isActive() {
        return from != null;
    }

    /** Advances the load, and returns whether it has ended, as it has after an exception. A trim makes it start again. */
    boolean poll(final boolean waits) {
        boolean isWaiting = false;
        try {
            do {
                if (tryLoad(waits)) {
                    return true;
                }
            } while (waits);
            isWaiting = true;
            return false;
        } finally {
            if (!isWaiting) {
                stop();
            }
        }
    }

    private boolean tryLoad(final boolean waits) {
        final LogPosition start = from;
        try {
            return input == null ? search(waits) : load(waits);
        } catch (final HistoryTrimmedException overtaken) {
            endAttempt();
            from = at(overtaken.firstOffset(), start);
            return false;
        }
    }

    /** Reads to the resource's end, without the payloads of chunks. Returns true if there is no snapshot. */
    private boolean search(final boolean waits) {
        if (feed == null) {
            countLoad();
            snapshots = new SnapshotTracker();
            newest = SnapshotTracker.NONE;
            feed = feeds.read(from, FetchCursor.Snapshots.LOAD);
        }
        final RecordQueue records = feeds.take(feed, waits);
        if (records != null) {
            findNewest(records);
        } else if (feed.isComplete()) {
            if (newest == SnapshotTracker.NONE) {
                return true;
            }
            endAttempt();
            feed = feeds.read(at(newest, from), FetchCursor.Snapshots.DELIVER);
            input = new SnapshotInput(feed, feeds, memory);
        }
        return false;
    }

    private void findNewest(final RecordQueue records) {
        while (records.next()) {
            if (records.has(RecordQueue.LOAD)) {
                throw new HistoryTrimmedException(resource, records.offset(), true);
            }
            final long completed = snapshots.onRecord(records);
            if (completed != SnapshotTracker.NONE && state.acceptsSnapshot(completed)) {
                newest = completed;
            }
        }
    }

    /** Power loss may have taken some of the snapshot since it was found. The search then starts again. */
    private boolean load(final boolean waits) {
        if (!input.collect(waits)) {
            return false;
        }
        final SnapshotInput reading = input;
        if (!reading.isBroken()) {
            target.load(at(newest, from), reading);
        }
        final LogPosition end = reading.finish();
        endAttempt();
        if (end != null) {
            isOutpaced = false;
            loaded = new Loaded(newest, end);
        }
        return end != null;
    }

    private void endAttempt() {
        final RecordFeed ended = feed;
        feed = null;
        input = null;
        CloseHelper.close(ended);
    }

    /** Ends the load that is in progress, if any. */
    void stop() {
        from = null;
        endAttempt();
    }

    /** Returns the result of the last load, or null if there was no snapshot. The target may then have read a part of one. */
    Loaded loaded() {
        return loaded;
    }

    static LogPosition at(final long offset, final LogPosition known) {
        return new LogPosition(offset, known.incarnation(), 0, 0, known.gateway());
    }

    private void countLoad() {
        if (++loadsInCall <= LOADS_MAX) {
            return;
        }
        final NotReachableException outpaced = outpaced();
        if (!isOutpaced) {
            isOutpaced = true;
            ClientLogger.warn(outpaced.getMessage());
        }
        throw outpaced;
    }

    /** Returns whether the latest call has given up, because snapshots came faster than they loaded. */
    boolean wasCallOutpaced() {
        return loadsInCall > LOADS_MAX;
    }

    /** Returns why a load is incomplete. */
    NotReachableException incomplete() {
        return isOutpaced
                ? outpaced()
                : NotReachableException.ofGateway("unreachable=gateway during=snapshot resource=" + resource, null);
    }

    private NotReachableException outpaced() {
        return new NotReachableException(
                "The holder takes snapshots faster than this standby loads them: resource="
                        + NameText.printable(resource)
                        + ". The standby keeps trying, and can still take over. Take snapshots less often.",
                null);
    }
}

package io.fencegate.client.takeover;

import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.link.ClientLogger;
import io.fencegate.client.log.LogState;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.text.NameText;
import java.util.function.Function;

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
        void load(long offset, SnapshotInput input);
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
    private final LogSource source;
    private final Function<RecordFeed, RecordQueue> take;
    private int loadsInCall;

    /** Whether a call has given up after {@link #LOADS_MAX} loads, and none has succeeded since. */
    private boolean isOutpaced;

    /** {@code take} waits for a feed's records, unless the replica has stopped. */
    SnapshotLoader(
            final String resource,
            final LogState state,
            final LogSource source,
            final Function<RecordFeed, RecordQueue> take) {
        this.resource = resource;
        this.state = state;
        this.source = source;
        this.take = take;
    }

    /** Starts to count the loads of another call. */
    void beginCall() {
        loadsInCall = 0;
    }

    /**
     * Loads the newest snapshot that the state accepts, from an offset on. It starts again if a trim overtakes it.
     *
     * @param known names the incarnation and the gateway
     * @return null if there is none; the target may then have read a part of one
     */
    Loaded loadNewest(final long from, final LogPosition known, final Target target) {
        long start = from;
        while (true) {
            countLoad();
            try {
                final long offset = findNewest(at(start, known));
                if (offset == SnapshotTracker.NONE) {
                    return null;
                }
                final LogPosition end = load(at(offset, known), target);
                if (end != null) {
                    isOutpaced = false;
                    return new Loaded(offset, end);
                }
            } catch (final HistoryTrimmedException overtaken) {
                start = overtaken.firstOffset();
            }
        }
    }

    static LogPosition at(final long offset, final LogPosition known) {
        return new LogPosition(offset, known.incarnation(), 0, 0, known.gateway());
    }

    /** Reads to the resource's end, without the payloads of chunks. */
    private long findNewest(final LogPosition from) {
        final SnapshotTracker snapshots = new SnapshotTracker();
        long newest = SnapshotTracker.NONE;
        try (RecordFeed feed = start(from, FetchCursor.Snapshots.LOAD)) {
            for (RecordQueue records = take.apply(feed); records != null; records = take.apply(feed)) {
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
        }
        return newest;
    }

    /** Returns the position after the snapshot, or null if power loss has taken some of it since it was found. */
    private LogPosition load(final LogPosition from, final Target target) {
        try (RecordFeed feed = start(from, FetchCursor.Snapshots.DELIVER)) {
            final RecordQueue first = take.apply(feed);
            if (first == null || !first.next() || !first.has(RecordFlags.CHUNK_FIRST)) {
                return null;
            }
            final SnapshotInput input = new SnapshotInput(first, () -> take.apply(feed));
            target.load(from.offset(), input);
            return input.finish();
        }
    }

    private RecordFeed start(final LogPosition from, final FetchCursor.Snapshots snapshots) {
        return source.start(new CursorRequest(resource, from, false, snapshots), false);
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

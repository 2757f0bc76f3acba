package io.fencegate.client.takeover;

import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;

/** Starts a replica's feeds, and takes their records, either at once or after waiting for them. Not thread-safe. */
final class Feeds {
    private final String resource;
    private final LogSource source;
    private final Runnable beforeWait;
    private int takenCount;

    /** {@code beforeWait} throws if the replica has stopped. */
    Feeds(final String resource, final LogSource source, final Runnable beforeWait) {
        this.resource = resource;
        this.source = source;
        this.beforeWait = beforeWait;
    }

    RecordFeed follow(final LogPosition from) {
        return source.start(new CursorRequest(resource, from, true, FetchCursor.Snapshots.LOAD), true);
    }

    /** Starts a feed that ends with the last record that is acknowledged now. */
    RecordFeed read(final LogPosition from, final FetchCursor.Snapshots snapshots) {
        return source.start(new CursorRequest(resource, from, false, snapshots), false);
    }

    /** Returns null if the feed {@linkplain RecordFeed#isComplete is complete}, or if nothing has arrived. */
    RecordQueue take(final RecordFeed feed, final boolean waits) {
        if (waits) {
            beforeWait.run();
        }
        final RecordQueue records = waits ? feed.take() : feed.poll();
        takenCount += records == null ? 0 : 1;
        return records;
    }

    /** Returns how often records were taken. It may wrap. */
    int takenCount() {
        return takenCount;
    }
}

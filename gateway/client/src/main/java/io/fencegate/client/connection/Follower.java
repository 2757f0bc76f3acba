package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.Heap;
import io.fencegate.client.connection.engine.SharedFeed;
import io.fencegate.client.connection.engine.SharedReads;
import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.fetch.StartOffsets;
import io.fencegate.client.log.LogRecord;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.takeover.LogRecords;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A running {@link FencegateConnection#follow}. It waits through any outage of the gateway. It uses a thread only while
 * its handler runs, and a slow handler delays no other follower.
 *
 * <p>Thread-safe.
 */
public final class Follower implements AutoCloseable {
    private final CompletableFuture<Void> completion = new CompletableFuture<>();
    private final SharedReads reads;
    private final String name;
    private final Consumer<? super LogRecord> handler;
    private final SharedFeed feed;
    private final Runnable reportFailure = this::reportFailure;
    private Throwable failure;
    private volatile long nextOffset;
    private volatile boolean isClosed;

    Follower(final SharedReads reads, final String name, final long offset, final Consumer<? super LogRecord> handler) {
        this.reads = reads;
        this.name = name;
        this.handler = handler;
        feed = reads.start(new CursorRequest(name, StartOffsets.positionOf(offset), true, FetchCursor.Snapshots.SKIP));
        try {
            feed.awaitStart();
        } catch (final RuntimeException | Error failure) {
            feed.close();
            throw failure;
        }
        nextOffset = feed.offsetToDeliver();
        feed.measureLagWith(this::nextOffset);
        feed.consumeWith(this::deliver);
    }

    private void deliver() {
        try {
            final RecordQueue records = feed.poll();
            while (records != null && !isClosed && records.next()) {
                handler.accept(LogRecords.copyOf(records, records.timestampNs()));
                nextOffset = records.offset() + 1;
            }
        } catch (final Throwable thrown) {
            // Records have been dropped, so not even a full heap may let the feed go on.
            failure = thrown;
            Heap.retry(reportFailure);
        }
    }

    private void reportFailure() {
        feed.close();
        if (!isClosed) {
            reads.reportEnd("The follower of " + name, failure);
            completion.completeExceptionally(failure);
        }
    }

    /** {@return the offset after the last record for which the handler has returned; at first, the starting offset} */
    public long nextOffset() {
        return nextOffset;
    }

    /**
     * Returns a future for the end of the follow. It fails with the handler's exception, with one of those of {@link
     * FencegateConnection#read(String, long, Consumer)} other than a timeout, or with an {@link IllegalStateException}
     * if the connection is closed.
     *
     * @return a future that completes normally on {@link #close()}
     */
    public CompletableFuture<Void> completion() {
        return completion.copy();
    }

    /** Stops following. It does not wait for a call of the handler that is in progress, so the handler may call it. */
    @Override
    public void close() {
        isClosed = true;
        feed.close();
        completion.complete(null);
    }
}

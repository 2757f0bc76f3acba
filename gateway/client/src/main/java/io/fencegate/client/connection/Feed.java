package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.read.FeedTask;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The acknowledged records of all names with a prefix, in journal order, from {@link FencegateConnection#feed}. It
 * continues through restarts and leader changes without a gap or a repeat, or fails.
 *
 * <pre>{@code
 * try (Feed feed = gate.feed("orders/", FeedBookmark.parse(view.storedBookmark()))) {
 *     while (isRunning()) {
 *         FeedPage page = feed.poll(Duration.ofSeconds(1));
 *         view.store(page.records(), page.bookmark().toString());
 *     }
 * }
 * }</pre>
 *
 * <p>It reads up to about a mebibyte ahead in each partition. One thread at a time polls, and any may close it.
 */
public final class Feed implements AutoCloseable {
    private final FeedTask task;
    private final FeedBookmark start;

    Feed(final FeedTask task) {
        this.task = task;
        try {
            start = task.start();
        } catch (final RuntimeException | Error failure) {
            task.close();
            throw failure;
        }
    }

    /**
     * Returns the place at which the feed began. {@link FeedBookmark#FIRST} and {@link FeedBookmark#NEXT} mean another
     * place each time, so after one of those store this before the first page.
     *
     * @return the bookmark before the first page
     */
    public FeedBookmark start() {
        return start;
    }

    /**
     * Returns the next page. It returns as soon as there are records, or the feed has just caught up. An outage of the
     * gateway is no error: the pages are then empty. After an exception the feed is closed.
     *
     * @param wait how long to wait for records; an interrupt also ends the wait
     * @return the page, which may be empty
     * @throws io.fencegate.client.error.HistoryTrimmedException if retention has overtaken the feed
     * @throws io.fencegate.client.error.HistoryChangedException if the journal has lost a part that the feed has passed
     * @throws io.fencegate.client.error.RefusedException if the right to read is withdrawn, or the journal is damaged
     * @throws IllegalStateException if the feed or its connection is closed
     */
    public FeedPage poll(final Duration wait) {
        final long waitNs = Math.max(0, TimeUnit.NANOSECONDS.convert(wait));
        try {
            return task.take(waitNs).decode();
        } catch (final RuntimeException | Error failure) {
            // A page may have been taken, so not even a full heap may let the feed go on.
            task.close();
            throw failure;
        }
    }

    /** Stops fetching. A call of {@link #poll} that waits then throws. */
    @Override
    public void close() {
        task.close();
    }
}

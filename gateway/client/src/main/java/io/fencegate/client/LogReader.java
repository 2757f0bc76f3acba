package io.fencegate.client;

import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.fetch.FetchLink;
import io.fencegate.client.fetch.ReadStart;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.RecordQueue;
import java.util.function.Consumer;

/**
 * Reads or follows a resource from a bookmark or an offset. It delivers each record once and in order, and an atomic batch only when all of
 * it has arrived. It resumes after a restart or a leader change of the gateway. Snapshots are skipped.
 *
 * <p>Not thread-safe: use it on its client's thread. A handler must not call client methods that block or poll. Its
 * exception propagates to the caller, and the record counts as delivered.
 */
public final class LogReader implements AutoCloseable {
    private final LogCalls calls;
    private final ReadStart start;
    private final boolean isFollowing;
    private CursorRequest request;
    private FetchLink link;
    private RecordView view;
    private boolean isPolled;
    private boolean isClosed;

    LogReader(final LogCalls calls, final ReadStart start, final boolean isFollowing) {
        this.calls = calls;
        this.start = start;
        this.isFollowing = isFollowing;
        open(FetchCursor.Snapshots.SKIP);
    }

    private void open(final FetchCursor.Snapshots snapshots) {
        request = start.request(isFollowing, snapshots);
        view = new RecordView(request.cursor().records(), start);
        link = calls.start(request);
    }

    /**
     * Delivers the chunks of snapshots too, so that no offset is left out.
     *
     * @return this reader
     * @throws IllegalStateException if it has been polled or closed
     */
    public LogReader includeSnapshots() {
        return reopen(FetchCursor.Snapshots.DELIVER);
    }

    /**
     * Delivers the chunks of snapshots too, as far as no trim has removed them. Unlike {@link #includeSnapshots()}, it
     * does not fail if only chunks are missing.
     *
     * @return this reader
     * @throws IllegalStateException if it has been polled or closed
     */
    public LogReader includeRemainingSnapshots() {
        return reopen(FetchCursor.Snapshots.DELIVER_REMAINING);
    }

    private LogReader reopen(final FetchCursor.Snapshots snapshots) {
        if (isPolled || isClosed) {
            throw new IllegalStateException("Call includeSnapshots before the first poll.");
        }
        calls.stop(request);
        open(snapshots);
        return this;
    }

    /**
     * Delivers the records that have arrived, without blocking, and without allocating per record. It never times out.
     * A failure is thrown after the records before it, and again by every later call.
     *
     * @param handler receives each record on the calling thread
     * @param limit the most records to deliver; the rest of a batch is then delivered by the next call
     * @return the work count; 0 if idle
     * @throws io.fencegate.client.error.HistoryTrimmedException if the next record has been removed
     * @throws io.fencegate.client.error.HistoryChangedException if the resource was deleted, or has lost records that
     *     were read, also before the bookmark
     * @throws io.fencegate.client.error.OffsetMismatchException if the starting offset is above the next one
     * @throws io.fencegate.client.error.RefusedException if the gateway refuses for another reason
     * @throws io.fencegate.client.error.GatewayWentBackException if the gateway's journal is replaced or restored during
     *     a read that began at a plain offset
     * @throws IllegalStateException if this reader or its client is closed
     */
    public int poll(final Consumer<? super RecordView> handler, final int limit) {
        calls.thread().enterAlone();
        try {
            checkOpen();
            final int workCount = request.cursor().records().hasNext() ? 0 : link.poll();
            return workCount + deliver(handler, limit);
        } finally {
            calls.thread().exit(true);
        }
    }

    /**
     * Blocks until every record is delivered. A follow never returns normally. It also throws what {@link #poll} throws.
     *
     * @param handler receives each record on the calling thread
     * @throws NotReachableException if the gateway is unavailable for the call timeout, or
     *     the thread is interrupted; another call continues the read
     */
    public void readAll(final Consumer<? super RecordView> handler) {
        calls.thread().enterAlone();
        try {
            checkOpen();
            while (!isDone() && !isClosed) {
                calls.awaitRecords(request);
                deliver(handler, Integer.MAX_VALUE);
            }
        } finally {
            calls.thread().exit(true);
        }
    }

    private int deliver(final Consumer<? super RecordView> handler, final int limit) {
        request.checkFailure();
        final RecordQueue records = request.cursor().records();
        int count = 0;
        try {
            while (count < limit && !isClosed && records.next()) {
                count++;
                // However long the handler takes, no memory that Aeron has mapped is in use.
                calls.thread().onQuiescent();
                handler.accept(view);
            }
        } finally {
            if (count > 0) {
                request.onConsumed();
            }
        }
        return count;
    }

    private void checkOpen() {
        calls.checkOpen();
        if (isClosed) {
            throw new IllegalStateException("The reader is closed: resource=" + request.resource());
        }
        isPolled = true;
    }

    /** {@return whether every record was delivered; always false for a follow, and after a failure} */
    public boolean isDone() {
        return request.cursor().isComplete();
    }

    /** {@return whether the gateway has accepted the offset, and is still connected} */
    public boolean isConnected() {
        return !isClosed && request.cursor().isVerified();
    }

    /**
     * Returns the bookmark after the delivered records. Each call allocates.
     *
     * @return the bookmark from which to continue; the given start until the gateway has accepted it
     */
    public Bookmark bookmark() {
        final FetchCursor cursor = request.cursor();
        return start.bookmarkAt(cursor.isAccepted() ? cursor.markDelivered().toPosition() : start.position());
    }

    /**
     * Returns the offset from which to continue. Only this client can check that a later read has the same history, so
     * prefer {@link #bookmark()}.
     *
     * @return the offset; the given constant until the gateway has resolved it
     */
    public long nextOffset() {
        final FetchCursor cursor = request.cursor();
        final long offset = cursor.offsetToDeliver();
        if (cursor.isAccepted()) {
            calls.returned().add(start.resource(), offset, cursor.markDelivered());
        }
        return ReadStart.toApi(offset);
    }

    /**
     * Creates an exception for a caller that enforces its own timeout around {@link #poll}.
     *
     * @return an exception with the reason for the last connection failure
     */
    public NotReachableException unreachable() {
        return request.unreachable();
    }

    /** Stops reading. A handler may call it. */
    @Override
    public void close() {
        isClosed = true;
        calls.stop(request);
    }
}

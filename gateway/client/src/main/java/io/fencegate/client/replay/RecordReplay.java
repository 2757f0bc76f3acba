package io.fencegate.client.replay;

import io.fencegate.client.error.AcknowledgedWritesLostException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.fetch.FetchLink;
import io.fencegate.client.fetch.FetchLinks;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;

/**
 * Streams a resource's records in order, each once. After a lost connection it resumes after the last delivered record.
 * With a replicated gateway it reads from the leader, and resumes in the same way at the next one. A deletion is a
 * record like any other, and does not end the replay.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class RecordReplay implements AutoCloseable {
    private static final int POLL_LIMIT = 64;

    private final FetchLinks links;
    private final ClientThread thread;
    private final CallTimer timer;
    private final long timeoutNs;
    private final String resource;
    private final ReplayRequest request;
    private final FetchLink link;
    private boolean isClosed;

    /**
     * Internal: use {@link io.fencegate.client.FencegateClient#replay} instead.
     *
     * @param links the client's links for reads
     * @param gateway the client's link to the resource's gateway
     * @param timer the timer of blocking calls
     * @param range the records to replay
     * @hidden
     */
    public RecordReplay(
            final FetchLinks links, final GatewayLink gateway, final CallTimer timer, final ReplayRange range) {
        this.links = links;
        this.timer = timer;
        thread = gateway.thread();
        timeoutNs = gateway.settings().times().callTimeoutNs();
        resource = range.resource();
        request = new ReplayRequest(gateway.settings().clientId(), range);
        link = links.open(resource, request);
    }

    /**
     * Delivers the records that have arrived, without blocking or allocating per record. A failure is thrown again by
     * every later call, unless it came from the handler.
     *
     * @param handler receives each record on the calling thread
     * @param limit the maximum number of fragments to read; a record takes one per 1,300 bytes or so
     * @return the work count; 0 if idle
     * @throws RefusedException with {@code UNKNOWN_RESOURCE} or {@code NO_RECORD} if there are no records;
     *     {@code TRIMMED} if retention removed the next one; {@code CORRUPT_PAYLOAD} if it is damaged;
     *     {@code SESSION_LIMIT} or {@code OVERLOADED} if the gateway is busy; {@code LOGIN_REQUIRED},
     *     {@code WRONG_CREDENTIALS} or {@code NOT_ALLOWED} if access is denied
     * @throws GatewayWentBackException if the gateway's journal was replaced or restored
     * @throws AcknowledgedWritesLostException if the gateway has lost a record that it delivered
     * @throws IllegalStateException if the replay was closed before it completed
     */
    public int poll(final ReplayListener handler, final int limit) {
        thread.enterAlone();
        try {
            return work(handler, limit);
        } finally {
            thread.exit(true);
        }
    }

    /**
     * Blocks until every record in the range is delivered. For a following range it never returns normally. It also
     * throws the exceptions of {@link #poll}.
     *
     * @param handler receives each record on the calling thread
     * @throws NotReachableException if the gateway is unavailable for the call timeout, or the thread is interrupted
     * @throws RefusedException if the gateway refuses the replay
     */
    public void readAll(final ReplayListener handler) {
        thread.enterAlone();
        try {
            timer.begin(timeoutNs);
            int served = request.connectionsServed();
            while (!isDone()) {
                final int workCount = work(handler, POLL_LIMIT);
                if (served != request.connectionsServed()) {
                    served = request.connectionsServed();
                    timer.begin(timeoutNs);
                }
                // No timeout once the replay has started: millions of other records may lie between two of this
                // resource.
                if (request.isBegun() ? Thread.currentThread().isInterrupted() : timer.isOver()) {
                    throw unreachable();
                }
                timer.idle(workCount);
            }
        } finally {
            thread.exit(true);
        }
    }

    /**
     * Creates an exception for a caller that enforces its own timeout around {@link #poll}.
     *
     * @return an exception with the reason for the last connection failure
     */
    public NotReachableException unreachable() {
        return request.unreachable();
    }

    /** {@return whether all records were delivered; always false for a following or failed replay} */
    public boolean isDone() {
        return request.isDone();
    }

    /** {@return whether the gateway has accepted the request, has fixed its start, and is still connected} */
    public boolean isBegun() {
        return !request.isEnded() && request.isBegun() && request.hasStart();
    }

    /**
     * Reports whether a replay from the oldest retained record lacks earlier ones, because retention has removed them.
     * It is known before the first record is delivered.
     *
     * @return true if the delivered history is known to be incomplete
     */
    public boolean isHistoryMissing() {
        return request.isHistoryMissing();
    }

    private int work(final ReplayListener handler, final int limit) {
        request.checkFailure();
        if (request.isDone()) {
            return 0;
        }
        if (isClosed || links.isClosed()) {
            throw new IllegalStateException(
                    isClosed
                            ? "The replay is closed: resource=" + resource + ". Start a new one."
                            : "The replay's client is closed. Start a new replay on an open client.");
        }
        deliver(handler);
        int workCount = link.poll(1);
        deliver(handler);
        while (workCount < limit && !request.isEnded() && link.receiveOne() > 0) {
            workCount++;
            deliver(handler);
        }
        if (request.isEnded()) {
            link.close();
        }
        request.checkFailure();
        return workCount;
    }

    /** Calls the listener outside Aeron's poll, so that no mapped memory is in use however long it takes. */
    private void deliver(final ReplayListener handler) {
        final ReplayedRecord record = request.takeRecord();
        if (record != null) {
            thread.onQuiescent();
            handler.onRecord(record);
        }
    }

    /** Closes the replay and its connection. Must not be called from a listener. */
    @Override
    public void close() {
        thread.enterAlone();
        try {
            isClosed = true;
            link.close();
        } finally {
            thread.exit(true);
        }
    }
}

package io.fencegate.client.connection.engine.read;

import io.fencegate.client.connection.engine.callback.Callbacks;
import io.fencegate.client.connection.engine.loop.CallerWait;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.Polled;
import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.session.PatientClock;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.ReadMark;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.takeover.RecordFeed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Hands a cursor's records from the loop to one consumer at a time. The cursor fetches only as fast as the consumer
 * takes, and a thread is used only while there is something to take.
 *
 * <p>Public methods are thread-safe; the others need the loop's mutex.
 */
public final class SharedFeed implements RecordFeed {
    private static final long PARK_MAX_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** While records come this often, the consumer's thread polls for the next one, which saves two hand-offs. */
    private static final long LINGER_NS = TimeUnit.MICROSECONDS.toNanos(300);

    private enum State {
        OPEN,

        /** The consumer runs once more, to learn that. */
        CONNECTION_CLOSED,

        CLOSED
    }

    private final ClientLoop loop;
    private final SharedReads owner;
    private final CursorRequest request;
    private final FetchCursor cursor;
    private final Runnable delivery = this::deliver;
    private final Runnable lingering = this::linger;
    private final Polled connection;

    /** Mirrors {@link #isReady()} for a thread that polls. */
    private volatile boolean hasNews;

    private volatile boolean isPolled;
    private long deliveredNs = System.nanoTime() - LINGER_NS;
    private long tokenSeen;
    private Runnable consumer;
    private volatile LongSupplier handledCount;
    private Thread waiter;
    private boolean isScheduled;
    private State state = State.OPEN;

    SharedFeed(final ClientLoop loop, final SharedReads owner, final CursorRequest request) {
        this.loop = loop;
        this.owner = owner;
        this.request = request;
        this.cursor = request.cursor();
        connection = owner::poll;
        request.observe(this::onChange);
    }

    /**
     * From now on runs a consumer in the background, on one thread at a time, for as long as {@link #poll} would return
     * records or throw. After an exception from that, the consumer must close this feed.
     */
    public void consumeWith(final Runnable action) {
        loop.update(() -> {
            consumer = action;
            onChange();
        });
    }

    /** Makes this feed count towards the follower lag. The supplier returns the number of records that were handled. */
    public void measureLagWith(final LongSupplier handled) {
        handledCount = handled;
    }

    long lag() {
        return handledCount == null ? 0 : Math.max(0, cursor.recordCountKnown() - handledCount.getAsLong());
    }

    /** Waits until the gateway has accepted the offset, or throws why not. */
    public void awaitStart() {
        await(() -> cursor.isAccepted() || isReady());
        loop.locked(() -> {
            checkFailure();
            return null;
        });
    }

    @Override
    public RecordQueue poll() {
        return loop.locked(this, SharedFeed::takeReady);
    }

    @Override
    public boolean isComplete() {
        return loop.locked(cursor, FetchCursor::isComplete);
    }

    @Override
    public RecordQueue take() {
        if (!pollBriefly(CallerWait.POLL_MAX_NS) || Thread.currentThread().isInterrupted()) {
            await(this::isReady);
        }
        return poll();
    }

    /** Returns whether there is something to take. */
    private boolean pollBriefly(final long maxNs) {
        if (hasNews) {
            return true;
        }
        isPolled = true;
        try {
            return loop.callers().pollBriefly(connection, this, feed -> feed.hasNews, maxNs);
        } finally {
            isPolled = false;
        }
    }

    private void await(final BooleanSupplier condition) {
        final PatientClock clock = new PatientClock(System.nanoTime());
        long progressNs = 0;
        long responses = -1;
        try {
            while (true) {
                final long seen = loop.locked(() -> {
                    waiter = Thread.currentThread();
                    return condition.getAsBoolean() ? -1 : request.responses();
                });
                final long nowNs = clock.advance(System.nanoTime());
                if (seen != responses) {
                    responses = seen;
                    progressNs = nowNs;
                    loop.wake();
                }
                if (Thread.currentThread().isInterrupted() || seen >= 0 && isTimedOut(nowNs - progressNs)) {
                    throw loop.locked(request, CursorRequest::unreachable);
                }
                if (seen < 0) {
                    return;
                }
                loop.checkFirstLogin();
                LockSupport.parkNanos(PARK_MAX_NS);
            }
        } finally {
            loop.locked(() -> waiter = null);
        }
    }

    private boolean isTimedOut(final long waitedNs) {
        return waitedNs > loop.timeoutNs()
                && loop.locked(() -> !isReady() && request.silentNs(waitedNs) > loop.timeoutNs());
    }

    private boolean isReady() {
        return cursor.records().hasNext() || cursor.isEnded() || state != State.OPEN;
    }

    private RecordQueue takeReady() {
        checkFailure();
        if (loop.isDamaged()) {
            request.detach();
        }
        final RecordQueue records = request.takeReady();
        hasNews = isReady();
        return records;
    }

    private void checkFailure() {
        if (state == State.CONNECTION_CLOSED) {
            throw loop.closedException();
        }
        if (state == State.CLOSED) {
            throw new IllegalStateException("The read is closed: resource=" + request.resource());
        }
        request.checkFailure();
    }

    @Override
    public long offsetFirst() {
        return loop.locked(cursor, FetchCursor::offsetFirst);
    }

    /** See {@link FetchCursor#offsetNext}. */
    public long offsetNext() {
        return loop.locked(cursor, FetchCursor::offsetNext);
    }

    /** See {@link FetchCursor#offsetToDeliver}. */
    public long offsetToDeliver() {
        return loop.locked(cursor, FetchCursor::offsetToDeliver);
    }

    /** Returns a copy of {@link FetchCursor#markDelivered}. */
    public ReadMark markDelivered() {
        final ReadMark copy = new ReadMark();
        return loop.locked(() -> {
            copy.set(cursor.markDelivered());
            return copy;
        });
    }

    @Override
    public void close() {
        loop.locked(() -> {
            state = State.CLOSED;
            request.detach();
            owner.remove(this);
            return null;
        });
    }

    CursorRequest request() {
        return request;
    }

    void onClosing() {
        state = State.CONNECTION_CLOSED;
        onChange();
        if (!isScheduled && isDue()) {
            // No duty cycle is left to try again.
            loop.callbacks().executeEventually(delivery);
            isScheduled = true;
        }
    }

    private void onChange() {
        // Once, on receipt: a record that has waited in the queue may be from a journal that was replaced since.
        if (cursor.records().tokenNewest() != tokenSeen) {
            tokenSeen = cursor.records().tokenNewest();
            loop.onTokenSeen(request.resource(), tokenSeen, System.nanoTime());
        }
        hasNews = isReady();
        if (waiter != null || hasNews && !isPolled) {
            owner.onRecords();
            LockSupport.unpark(waiter);
        }
        if (!tryScheduleDelivery()) {
            owner.onDeliveryRefused();
        }
    }

    /** Returns false if the consumer is due to run, but there is no memory for its thread. */
    boolean tryScheduleDelivery() {
        if (isScheduled || !isDue()) {
            return true;
        }
        isScheduled = loop.callbacks().tryExecute(delivery);
        return isScheduled;
    }

    private boolean isDue() {
        return consumer != null && state != State.CLOSED && isReady();
    }

    private void deliver() {
        do {
            final boolean isFrequent = System.nanoTime() - deliveredNs < LINGER_NS;
            Callbacks.runGuarded(consumer);
            deliveredNs = System.nanoTime();
            if (isFrequent) {
                Callbacks.runGuarded(lingering);
            }
        } while (loop.locked(this, SharedFeed::staysScheduled));
        // The loop may sleep unarmed after a linger, or not know of a fetch that this thread left for its driver.
        loop.idle().interruptSleep();
    }

    private void linger() {
        loop.idle().setFollowerPolling(true);
        try {
            pollBriefly(LINGER_NS);
        } finally {
            loop.idle().setFollowerPolling(false);
        }
    }

    private boolean staysScheduled() {
        isScheduled = isDue();
        return isScheduled;
    }
}

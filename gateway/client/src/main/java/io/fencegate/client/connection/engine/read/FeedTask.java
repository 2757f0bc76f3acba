package io.fencegate.client.connection.engine.read;

import io.fencegate.client.connection.engine.loop.Activity;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.connection.engine.loop.Task;
import io.fencegate.client.fetch.PendingFeed;
import io.fencegate.client.fetch.ReceivedPage;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.session.PatientClock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Keeps the feed of a prefix on the connection's current client, and hands its pages to one consumer at a time. The
 * methods that are not those of a {@link Task} are thread-safe.
 */
public final class FeedTask implements Task {
    private static final long PARK_MAX_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ClientLoop loop;
    private final SharedReads owner;
    private final PendingFeed feed;
    private Thread waiter;
    private boolean isAttached;
    private boolean isClosed;
    private boolean hasReportedCatchUp;

    FeedTask(final ClientLoop loop, final SharedReads owner, final String prefix, final FeedBookmark from) {
        this.loop = loop;
        this.owner = owner;
        feed = new PendingFeed(prefix, from, Integer.MAX_VALUE);
    }

    /** Starts the feed, and waits until the gateways have accepted its bookmark. Returns its place, or throws. */
    public FeedBookmark start() {
        loop.checkGateway();
        loop.add(this);
        final PatientClock clock = new PatientClock(System.nanoTime());
        while (!await(feed::isStarted, PARK_MAX_NS)) {
            loop.checkFirstLogin();
            final long waitedNs = clock.advance(System.nanoTime());
            if (Thread.currentThread().isInterrupted()
                    || loop.locked(() -> feed.silentNs(waitedNs) > loop.timeoutNs())) {
                throw loop.locked(feed, PendingFeed::unreachable);
            }
        }
        return loop.locked(() -> {
            checkUsable();
            return feed.start();
        });
    }

    /** Returns the next page as soon as it has records or is the first that is caught up, or else after the wait. */
    public ReceivedPage take(final long waitNs) {
        await(() -> feed.hasRecords() || !hasReportedCatchUp && feed.isCaughtUp(), waitNs);
        return loop.locked(this, FeedTask::takeReady);
    }

    private ReceivedPage takeReady() {
        checkUsable();
        final boolean wasFull = feed.isFull();
        hasReportedCatchUp = feed.isCaughtUp();
        final ReceivedPage page = feed.take();
        if (loop.isDamaged()) {
            feed.detach();
        }
        feed.onConsumed();
        if (wasFull) {
            loop.wake();
        }
        return page;
    }

    /** Returns false if the time ran out, or the thread is interrupted, before the condition held or the feed ended. */
    private boolean await(final BooleanSupplier condition, final long waitNs) {
        final long startNs = System.nanoTime();
        while (true) {
            final long leftNs = Thread.currentThread().isInterrupted() ? 0 : waitNs - (System.nanoTime() - startNs);
            final boolean isOver = loop.locked(() -> {
                final boolean holds = isDone() || feed.hasFailed() || condition.getAsBoolean();
                waiter = holds || leftNs <= 0 ? null : Thread.currentThread();
                return holds;
            });
            if (isOver || leftNs <= 0) {
                return isOver;
            }
            LockSupport.parkNanos(Math.min(leftNs, PARK_MAX_NS));
        }
    }

    private void checkUsable() {
        loop.checkOpen();
        if (isClosed) {
            throw new IllegalStateException("The feed is closed");
        }
        feed.checkFailure();
    }

    /** Ends the feed, and the wait of its consumer. */
    public void close() {
        loop.update(this::onClosing);
    }

    private void onResponse() {
        owner.onRecords();
        LockSupport.unpark(waiter);
    }

    @Override
    public boolean work(final long nowNs) {
        if (!isAttached && !isDone() && loop.hasClient()) {
            feed.attach(loop.client().fetchLinks(), this::onResponse);
            isAttached = true;
            owner.onFeedAttached();
        }
        return false;
    }

    @Override
    public boolean isDone() {
        return isClosed || loop.isClosed();
    }

    @Override
    public Activity activity() {
        return isDone() ? Activity.RESTING : Activity.BUSY;
    }

    @Override
    public void onClosing() {
        isClosed = true;
        detach();
        LockSupport.unpark(waiter);
    }

    @Override
    public void onClientGone(final LossReason reason) {
        detach();
    }

    private void detach() {
        if (isAttached) {
            isAttached = false;
            owner.onFeedDetached();
        }
        feed.detach();
    }
}

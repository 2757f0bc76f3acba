package io.fencegate.proxy.engine.read;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.fetch.PendingFeed;
import io.fencegate.client.log.FeedPage;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Call;
import io.fencegate.proxy.engine.call.Scope;
import java.util.concurrent.TimeUnit;

/** Reads one page of a prefix's feed at all partitions. */
public final class FeedCall extends Call<FeedPage> {
    /** A page that is not full by then ends where it is, so that a rare prefix's bookmark moves in a long journal. */
    private static final long SEARCH_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final PendingFeed feed;
    private final long blockEndNs;
    private long budgeted;

    public FeedCall(final Scope scope, final PendingFeed feed, final long blockMs, final Result<FeedPage> result) {
        super(scope, result);
        this.feed = feed;
        blockEndNs = startNs + TimeUnit.MILLISECONDS.toNanos(blockMs);
        feed.attach(session.client.fetchLinks(), this::wake);
        wake();
    }

    @Override
    protected void work(final long nowNs) {
        if (isEnded()) {
            return;
        }
        final long endNs = feed.isCaughtUp() ? blockEndNs : startNs + SEARCH_NS;
        final boolean isComplete = feed.isFull() || feed.hasRecords() && feed.isCaughtUp();
        if (feed.hasFailed() || isComplete || feed.isStarted() && nowNs >= endNs) {
            reply();
        } else if (!feed.isStarted() && nowNs >= deadlineNs) {
            fail(feed.unreachable());
        } else if (context.reads.tryTake(feed.length() - budgeted)) {
            budgeted = feed.length();
            setWaiting(feed.isCaughtUp());
            wakeBy(feed.isStarted() ? endNs : deadlineNs);
        } else if (feed.hasRecords()) {
            reply();
        } else {
            fail(context.reads.overloaded());
        }
    }

    private void reply() {
        try {
            succeed(feed.take().decode());
        } catch (final FencegateException refused) {
            fail(refused);
        }
    }

    @Override
    protected void onEnd() {
        final boolean isOutermost = session.thread.enter();
        try {
            feed.detach();
        } finally {
            session.thread.exit(isOutermost);
        }
        context.reads.giveBack(budgeted);
    }
}

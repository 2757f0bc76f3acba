package io.fencegate.client.lease;

import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.WatchNews;
import io.fencegate.client.session.lease.WatchSession;

/**
 * A subscription to lease events, delivered a few at a time as the client is polled. It survives reconnects, leader
 * changes and sequencer restarts, and reports possible gaps.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class LeaseWatch implements LeaseTask, AutoCloseable {
    private final LeaseEngine engine;
    private final WatchSession session;
    private final WatchListener listener;
    private boolean isClosed;

    LeaseWatch(final LeaseEngine engine, final WatchSession session, final WatchListener listener) {
        this.engine = engine;
        this.session = session;
        this.listener = listener;
        engine.session().add(session);
    }

    /** Internal: called by the client in each duty cycle. */
    @Override
    public int work(final long realNs, final long nowNs) {
        int workCount = 0;
        final LeaseCommand watch = isClosed ? null : session.next();
        if (watch != null) {
            engine.beginEndless(watch, engine.times().attemptTimeoutNs());
            workCount++;
        }
        WatchNews news = isClosed ? WatchNews.NONE : session.news();
        while (news != WatchNews.NONE) {
            final WatchNews next = news;
            engine.tell(() -> tell(next));
            workCount++;
            news = isClosed ? WatchNews.NONE : session.news();
        }
        return workCount;
    }

    private void tell(final WatchNews news) {
        switch (news) {
            case EVENT -> listener.onEvent(session.takeEvent());
            case GAP -> listener.onGap();
            case WATCHING -> listener.onWatching(session.revision());
            case REFUSED -> {
                isClosed = true;
                engine.session().remove(session);
                listener.onRefused(session.refusal());
            }
            default -> throw new IllegalStateException("news=" + news);
        }
    }

    /** Internal: whether the client can stop polling this task. */
    @Override
    public boolean isOver() {
        return isClosed;
    }

    /** {@return the watched resource name prefix; empty for all resources} */
    public String prefix() {
        return session.prefix();
    }

    /** {@return whether the subscription is confirmed, connected and not closed} */
    public boolean isWatching() {
        return !isClosed && session.isWatching();
    }

    /** Cancels the subscription. No further callbacks occur. */
    @Override
    public void close() {
        final boolean isOutermost = engine.thread().enter();
        try {
            stop();
        } finally {
            engine.thread().exit(isOutermost);
        }
    }

    private void stop() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        engine.session().remove(session);
        if (session.command() != null) {
            engine.session().forget(session.command());
        }
        if (session.isKnown()) {
            engine.begin(session.unwatch(engine.requestIds().next()));
        }
    }
}

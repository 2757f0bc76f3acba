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
    private final LeaseHandles handles;
    private final WatchSession session;
    private final WatchListener listener;
    private boolean isClosed;

    LeaseWatch(final LeaseHandles handles, final WatchSession session, final WatchListener listener) {
        this.handles = handles;
        this.session = session;
        this.listener = listener;
        handles.engine().session().add(session);
    }

    /** Subscribes if that is due, and calls the listener for each event. Returns the work count. */
    int deliver() {
        int workCount = 0;
        final LeaseCommand watch = isClosed || handles.engine().session().isFull() ? null : session.next();
        if (watch != null) {
            handles.engine().startWithoutDeadline(watch, System.nanoTime());
            workCount++;
        }
        while (!isClosed) {
            final WatchNews event = session.news();
            if (event == WatchNews.NONE) {
                break;
            }
            handles.callListener(() -> report(event));
            workCount++;
        }
        return workCount;
    }

    private void report(final WatchNews event) {
        switch (event) {
            case EVENT -> listener.onEvent(session.takeEvent());
            case GAP -> listener.onGap();
            case WATCHING -> listener.onWatching(session.revision());
            case REFUSED -> {
                isClosed = true;
                handles.engine().session().remove(session);
                listener.onRefused(session.refusal());
            }
            default -> throw new IllegalStateException("event=" + event);
        }
    }

    /**
     * Internal: whether this operation has ended.
     *
     * @hidden
     */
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
        final boolean isOutermost = handles.thread().enter();
        try {
            stop();
        } finally {
            handles.thread().exit(isOutermost);
        }
    }

    private void stop() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        handles.engine().session().remove(session);
        if (session.command() != null) {
            handles.engine().session().forget(session.command());
        }
        if (session.isKnown()) {
            handles.engine().start(session.unwatch(handles.nextRequestId()), System.nanoTime());
        }
    }
}

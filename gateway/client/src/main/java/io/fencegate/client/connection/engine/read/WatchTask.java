package io.fencegate.client.connection.engine.read;

import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.connection.engine.loop.Task;
import io.fencegate.client.lease.LeaseWatch;
import io.fencegate.client.lease.WatchListener;

/** Keeps a watch open, also when the connection replaces its client. Only {@link #close} is thread-safe. */
final class WatchTask implements Task {
    private final ClientLoop loop;
    private final String prefix;
    private final WatchListener listener;
    private final Runnable onClosing;
    private volatile boolean isClosed;
    private LeaseWatch watch;
    private boolean hasTried;

    /** The listener is called with the loop's mutex held, and never if the client has no room for a watch. */
    WatchTask(final ClientLoop loop, final String prefix, final WatchListener listener, final Runnable onClosing) {
        this.loop = loop;
        this.prefix = prefix;
        this.listener = listener;
        this.onClosing = onClosing;
    }

    void close() {
        isClosed = true;
        loop.wake();
    }

    @Override
    public boolean work(final long nowNs) {
        if (isClosed && watch != null) {
            watch.close();
            watch = null;
        } else if (!isClosed && !hasTried && loop.hasClient()) {
            hasTried = true;
            watch = loop.client().leaseCalls().hasRoomForWatch() ? loop.client().watch(prefix, listener) : null;
        }
        return false;
    }

    @Override
    public boolean isDone() {
        return isClosed && watch == null;
    }

    @Override
    public void onClosing() {
        close();
        onClosing.run();
    }

    @Override
    public void onClientGone(final LossReason reason) {
        watch = null;
        hasTried = false;
        listener.onGap();
    }
}

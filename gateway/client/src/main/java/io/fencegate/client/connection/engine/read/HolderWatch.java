package io.fencegate.client.connection.engine.read;

import io.fencegate.client.connection.engine.callback.Callbacks;
import io.fencegate.client.connection.engine.jvm.Heap;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.lease.WatchListener;
import io.fencegate.client.link.OutOfMemory;
import io.fencegate.client.session.lease.LeaseEvent;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reports the holder of one lease whenever it changes, on a thread of its own. Thread-safe. */
public final class HolderWatch {
    private final Semaphore changes = new Semaphore(0);
    private final WatchTask events;
    private final ClientLoop loop;
    private final Queries queries;
    private final String name;
    private volatile boolean isWatching;
    private volatile boolean isClosed;

    public HolderWatch(final ClientLoop loop, final Queries queries, final String name) {
        this.loop = loop;
        this.queries = queries;
        this.name = name;
        events = new WatchTask(loop, name, new Events(), this::close);
    }

    public void start(final Consumer<LeaseState> listener) {
        final LeaseState first = queries.describe(name);
        loop.add(events);
        loop.callbacks().execute(() -> run(first, listener));
    }

    public void close() {
        isClosed = true;
        events.close();
        changes.release();
    }

    private void run(final LeaseState first, final Consumer<LeaseState> listener) {
        LeaseState state = first;
        while (!isClosed) {
            try {
                listener.accept(state);
            } catch (final Throwable failure) {
                Callbacks.report("A Fencegate callback failed", failure);
            }
            state = awaitChange(state);
        }
    }

    /** Polls once a second while there is no watch or the last query failed. */
    private LeaseState awaitChange(final LeaseState known) {
        boolean mustRetry = false;
        while (!isClosed) {
            try {
                if (changes.tryAcquire(1, TimeUnit.SECONDS) || mustRetry || !isWatching) {
                    changes.drainPermits();
                    final LeaseState state = queries.describe(name);
                    if (state.token() != known.token()) {
                        return state;
                    }
                    mustRetry = false;
                }
            } catch (final InterruptedException | FencegateException | IllegalStateException failed) {
                mustRetry = true;
            } catch (final Error error) {
                if (!OutOfMemory.isCauseOf(error)) {
                    throw error;
                }
                mustRetry = true;
                Heap.pause();
            }
        }
        return known;
    }

    /** Signals the watch's events. */
    private final class Events implements WatchListener {
        @Override
        public void onWatching(final long revision) {
            isWatching = true;
            changes.release();
        }

        @Override
        public void onEvent(final LeaseEvent event) {
            if (event.kind() != LeaseEventKind.RENEWED && event.resource().equals(name)) {
                changes.release();
            }
        }

        @Override
        public void onGap() {
            isWatching = false;
        }

        @Override
        public void onRefused(final LeaseVerdict verdict) {
            isWatching = false;
        }
    }
}

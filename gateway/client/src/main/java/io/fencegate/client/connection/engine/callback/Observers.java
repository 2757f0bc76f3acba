package io.fencegate.client.connection.engine.callback;

import java.util.Arrays;

/** The observers of one connection. Without any, reporting an event neither allocates nor reads a clock. Thread-safe. */
public final class Observers {
    /** What the engine reports. The public observer interface is adapted to it. */
    public interface Sink {
        void onAcquire(String name, boolean isAcquired, boolean hasFailed, long durationNs);

        void onWrite(String name, boolean isAccepted, long durationNs);

        void onLockLost(String name);

        void onReconnected();
    }

    private final ClientLog log;
    private volatile Sink[] sinks = {};

    public Observers(final ClientLog log) {
        this.log = log;
    }

    public synchronized void add(final Sink sink) {
        final Sink[] all = Arrays.copyOf(sinks, sinks.length + 1);
        all[sinks.length] = sink;
        sinks = all;
    }

    public synchronized void remove(final Sink sink) {
        sinks = Arrays.stream(sinks).filter(other -> !other.equals(sink)).toArray(Sink[]::new);
    }

    public void onAcquire(final String name, final boolean isAcquired, final boolean hasFailed, final long calledNs) {
        for (final Sink sink : sinks) {
            try {
                sink.onAcquire(name, isAcquired, hasFailed, System.nanoTime() - calledNs);
            } catch (final Throwable failure) {
                report(failure);
            }
        }
    }

    public void onWrite(final String name, final boolean isAccepted, final long offeredNs) {
        for (final Sink sink : sinks) {
            try {
                sink.onWrite(name, isAccepted, System.nanoTime() - offeredNs);
            } catch (final Throwable failure) {
                report(failure);
            }
        }
    }

    public void onLockLost(final String name) {
        for (final Sink sink : sinks) {
            try {
                sink.onLockLost(name);
            } catch (final Throwable failure) {
                report(failure);
            }
        }
    }

    public void onReconnected() {
        for (final Sink sink : sinks) {
            try {
                sink.onReconnected();
            } catch (final Throwable failure) {
                report(failure);
            }
        }
    }

    private void report(final Throwable failure) {
        try {
            log.post(System.Logger.Level.WARNING, ClientLog.Topic.OBSERVER, "A connection observer failed: " + failure);
        } catch (final Throwable ignored) {
            // The operation that was observed must go on.
        }
    }
}

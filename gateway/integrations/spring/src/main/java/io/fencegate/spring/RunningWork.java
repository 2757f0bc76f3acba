package io.fencegate.spring;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks work that a shutdown should wait for. Thread-safe. */
final class RunningWork {
    private final Map<CompletableFuture<Void>, Thread> running = new ConcurrentHashMap<>();
    private volatile int shutdowns;

    /** Notes work on this thread, and returns what ends it. */
    Runnable begin() {
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        running.put(ended, Thread.currentThread());
        return () -> {
            running.remove(ended);
            ended.complete(null);
        };
    }

    /** Returns how often a shutdown has begun to wait. */
    int shutdowns() {
        return shutdowns;
    }

    /**
     * Like {@link #begin}, but returns null if a shutdown has begun to wait since the given count, and does not wait for
     * this thread.
     */
    synchronized Runnable tryBegin(final int shutdownsBefore) {
        return shutdowns == shutdownsBefore || running.containsValue(Thread.currentThread()) ? begin() : null;
    }

    /** Stops tracking the work that runs now. */
    void forget() {
        running.clear();
    }

    /** Completes when the work that runs now has ended, except that of this thread and of threads that have ended. */
    synchronized CompletableFuture<Void> ended() {
        shutdowns++;
        return CompletableFuture.allOf(running.entrySet().stream()
                .filter(work -> work.getValue() != Thread.currentThread()
                        && work.getValue().isAlive())
                .map(Map.Entry::getKey)
                .toArray(CompletableFuture<?>[]::new));
    }
}

package io.fencegate.spring;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks work that a shutdown should wait for. Thread-safe. */
final class RunningWork {
    private final Map<CompletableFuture<Void>, Thread> running = new ConcurrentHashMap<>();

    /** Notes work on this thread, and returns what ends it. */
    Runnable begin() {
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        running.put(ended, Thread.currentThread());
        return () -> {
            running.remove(ended);
            ended.complete(null);
        };
    }

    /** Stops tracking the work that runs now. */
    void forget() {
        running.clear();
    }

    /** Completes when the work that runs now has ended, except that of this thread and of threads that have ended. */
    CompletableFuture<Void> ended() {
        return CompletableFuture.allOf(running.entrySet().stream()
                .filter(work -> work.getValue() != Thread.currentThread()
                        && work.getValue().isAlive())
                .map(Map.Entry::getKey)
                .toArray(CompletableFuture<?>[]::new));
    }
}

package io.fencegate.client.relay;

import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs a few searches for a proxy at a time, the most urgent first. Hundreds of TLS handshakes side by side would all end
 * late, and would take the cores from the threads that renew locks. Idle threads soon end. Thread-safe.
 */
final class SearchThreads {
    private static final long IDLE_MS = 200;

    private final Executor dispatcher = newPool(1, new LinkedBlockingQueue<>());
    private final Executor workers = newPool(Integer.MAX_VALUE, new SynchronousQueue<>());
    private final Queue<Waiting> waiting = new PriorityBlockingQueue<>();
    private final Semaphore slots;
    private final long stallNs;

    private record Waiting(Runnable search, long dueNs) implements Comparable<Waiting> {
        @Override
        public int compareTo(final Waiting other) {
            return Long.signum(dueNs - other.dueNs);
        }
    }

    /** If no search ends for {@code stallNs}, another starts, because the running ones may wait for a silent proxy. */
    SearchThreads(final int searchesMax, final long stallNs) {
        this.stallNs = stallNs;
        slots = new Semaphore(searchesMax);
    }

    /** Queues a search whose client needs the connection at {@code dueNs}. */
    void execute(final Runnable search, final long dueNs) {
        waiting.add(new Waiting(search, dueNs));
        dispatcher.execute(this::dispatchAll);
    }

    private void dispatchAll() {
        while (!waiting.isEmpty()) {
            dispatch();
        }
    }

    private void dispatch() {
        final int permits = awaitSlot() ? 1 : 0;
        final Runnable search = waiting.remove().search();
        final Runnable task = () -> {
            try {
                search.run();
            } finally {
                slots.release(permits);
            }
        };
        try {
            workers.execute(task);
        } catch (final OutOfMemoryError noThread) {
            task.run();
        }
    }

    private boolean awaitSlot() {
        try {
            return slots.tryAcquire(stallNs, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException fromHost) {
            return false;
        }
    }

    private static Executor newPool(final int threadsMax, final BlockingQueue<Runnable> queue) {
        return new ThreadPoolExecutor(0, threadsMax, IDLE_MS, TimeUnit.MILLISECONDS, queue, task -> {
            final Thread thread = new Thread(task, "fencegate-proxy-search");
            thread.setDaemon(true);
            return thread;
        });
    }
}

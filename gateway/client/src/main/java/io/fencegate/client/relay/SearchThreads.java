package io.fencegate.client.relay;

import io.fencegate.client.link.DaemonThreads;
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

    /** A queued search. It is also the worker's task, so that a full heap cannot lose it on the way there. */
    private final class Waiting implements Runnable, Comparable<Waiting> {
        private final Runnable search;
        private final long dueNs;
        private boolean hasSlot;

        Waiting(final Runnable search, final long dueNs) {
            this.search = search;
            this.dueNs = dueNs;
        }

        @Override
        public void run() {
            try {
                search.run();
            } finally {
                if (hasSlot) {
                    slots.release();
                }
            }
        }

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
        final boolean hasSlot = awaitSlot();
        final Waiting task = waiting.remove();
        task.hasSlot = hasSlot;
        try {
            workers.execute(task);
        } catch (final OutOfMemoryError noThread) {
            task.run();
        }
    }

    private boolean awaitSlot() {
        try {
            return slots.tryAcquire(stallNs, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException | OutOfMemoryError cannotWait) {
            return false;
        }
    }

    private static Executor newPool(final int threadsMax, final BlockingQueue<Runnable> queue) {
        return new ThreadPoolExecutor(
                0,
                threadsMax,
                IDLE_MS,
                TimeUnit.MILLISECONDS,
                queue,
                task -> DaemonThreads.create("fencegate-proxy-search", task));
    }
}

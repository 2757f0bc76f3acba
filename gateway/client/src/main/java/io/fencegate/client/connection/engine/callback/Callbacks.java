package io.fencegate.client.connection.engine.callback;

import io.fencegate.client.link.ClientLogger;
import io.fencegate.client.link.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs user code away from the event loop. Thread-safe.
 */
public final class Callbacks {
    private final Executor pool = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> DaemonThreads.create("fencegate-callback", task));
    private final OrderedCallbacks completions = new OrderedCallbacks(pool);
    private final ConcurrentCallbacks concurrent;

    /** {@code awaitMutex} returns once the loop's mutex has been free. */
    public Callbacks(final Runnable awaitMutex) {
        concurrent = new ConcurrentCallbacks(pool, awaitMutex);
    }

    /** Logs a failure that has no caller to receive it. An uncaught-exception handler might halt the host. */
    public static void report(final String message, final Throwable failure) {
        ClientLogger.log(System.Logger.Level.WARNING, message, failure);
    }

    /** Runs user code on this thread and logs what it throws. */
    public static void runGuarded(final Runnable callback) {
        try {
            callback.run();
        } catch (final Throwable failure) {
            report("A Fencegate callback failed", failure);
        }
    }

    /** Runs a callback without waiting for any other, on a thread that runs nothing else meanwhile. */
    public void execute(final Runnable callback) {
        concurrent.execute(callback);
    }

    /** Like {@link #execute}, but waits in the background until there is memory for a thread. */
    public void executeEventually(final Runnable callback) {
        concurrent.executeEventually(callback);
    }

    /** Like {@link #execute}, but returns false if there is no memory for a thread. */
    public boolean tryExecute(final Runnable callback) {
        try {
            execute(callback);
            return true;
        } catch (final OutOfMemoryError noThread) {
            return false;
        }
    }

    /** Returns an executor that runs one callback at a time, in order, however long each blocks. */
    public static Executor newSerialExecutor() {
        return new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> DaemonThreads.create("fencegate-callback", task));
    }

    public void executeInOrder(final Runnable completion) {
        completions.execute(completion);
    }

    /** Returns the queue behind {@link #executeInOrder}. */
    public OrderedCallbacks completions() {
        return completions;
    }

    /** Replaces a blocked worker, and returns whether callbacks or completions are waiting. */
    public boolean supervise() {
        final boolean hasCompletions = completions.supervise();
        return concurrent.supervise() || hasCompletions;
    }
}

package io.fencegate.verification.combined.client;

import io.fencegate.verification.harness.Checks;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** A thread that repeats a piece of work, and can be paused between two. It starts paused. Thread-safe. */
final class LoadThread implements AutoCloseable {
    private final Work work;
    private final LongSupplier restNs;
    private final Thread thread;
    private volatile Throwable failure;
    private volatile boolean isClosed;
    private boolean isPaused = true;
    private boolean isBusy;

    /** One piece of work, after which no lock is held. An exception ends the thread. */
    @FunctionalInterface
    interface Work {
        void run() throws InterruptedException;
    }

    LoadThread(final String name, final Work work, final LongSupplier restNs) {
        this.work = work;
        this.restNs = restNs;
        thread = new Thread(this::run, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Asks the thread to pause, and returns whether it has. */
    synchronized boolean tryPause() {
        isPaused = true;
        return !isBusy;
    }

    synchronized void resume() {
        isPaused = false;
    }

    /** Throws a VIOLATION if the work has failed. */
    void check() {
        if (failure != null) {
            throw Checks.violation("the writer " + thread.getName() + " failed: " + failure);
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }

    private void run() {
        try {
            while (!isClosed) {
                if (tryBegin()) {
                    work.run();
                    end();
                }
                LockSupport.parkNanos(restNs.getAsLong());
            }
        } catch (final InterruptedException | RuntimeException | Error unexpected) {
            failure = isClosed ? null : unexpected;
        }
    }

    private synchronized boolean tryBegin() {
        isBusy = !isPaused;
        return isBusy;
    }

    private synchronized void end() {
        isBusy = false;
    }
}

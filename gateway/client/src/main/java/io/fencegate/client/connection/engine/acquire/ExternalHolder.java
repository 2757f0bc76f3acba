package io.fencegate.client.connection.engine.acquire;

import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.LockService;
import io.fencegate.client.link.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * The thread that acquires, holds and releases one lock of a {@link LockService}, whose calls block. The loop reads its
 * progress, and ends it with {@link #stop()}.
 */
final class ExternalHolder {
    private final Semaphore release = new Semaphore(0);
    private final LockService service;
    private final String name;
    private final Duration ttl;
    private final Runnable onChange;
    private final Thread thread;
    private volatile boolean isTaken;
    private volatile ExternalLock lock;
    private volatile Throwable failure;
    private volatile boolean isDone;
    private boolean isQueueing;
    private boolean isStopped;

    ExternalHolder(
            final LockService service,
            final String name,
            final Duration ttl,
            final boolean mayWait,
            final Runnable onChange) {
        this.service = service;
        this.name = name;
        this.ttl = ttl;
        this.onChange = onChange;
        thread = DaemonThreads.create("fencegate-lock", () -> run(mayWait));
        thread.start();
    }

    /** Whether another holder was found to have the lock. */
    boolean isTaken() {
        return isTaken;
    }

    /** The lock, or null until it is acquired. */
    ExternalLock lock() {
        return lock;
    }

    Throwable failure() {
        return failure;
    }

    boolean isDone() {
        return isDone;
    }

    /** Gives up the wait, or releases the lock. */
    synchronized void stop() {
        if (!isStopped) {
            isStopped = true;
            release.release();
            if (isQueueing) {
                thread.interrupt();
            }
        }
    }

    private void run(final boolean mayWait) {
        try {
            Optional<ExternalLock> acquired = acquire(false);
            isTaken = acquired.isEmpty();
            if (isTaken && mayWait) {
                onChange.run();
                acquired = acquire(true);
            }
            acquired.ifPresent(this::hold);
        } catch (final Throwable cause) {
            failure = cause;
        } finally {
            isDone = true;
            onChange.run();
        }
    }

    private Optional<ExternalLock> acquire(final boolean mayWait) throws IOException, InterruptedException {
        synchronized (this) {
            if (isStopped) {
                return Optional.empty();
            }
            isQueueing = true;
        }
        try {
            return service.acquire(name, ttl, mayWait);
        } finally {
            synchronized (this) {
                isQueueing = false;
                // A late interrupt must not break the release.
                Thread.interrupted();
            }
        }
    }

    private void hold(final ExternalLock held) {
        try (held) {
            lock = held;
            onChange.run();
            release.acquireUninterruptibly();
        }
    }
}

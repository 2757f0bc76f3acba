package io.fencegate.client.connection;

import io.fencegate.client.LastRecord;
import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.lease.WatchListener;
import io.fencegate.client.query.LeaseQuery;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.client.semaphore.Locks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The locks of a connection, as a semaphore uses them. Thread-safe. */
final class ConnectionLocks implements Locks<HeldLock> {
    private final LockTable locks;
    private final Queries queries;
    private final Duration timeout;

    ConnectionLocks(final LockTable locks, final Queries queries, final Duration timeout) {
        this.locks = locks;
        this.queries = queries;
        this.timeout = timeout;
    }

    @Override
    public HeldLock tryAcquire(final String name, final Duration ttl, final Duration wait) throws InterruptedException {
        return new FencedMutex(locks, queries, name, ttl).tryAcquire(wait).orElse(null);
    }

    @Override
    public void release(final HeldLock lock) {
        lock.release();
    }

    @Override
    public Runnable startRelease(final HeldLock lock) {
        return queries.start(lock::release);
    }

    @Override
    public void abandon(final HeldLock lock) {
        startRelease(lock);
    }

    @Override
    public void confirm(final String name) {
        locks.confirm(name, queries::isLive);
    }

    @Override
    public Optional<byte[]> read(final String name) {
        return read(name, Deadline.never());
    }

    @Override
    public Optional<byte[]> read(final String name, final Deadline deadline) {
        return queries.read(name, deadline).map(LastRecord::payload);
    }

    @Override
    public void store(final HeldLock lock, final byte[] payload) {
        lock.trim(0);
        lock.write(payload);
    }

    @Override
    public <T> T call(final LeaseQuery<T> query) {
        return queries.call(query);
    }

    @Override
    public <T> T call(final LeaseQuery<T> query, final Deadline deadline) {
        return queries.call(query, deadline);
    }

    @Override
    public Runnable watch(final String prefix, final WatchListener listener) {
        return queries.watch(prefix, listener);
    }

    @Override
    public boolean await(final Semaphore signal, final Duration wait) throws InterruptedException {
        return signal.tryAcquire(wait.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public Duration timeout() {
        return timeout;
    }
}

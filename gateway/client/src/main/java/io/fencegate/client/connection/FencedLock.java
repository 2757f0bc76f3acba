package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.lock.Tenure;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.error.LockLostException;
import io.fencegate.codecs.text.NameText;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;

/**
 * A reentrant lock that excludes other threads and other processes. Each tenure has a new, higher fencing token.
 *
 * <p>The lease is renewed in the background. With a gateway, acquiring also raises the fence, so earlier holders can no
 * longer write. If the gateway does not respond in time, the lease is released and the call throws
 * {@link io.fencegate.client.error.NotReachableException}. Waiting continues through a sequencer outage.
 *
 * <p>A lock can be lost while it is held, and is never reacquired silently: writes and reentrant acquires then throw
 * {@link LockLostException}. Unlock it as usual; until then it excludes this connection's other threads. A holder that has
 * seen the loss through {@link #isHeldByCurrentThread()} or {@link HeldLock#isHeld()} may skip the unlock: its next acquire
 * starts a new tenure, and other threads are excluded for only three more seconds.
 *
 * <p>If a thread ends without unlocking and no open {@link HeldLock} is reachable, the lock is released with a warning. To
 * hand a lock to another thread, use a {@link FencedMutex}.
 *
 * <p>Thread-safe. Between the threads of one connection, an unlock happens-before the next lock.
 */
public class FencedLock implements Lock {
    private final LockTable locks;
    private final Queries queries;
    private final String name;
    private final LockRequest request;

    FencedLock(final LockTable locks, final Queries queries, final String name, final Duration ttl) {
        this(locks, queries, new LockRequest(name, ttl, true));
    }

    /** For {@link LockAdapter}, the only subclass. */
    FencedLock(final FencedLock lock) {
        this(lock.locks, lock.queries, lock.request);
    }

    private FencedLock(final LockTable locks, final Queries queries, final LockRequest request) {
        this.locks = locks;
        this.queries = queries;
        this.name = request.name();
        this.request = request;
    }

    /**
     * Returns a lock that stays taken for a minimum time from each grant, as {@link FencedMutex#withMinimumHold}
     * describes. A reentrant acquire is not a grant, and does not change the minimum.
     *
     * @param minimum 0 to 24 h; it may exceed the TTL
     * @return a new object for the same lock, with the callbacks and options that this one has now
     * @throws IllegalArgumentException if the minimum is out of range
     * @throws UnsupportedOperationException if the connection uses an external lock service
     */
    public FencedLock withMinimumHold(final Duration minimum) {
        locks.checkSequencer("A minimum hold time");
        return new FencedLock(locks, queries, request.withMinimumHold(minimum));
    }

    /**
     * Waits for the lock.
     *
     * @return a handle that unlocks when it is closed
     * @throws InterruptedException if the thread is interrupted; no lease is left behind
     */
    public HeldLock acquire() throws InterruptedException {
        lockInterruptibly();
        return handleOfNewHold().orElseThrow();
    }

    /**
     * Waits for the lock as {@link #tryLock(long, TimeUnit)} does.
     *
     * @param wait the longest wait
     * @return a handle that unlocks when it is closed, or empty if the lock stayed taken
     * @throws io.fencegate.client.error.NotReachableException if the time ran out in an outage or a grant delay
     * @throws InterruptedException if the thread is interrupted; no lease is left behind
     */
    public Optional<HeldLock> tryAcquire(final Duration wait) throws InterruptedException {
        return tryLock(TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS) ? handleOfNewHold() : Optional.empty();
    }

    /** A caller that gets no handle, as when the heap is full, would not unlock. */
    private Optional<HeldLock> handleOfNewHold() {
        try {
            return Optional.of(held());
        } catch (final Error error) {
            final Tenure tenure = locks.ofCurrentThread(name);
            if (tenure != null) {
                tenure.abandonLatestHold();
            }
            throw error;
        }
    }

    @Override
    public void lock() {
        locks.acquireUninterruptibly(request);
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        locks.acquire(request, Long.MAX_VALUE);
    }

    /**
     * Acquires the lock if it is free. This takes a round trip to each server.
     *
     * @return false if another thread or process holds or awaits the lock
     * @throws io.fencegate.client.error.NotReachableException if a server does not respond in time
     */
    @Override
    public boolean tryLock() {
        return locks.tryAcquire(request) != null;
    }

    /**
     * Waits for the lock for a limited time. If no server has responded by then, it waits up to one more second of silence, so
     * that a short wait still acquires a free lock.
     *
     * @return false if the lock stayed taken
     * @throws io.fencegate.client.error.NotReachableException if the time ran out in an outage or a grant delay
     */
    @Override
    public boolean tryLock(final long time, final TimeUnit unit) throws InterruptedException {
        return locks.acquire(request, unit.toNanos(time)) != null;
    }

    /**
     * Gives up one hold, as {@link HeldLock#close()} does.
     *
     * @throws io.fencegate.client.error.FencegateException after the last hold is released, if a write has failed
     *     unseen
     * @throws IllegalMonitorStateException if this thread has not acquired the lock
     */
    @Override
    public void unlock() {
        final Tenure tenure = tenure();
        tenure.close(tenure.latestHold());
    }

    /**
     * Like {@link #unlock()}, but returns without waiting for the sequencer, as {@link HeldLock#closeInBackground()} does.
     *
     * @throws IllegalMonitorStateException if this thread has not acquired the lock
     */
    public void unlockInBackground() {
        final Tenure tenure = tenure();
        tenure.closeInBackground(tenure.latestHold());
    }

    /**
     * Conditions are not supported, because a signal could not reach other processes.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("A FencedLock has no conditions.");
    }

    /**
     * Returns a handle for reading and writing after {@link #lock()}. It adds no hold: closing it is the same as
     * {@link #unlock()}.
     *
     * @return the handle
     * @throws IllegalMonitorStateException if this thread has not acquired the lock
     */
    public HeldLock held() {
        return new HeldLock(tenure(), queries);
    }

    /**
     * Returns the fencing token of this thread's tenure.
     *
     * @return the token
     * @throws IllegalMonitorStateException if this thread has not acquired the lock
     */
    public long token() {
        final Tenure tenure = tenure();
        tenure.checkUse(tenure.latestHold());
        return tenure.grant().token();
    }

    /** {@return whether this thread has acquired the lock and has not lost it} */
    public boolean isHeldByCurrentThread() {
        final Tenure tenure = locks.ofCurrentThread(name);
        return tenure != null && tenure.isHeldBy(tenure.latestHold());
    }

    /** {@return how many times this thread still has to unlock} */
    public int holdCount() {
        final Tenure tenure = locks.ofCurrentThread(name);
        return tenure == null ? 0 : tenure.holdCount();
    }

    /**
     * Adds a callback for the loss of any tenure that began through this object.
     *
     * @param listener called on a background thread; it may block
     * @return this lock
     */
    public FencedLock onLost(final Consumer<? super LockLostException> listener) {
        request.onLost(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /** {@return the lock's name, which is also the resource that its holder writes to} */
    public String name() {
        return name;
    }

    @Override
    public String toString() {
        return "FencedLock[" + NameText.printable(name) + "]";
    }

    /** Returns the same lock as a set takes it from a thread that does not hold it. */
    final FencedMutex asMember() {
        return new FencedMutex(locks, queries, LockRequest.member(name, request.ttl()));
    }

    /** Unlike {@link #held()}, it creates no handle, which would keep the lock of a thread that has ended. */
    final Tenure tenure() {
        final Tenure current = locks.ofCurrentThread(name);
        final Tenure tenure = current != null ? current : locks.displacedOfCurrentThread(name);
        if (tenure == null) {
            throw new IllegalMonitorStateException(
                    "Thread " + Thread.currentThread().getName() + " does not hold the lock " + name + ".");
        }
        return tenure;
    }
}

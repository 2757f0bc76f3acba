package io.fencegate.spring;

import io.fencegate.client.connection.FencedLock;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.LockAdapter;
import io.fencegate.client.error.LockLostException;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.integration.support.locks.DistributedLock;

/** A lock of a {@link FencegateLockRegistry}: a {@link FencedLock} with Spring Integration's contract. Thread-safe. */
public final class RegistryLock extends LockAdapter implements DistributedLock {
    private final FencegateConnection gate;
    private final RunningWork work;

    RegistryLock(final FencegateConnection gate, final FencedLock lock, final RunningWork work) {
        super(lock);
        this.gate = gate;
        this.work = work;
    }

    @Override
    public FencedLock withMinimumHold(final Duration minimum) {
        return new RegistryLock(gate, super.withMinimumHold(minimum), work);
    }

    @Override
    public void lock() {
        final int shutdowns = work.shutdowns();
        super.lock();
        track(shutdowns, true);
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        final int shutdowns = work.shutdowns();
        super.lockInterruptibly();
        track(shutdowns, true);
    }

    @Override
    public boolean tryLock() {
        return track(work.shutdowns(), super.tryLock());
    }

    @Override
    public boolean tryLock(final long time, final TimeUnit unit) throws InterruptedException {
        return track(work.shutdowns(), super.tryLock(time, unit));
    }

    @Override
    public void lock(final Duration ttl) {
        final int shutdowns = work.shutdowns();
        withTtl(ttl).lock();
        track(shutdowns, true);
    }

    @Override
    public boolean tryLock(final Duration wait, final Duration ttl) throws InterruptedException {
        return track(work.shutdowns(), withTtl(ttl).tryLock(TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS));
    }

    private FencedLock withTtl(final Duration ttl) {
        return gate.lock(name(), ttl);
    }

    /** A shutdown does not wait for a thread that was still queued, so its work would lose its beans and its lock. */
    private boolean track(final int shutdownsBefore, final boolean isAcquired) {
        if (isAcquired && holdCount() == 1) {
            final Runnable end = work.tryBegin(shutdownsBefore);
            if (end == null) {
                super.unlock();
                throw new IllegalStateException(
                        "The lock " + name() + " was not taken, because the application began to shut down meanwhile.");
            }
            onEnded(end);
        }
        return isAcquired;
    }

    @Override
    public void unlock() {
        if (holdCount() > 1) {
            super.unlock();
            return;
        }
        final Supplier<LockLostException> loss = loss();
        // If this throws a write's failure, that says more than the loss would: the write may be in doubt.
        super.unlock();
        final LockLostException cause = loss.get();
        if (cause != null) {
            throw new ConcurrentModificationException(
                    "The lock " + name()
                            + " was lost before it was unlocked, so another holder may have run meanwhile.",
                    cause);
        }
    }

    /** Throws unless this thread holds the lock. Unlike {@code isHeld()}, it does not let the thread skip its unlock. */
    void checkHeld() {
        final LockLostException cause = loss().get();
        if (cause != null) {
            throw new IllegalStateException("Cannot renew the lock " + name() + ", because it was lost.", cause);
        }
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof RegistryLock that && gate == that.gate && name().equals(that.name());
    }

    @Override
    public int hashCode() {
        return name().hashCode();
    }
}

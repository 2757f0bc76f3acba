package io.fencegate.client.link;

import io.aeron.Aeron;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps Aeron's conductor thread from unmapping memory that the client's thread is using.
 *
 * <p>Aeron marks a stream closed and unmaps it after a fixed delay, which a paused thread outlasts. Here the conductor also
 * waits for a grace period, as in RCU: until the poll or offer in progress has ended. Later ones see the closed mark, so
 * the client's thread needs no lock.
 */
final class UnmapGuard {
    /** The conductor's longest sleep, well below the half second between a client's heartbeats. */
    private static final long REST_MS = 200;

    private final ReentrantLock clientLock = new ReentrantLock();
    private final Condition timer = clientLock.newCondition();
    private final AtomicBoolean hasLostImage = new AtomicBoolean();
    private final ClientThread thread;
    private volatile boolean isReleased;
    private ConductorIdleStrategy idle;

    UnmapGuard(final ClientThread thread) {
        this.thread = thread;
    }

    /** Hooks the two points at which the conductor unmaps: a duty cycle after an image was lost, and its close. */
    Aeron.Context install(final Aeron.Context context) {
        idle = new ConductorIdleStrategy(context, REST_MS, () -> {
            if (hasLostImage.getAndSet(false)) {
                awaitGracePeriod();
            }
        });
        return context.clientLock(clientLock)
                .closeHandler(this::awaitGracePeriod)
                .unavailableImageHandler(image -> hasLostImage.set(true))
                .idleStrategy(idle);
    }

    /** Stops guarding, because the client's thread is about to close Aeron and will wait for the conductor. */
    void release() {
        isReleased = true;
        if (idle != null) {
            idle.release();
        }
    }

    private void awaitGracePeriod() {
        if (isReleased) {
            return;
        }
        // The client's thread enters without a fence, so its store is given time to become visible.
        boolean wasInterrupted = pause();
        final long count = thread.quiescentCount();
        while (!isReleased && !thread.wasQuiescentSince(count)) {
            wasInterrupted |= pause();
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sleeps without the lock, which a closing conductor holds and the client's thread may need. True if interrupted. */
    private boolean pause() {
        clientLock.lock();
        try {
            timer.await(1, TimeUnit.MILLISECONDS);
            return false;
        } catch (final InterruptedException interrupted) {
            return true;
        } finally {
            clientLock.unlock();
        }
    }
}

package io.fencegate.storage;

import io.fencegate.storage.replay.ReplayBounds;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Ends the replay agent's pause between two polls when a write that a follower waits for has become durable. Other
 * writes wake nobody, so they pay for no system call.
 *
 * <p>The replay agent's thread registers, and the event loop checks. Neither allocates.
 */
final class FollowerWakeUp {
    private final LongSupplier positionFollowed;
    private final ReplayBounds bounds;
    private volatile Thread thread;
    private long positionWoken;

    /** {@code positionFollowed} returns the position of the last write that a follower waited for. */
    FollowerWakeUp(final LongSupplier positionFollowed, final ReplayBounds bounds) {
        this.positionFollowed = positionFollowed;
        this.bounds = bounds;
    }

    /** Makes the calling thread the one to wake, unless there is one. */
    void register() {
        if (thread == null) {
            thread = Thread.currentThread();
        }
    }

    /** Returns 1 if it woke the thread, else 0. */
    int check() {
        final long followed = positionFollowed.getAsLong();
        if (followed <= positionWoken) {
            return 0;
        }
        // An earlier followed write may be durable before the last one is.
        final long durable = bounds.durablePosition();
        if (durable <= positionWoken) {
            return 0;
        }
        positionWoken = durable;
        LockSupport.unpark(thread);
        return 1;
    }
}

package io.fencegate.client.connection.engine.lock;

import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LoopIdle;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.link.OutOfMemory;
import java.util.function.Function;

/**
 * One call that acquires a lock, writes and releases in the background. Runs on the caller's thread.
 *
 * <p>The first attempt gets the lock before its fence is raised, and sends the write with the open. If it loses the lock
 * with nothing written, an ordinary acquire follows, which heals a low token or throws the exact cause.
 *
 * @param <T> the result of the write
 */
final class SingleWrite<T> {
    private final ClientLoop loop;
    private final LockTable locks;
    private final Function<LockWriter, T> write;

    /** Whether this call has followed another at once, so that one more is likely. */
    private final boolean isInSeries;

    SingleWrite(final ClientLoop loop, final LockTable locks, final Function<LockWriter, T> write) {
        this.loop = loop;
        this.locks = locks;
        this.write = write;
        isInSeries = loop.callers().areCallsSlow() && System.nanoTime() - locks.singleWriteEndedNs < LoopIdle.LINGER_NS;
    }

    T run(final LockRequest request) throws InterruptedException {
        loop.checkGateway();
        final Tenure own = locks.ofCurrentThread(request.name());
        // A lock whose holder has seen its loss needs no unlock.
        if (own != null && !loop.locked(own, Tenure::isLossSeen)) {
            throw new IllegalStateException("This thread holds the lock " + request.name()
                    + ", so the call would wait for itself. Write through the HeldLock, or unlock it first.");
        }
        final LockRequest single = request.forSingleWrite();
        try {
            return attempt(single);
        } catch (final LockLostException unwritten) {
            if (!isRetriedAfter(unwritten)) {
                throw (GatewayWentBackException) unwritten.getCause();
            }
            if (!single.isSingleWrite()) {
                throw unwritten;
            }
        }
        return attempt(request);
    }

    /** A gateway that went back is reported only once, so another attempt would hide that. */
    static boolean isRetriedAfter(final FencegateException failure) {
        return failure instanceof LockLostException && !(failure.getCause() instanceof GatewayWentBackException);
    }

    private T attempt(final LockRequest request) throws InterruptedException {
        final Tenure tenure = locks.acquire(request, Long.MAX_VALUE);
        try {
            return write.apply(loop.locked(tenure, Tenure::openForWrite));
        } catch (final WriteUnansweredException unanswered) {
            throw WriteUnansweredException.ofEndedLock(unanswered);
        } finally {
            release(tenure);
        }
    }

    /** A full heap must neither hide the write's outcome nor keep the lock, which the application cannot release. */
    private void release(final Tenure tenure) {
        try {
            if (isInSeries && !loop.locked(tenure.slot, LockSlot::hasWaiter)) {
                deferRelease(tenure);
            } else {
                sendRelease(tenure);
            }
            locks.singleWriteEndedNs = System.nanoTime();
        } catch (final Error error) {
            tenure.waiter.hasFailedToRelease = true;
            if (!OutOfMemory.isCauseOf(error)) {
                throw error;
            }
        }
    }

    /** Leaves the release to the next call's duty cycle. Alone, it would start a sync that the next acquire must wait out. */
    private void deferRelease(final Tenure tenure) {
        loop.idle().linger();
        loop.locked(tenure, tenure.latestHold(), Tenure::drop);
        loop.idle().interruptSleep();
    }

    /** Sends the release on this thread. Any later duty cycle takes its response, unless another thread waits for it. */
    private void sendRelease(final Tenure tenure) {
        loop.locked(tenure, tenure.latestHold(), Tenure::drop);
        loop.callers().cycleOnce();
        if (loop.locked(tenure, SingleWrite::needsLoop)) {
            loop.wake();
        }
    }

    private static boolean needsLoop(final Tenure tenure) {
        return tenure.slot.hasWaiter() || !tenure.isReleasing() && !tenure.isDone();
    }
}

package io.fencegate.client.connection.engine.lock;

import io.fencegate.client.connection.engine.loop.ClientLoop;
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

    SingleWrite(final ClientLoop loop, final LockTable locks, final Function<LockWriter, T> write) {
        this.loop = loop;
        this.locks = locks;
        this.write = write;
    }

    T run(final LockRequest request) throws InterruptedException {
        loop.checkGateway();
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
            return write.apply(tenure.writes());
        } catch (final WriteUnansweredException unanswered) {
            throw WriteUnansweredException.ofEndedLock(unanswered);
        } finally {
            release(tenure);
        }
    }

    /** A full heap must neither hide the write's outcome nor keep the lock, which the application cannot release. */
    private void release(final Tenure tenure) {
        try {
            locks.backgroundRelease.start(tenure, tenure.latestHold());
        } catch (final Error error) {
            tenure.waiter.hasFailedToRelease = true;
            if (!OutOfMemory.isCauseOf(error)) {
                throw error;
            }
        }
    }
}

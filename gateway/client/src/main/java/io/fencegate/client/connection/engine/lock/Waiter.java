package io.fencegate.client.connection.engine.lock;

import io.fencegate.client.connection.engine.loop.Timers;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.StaleTokenException;
import java.util.concurrent.CompletableFuture;

/**
 * A request for a lock. It completes with the tenure, or with null if the lock is taken and the caller may not wait. The
 * fields are guarded by the loop's mutex.
 */
public final class Waiter extends CompletableFuture<Tenure> {
    /** The thread that receives the lock, or null for an asynchronous request. */
    final Thread caller;

    public final long createdNs = System.nanoTime();
    public final LockRequest request;
    public final boolean isTry;
    public boolean mayWait;

    /** Null until the request is queued. */
    LockSlot slot;

    /** Set before a null result that is due to an outage or a grant delay, and not to another holder. */
    public NotReachableException outage;

    /** Whether it waits behind another holder, local or not. Any thread may read it. */
    public volatile boolean isQueued;

    /** Whether its caller has stopped polling before the result. Any thread may read it. */
    volatile boolean isAsleep;

    /** Whether a full heap has kept a single write from giving up its hold. Any thread may set it. */
    volatile boolean hasFailedToRelease;

    /** See {@link BackgroundRelease#isInSeries}. It is set before the request is queued. */
    boolean isInSeries;

    /** Whether its caller blocks without a time limit. It is set before the request is queued. */
    boolean isUnlimited;

    /** Ends the wait or the grace period of an asynchronous request. */
    Timers.Timer timer;

    private long floorSeen;

    Waiter(final LockRequest request, final boolean mayWait, final Thread caller) {
        this.caller = caller;
        this.request = request;
        this.isTry = !mayWait;
        this.mayWait = mayWait;
    }

    /** Whether polling for the result is of no more use, because it is there or depends on another holder. */
    boolean isDoneOrQueued() {
        return isQueued || isDone();
    }

    /** Returns the thread that will own the lock, or null if the lock is not reentrant. */
    Thread owner() {
        return request.isReentrant() ? caller : null;
    }

    /**
     * Returns whether a new grant may succeed where this one was refused, because reclaims raised the gateway's floor
     * after its token was issued. If a later token is not above that floor either, the floor has another cause.
     */
    public boolean mayRetryAfter(final FencegateException refusal) {
        if (refusal instanceof StaleTokenException stale
                && stale.fenceToken() != 0
                && stale.fenceClientId() == 0
                && stale.ourToken() > floorSeen) {
            floorSeen = stale.fenceToken();
            return true;
        }
        return false;
    }
}

package io.fencegate.client.connection.engine;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.StaleTokenException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A request for a lock. Guarded by the loop's mutex. */
final class Waiter {
    /** The thread that will own the lock, or null if the lock is not reentrant. */
    final Thread thread;

    /** The thread that receives the lock, or null for an asynchronous request. */
    final Thread caller;

    /** Completes with the tenure, or with null if the lock is taken and the caller may not wait. */
    final CompletableFuture<Tenure> result = new CompletableFuture<>();

    final long createdNs = System.nanoTime();
    final LockRequest request;
    final Duration ttl;
    final boolean isTry;
    boolean mayWait;

    /** Set before a null result that is due to an unreachable server, and not to another holder. */
    NotReachableException outage;

    private long floorSeen;

    Waiter(final LockRequest request, final boolean mayWait, final Thread caller) {
        this.thread = request.isReentrant() ? caller : null;
        this.caller = caller;
        this.request = request;
        this.ttl = request.ttl();
        this.isTry = !mayWait;
        this.mayWait = mayWait;
    }

    /**
     * Returns whether a new grant may succeed where this one was refused, because reclaims raised the gateway's floor
     * after its token was issued. If a later token is not above that floor either, the floor has another cause.
     */
    boolean mayRetryAfter(final FencegateException refusal) {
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

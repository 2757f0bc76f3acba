package io.fencegate.client.connection.engine;

import io.fencegate.client.error.NotReachableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A request for a lock. Guarded by the loop's mutex. */
final class Waiter {
    /** The thread that will own the lock, or null if the lock is not reentrant. */
    final Thread thread;

    /** Completes with the tenure, or with null if the lock is taken and the caller may not wait. */
    final CompletableFuture<Tenure> result = new CompletableFuture<>();

    final long createdNs = System.nanoTime();
    final LockRequest request;
    final Duration ttl;
    final boolean isTry;
    boolean mayWait;

    /** Set before a null result that is due to an unreachable server, and not to another holder. */
    NotReachableException outage;

    Waiter(final LockRequest request, final boolean mayWait) {
        this.thread = request.isReentrant() ? Thread.currentThread() : null;
        this.request = request;
        this.ttl = request.ttl();
        this.isTry = !mayWait;
        this.mayWait = mayWait;
    }
}

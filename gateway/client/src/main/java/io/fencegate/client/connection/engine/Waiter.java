package io.fencegate.client.connection.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A thread's request for a lock. Guarded by the loop's mutex. */
final class Waiter {
    final Thread thread = Thread.currentThread();

    /** Completes with the tenure, or with null if the lock is taken and the thread may not wait. */
    final CompletableFuture<Tenure> result = new CompletableFuture<>();

    final long createdNs = System.nanoTime();
    final Duration ttl;
    final boolean isTry;
    boolean mayWait;

    Waiter(final Duration ttl, final boolean mayWait) {
        this.ttl = ttl;
        this.isTry = !mayWait;
        this.mayWait = mayWait;
    }
}

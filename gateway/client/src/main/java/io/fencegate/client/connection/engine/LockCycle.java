package io.fencegate.client.connection.engine;

/** One attempt to get a lock for one waiter, up to its release. Guarded by the loop's mutex. */
interface LockCycle {
    /** Whether this cycle is what the waiter waits for, and not just in its way. */
    boolean serves(Waiter waiter);

    /** The tenure, or null before the lock is granted. */
    Tenure tenure();

    /** The server whose response the cycle is waiting for. */
    String awaitedServer();

    boolean isResting();

    /** Whether nothing can be left of the lock. */
    boolean isDone();

    /** Returns whether anything advanced. */
    boolean work(long nowNs);

    void onClientGone(String reason);
}

package io.fencegate.client.connection.engine;

/** What keeps a tenure's lock from expiring. Guarded by the loop's mutex. */
interface Renewal {
    /** Whether the lock has not been found lost. */
    boolean isKeeping();

    /** Whether the lock is known to be held now. */
    boolean isConfirmed();

    /** Why the lock counts as lost if it is not confirmed. */
    String lossReason();

    void stop();
}

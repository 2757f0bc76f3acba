package io.fencegate.client.connection.engine.acquire;

import io.fencegate.client.error.DeniedException;

/** Receives what a command shows about its locks. Every method is called with the loop's mutex held, and must not block. */
public interface CommandListener {
    /** The acquire waits in the sequencer's queue, whose first position is 1. */
    void onQueued(String name, int position);

    /** An acquire that does not wait has found the lock taken. */
    void onDenied(DeniedException denial);

    /** The lease is granted, and earlier holders are fenced next. */
    void onGranted(String name);

    /** A renewal is overdue, and at most a third of the TTL is left. */
    void onDanger(String name, long remainingNs);
}

package io.fencegate.replica.state;

import io.fencegate.storage.flow.Recorder;

/**
 * Collects the leader's records for the log. They have no locator yet, so {@link #lastLocator()} is 0.
 *
 * <p>A barrier is a numbered proof that this member was still the leader when it was requested. It is acknowledged with
 * a later log entry, or with a round that appends nothing. It does not show that earlier records are committed. Fence
 * log offsets are barriers here.
 */
public interface Proposals extends Recorder {
    /** Requests a barrier, and returns its number. If there are records to send, their entry carries it. */
    long requestBarrier();

    /** Like {@link #requestBarrier}, but always asks for a round, so that it waits for no other request's sync. */
    long requestReadBarrier();
}

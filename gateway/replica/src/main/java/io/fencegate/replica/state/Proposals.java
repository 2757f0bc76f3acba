package io.fencegate.replica.state;

import io.fencegate.storage.flow.Recorder;

/**
 * Collects the leader's records for the log. They have no locator yet, so {@link #lastLocator()} is 0.
 *
 * <p>A barrier is a numbered point in the log. Once it is acknowledged, everything proposed before it is committed, and
 * this member was still the leader when it was requested. Fence log offsets are barriers here.
 */
public interface Proposals extends Recorder {
    /** Requests a barrier that enters the log after this call, and returns its number. */
    long requestBarrier();
}

package io.fencegate.replica.state;

import io.fencegate.storage.flow.Recorder;

/**
 * The leader's records on their way into the log. They have no locator yet, so {@link #lastLocator()} is 0.
 *
 * <p>A barrier is a numbered point in the log. Once it is acknowledged, everything proposed before it is committed, and
 * this member was still the leader when it was requested. Fence log offsets are barriers here.
 */
public interface Proposals extends Recorder {
    /** {@return a barrier that enters the log after this call} */
    long requestBarrier();
}

package io.fencegate.sequencer.service;

import io.aeron.cluster.service.ClientSession;

/** Learns of the grants that go to waiting clients. It has no effect on the state. Runs on the service thread. */
public interface WaiterListener {
    /** For a service whose clients are not woken. */
    WaiterListener NONE = new WaiterListener() {};

    /** A grant was sent that does not answer the current command. */
    default void onGrantedFromQueue(final ClientSession session) {}

    /** A session has ended. */
    default void onSessionClosed(final ClientSession session) {}

    /** The service has stopped. */
    default void onTerminate() {}
}

package io.fencegate.client.lease;

/** A handle of the polling API. Its operation advances whenever the client is polled. */
interface LeaseTask {
    /** {@return whether the operation has ended} */
    boolean isOver();
}

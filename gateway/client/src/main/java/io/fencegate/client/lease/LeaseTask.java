package io.fencegate.client.lease;

/** A handle of the polling API. Its operation advances whenever the client is polled. */
interface LeaseTask {
    /**
     * Advances the operation once. The client does not call it; it remains because it is released API.
     *
     * @param realNs ignored
     * @param nowNs ignored
     * @return the work count
     */
    int work(long realNs, long nowNs);

    /** {@return whether the operation has ended} */
    boolean isOver();
}

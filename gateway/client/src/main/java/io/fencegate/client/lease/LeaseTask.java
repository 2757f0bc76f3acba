package io.fencegate.client.lease;

/** A handle of the polling API. Its operation advances whenever the client is polled. */
interface LeaseTask {
    /**
     * Advances the operation once. Nothing calls it, but the handles have released it as a public method.
     *
     * @param realNs ignored
     * @param nowNs ignored
     * @return the work count
     */
    int work(long realNs, long nowNs);

    /** {@return whether the operation has ended} */
    boolean isOver();
}

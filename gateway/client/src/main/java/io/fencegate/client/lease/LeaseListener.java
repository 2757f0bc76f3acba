package io.fencegate.client.lease;

import io.fencegate.client.session.lease.LeaseLoss;

/**
 * Receives the status of a lease from its {@link LeaseKeeper}, so that the holder can raise an alert or stop cleanly.
 * Fencing does not depend on these callbacks.
 *
 * <p>Callbacks run on the client's thread, inside a poll or a blocking call. They may call the {@code offer} methods,
 * close a keeper or watch, or cancel a pending lease, but must not call client methods that block or poll.
 */
public interface LeaseListener {
    /**
     * Called when the sequencer confirms a renewal. A renewal allocates only if the listener implements this method.
     *
     * @param lease the lease, with the grant to use from now on
     */
    default void onRenewed(final Lease lease) {}

    /**
     * Called when a renewal is overdue and at most a third of the TTL is left. Retries continue.
     *
     * @param lease the lease as last confirmed
     * @param remainingNs a lower bound for the time left, in nanoseconds of the local clock
     */
    void onDanger(Lease lease, long remainingNs);

    /**
     * Called when the last confirmation has run out by the local clock, so the lease may have expired. This can happen
     * immediately if the acquire was slow or the keeper started late. It is also called when this client starts to
     * release or revoke the lease.
     *
     * <p>Retries continue: {@link #onRenewed} or {@link #onLost} follows when the sequencer responds.
     *
     * @param lease the lease as last confirmed
     */
    void onUnconfirmed(Lease lease);

    /**
     * Called when the lease is lost. This is the last callback.
     *
     * @param loss how the lease ended and who holds the resource now
     */
    void onLost(LeaseLoss loss);
}

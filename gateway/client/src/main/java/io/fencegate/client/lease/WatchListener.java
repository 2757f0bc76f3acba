package io.fencegate.client.lease;

import io.fencegate.client.session.lease.LeaseEvent;
import io.fencegate.core.grant.LeaseVerdict;

/**
 * Receives the events of a {@link LeaseWatch}.
 *
 * <p>Callbacks run on the client's thread, inside a poll or a blocking call. They may call the {@code offer} methods,
 * close a keeper or watch, or cancel a pending lease, but must not call client methods that block or poll.
 */
public interface WatchListener {
    /**
     * Called when the subscription becomes active.
     *
     * @param revision the number of lease events so far
     */
    default void onWatching(final long revision) {}

    /**
     * Called for each event, in the order of the sequencer's log.
     *
     * @param event the event
     */
    void onEvent(LeaseEvent event);

    /**
     * Called when events may have been missed because the connection was lost or the client polled too slowly. List the
     * leases again to refresh any cached state. {@link #onWatching} follows.
     */
    void onGap();

    /**
     * Called when the sequencer refuses the watch, which ends it.
     *
     * @param verdict the reason for the refusal
     */
    void onRefused(LeaseVerdict verdict);
}

package io.fencegate.core.lease.watch;

/**
 * Receives the output for watches. The outcome of a delivery must not affect the state machine, because whether a
 * watcher keeps up differs between nodes.
 *
 * <p>Called by the thread that drives the lease table, and must not call the table.
 */
public interface WatchEventSink {
    /**
     * The response to a watch command, whether new or repeated.
     *
     * @param revision the revision of the last event so far; the watch receives the later ones
     */
    void onWatching(Watch watch, long revision);

    /** An event matches a watch. The event is valid only during the call. */
    void onEvent(Watch watch, WatchEvent event);

    /** A watch is about to move to another session, perhaps by a late copy of its request. It may still be in use. */
    default void onWatchDisplaced(final Watch watch) {}

    /** A watch has ended. */
    void onWatchEnded(Watch watch);
}

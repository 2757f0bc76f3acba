package io.fencegate.client.session.lease;

import io.fencegate.core.grant.LeaseVerdict;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The state machine of one watch. It subscribes again, with the same request ID, after each new session or leader and
 * after the sequencer has dropped events. It then reports a gap, even if no event was in fact missed.
 *
 * <p>Not thread-safe.
 */
public final class WatchSession {
    private final Queue<LeaseEvent> events = new ArrayDeque<>();
    private final Queue<WatchNews> notifications = new ArrayDeque<>();
    private final long clientId;
    private final long requestId;
    private final String prefix;
    private LeaseCommand watch;
    private LeaseVerdict refusal;
    private long revisionLast;
    private long startRevision;
    private boolean isWatching;
    private boolean wasWatching;

    /**
     * Creates a watch that is not subscribed yet. The request ID identifies it, and an empty prefix matches all names.
     */
    public WatchSession(final long clientId, final long requestId, final String prefix) {
        this.clientId = clientId;
        this.requestId = requestId;
        this.prefix = prefix;
    }

    /** Returns the subscription command to start now, or null if none is due or one is in flight. */
    public LeaseCommand next() {
        takeResponse();
        if (refusal != null || watch != null || isWatching) {
            return null;
        }
        watch = LeaseCommand.watch(clientId, requestId, prefix);
        return watch;
    }

    /**
     * Notes that the subscription has ended: the session or the leader has changed, or the sequencer dropped events.
     */
    public void onDisturbed() {
        takeResponse();
        isWatching = false;
    }

    private void takeResponse() {
        if (watch == null || !watch.isDone()) {
            return;
        }
        final LeaseResponse response = watch.answer();
        watch = null;
        if (response.verdict() != null) {
            refusal = response.verdict();
            notifications.add(WatchNews.REFUSED);
            return;
        }
        if (wasWatching) {
            notifications.add(WatchNews.GAP);
        }
        wasWatching = true;
        isWatching = true;
        // A rebuilt sequencer restarts its revisions.
        revisionLast = response.revision();
        startRevision = response.revision();
        notifications.add(WatchNews.WATCHING);
    }

    /** Queues an event of this watch, unless it is a duplicate. */
    public void onEvent(final LeaseEvent event) {
        takeResponse();
        if (refusal == null && event.revision() > revisionLast) {
            revisionLast = event.revision();
            events.add(event);
            notifications.add(WatchNews.EVENT);
        }
    }

    /** Removes and returns the next notification, or {@code NONE}. */
    public WatchNews news() {
        takeResponse();
        final WatchNews next = notifications.poll();
        return next == null ? WatchNews.NONE : next;
    }

    /** Removes and returns the event of an {@link WatchNews#EVENT} notification. */
    public LeaseEvent takeEvent() {
        return events.remove();
    }

    /** Returns the number of lease events before the latest subscription. */
    public long revision() {
        return startRevision;
    }

    /** Returns why the sequencer refused the watch, or null. */
    public LeaseVerdict refusal() {
        return refusal;
    }

    /** Whether the subscription is confirmed, and not known to have ended. */
    public boolean isWatching() {
        return isWatching;
    }

    /** Whether a subscription was sent, so that the sequencer may have this watch. */
    public boolean isKnown() {
        return wasWatching || watch != null && watch.pace().isSent();
    }

    /** Returns the command that ends this watch, with the given request ID. */
    public LeaseCommand unwatch(final long endId) {
        return LeaseCommand.unwatch(endId, LeaseCommand.watch(clientId, requestId, prefix));
    }

    /** Returns the command in flight, or null. */
    public LeaseCommand command() {
        return watch;
    }

    public long clientId() {
        return clientId;
    }

    /** Returns the request ID, which identifies this watch. */
    public long requestId() {
        return requestId;
    }

    /** Returns the watched name prefix; empty for all names. */
    public String prefix() {
        return prefix;
    }
}

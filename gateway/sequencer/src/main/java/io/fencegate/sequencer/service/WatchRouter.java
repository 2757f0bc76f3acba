package io.fencegate.sequencer.service;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.core.lease.LeaseTable;
import io.fencegate.core.lease.watch.Watch;
import io.fencegate.core.lease.watch.WatchEvent;
import io.fencegate.core.lease.watch.WatchEventSink;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.egress.EgressSessions;
import io.fencegate.sequencer.egress.EventPublisher;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Sends lease events to watchers. If a session does not accept an event, its watch has a gap. The watcher then gets one
 * {@code WatchDropped}, as soon as its session accepts that, and nothing more until it watches again. A slow watcher
 * thus costs a few offers and delays no other client. Every watch has a gap at the start of a term, because a new
 * leader cannot know what its predecessor sent.
 *
 * <p>This state is local to the node, is not in snapshots and does not affect replicated state. Runs on the service
 * thread.
 */
final class WatchRouter implements WatchEventSink {
    /** The delivery state of a watch. */
    private enum State {
        /** Every event since the watch started has been sent. */
        LIVE,
        /** Events were missed, and {@code WatchDropped} has not been sent yet. */
        GAP_PENDING,
        /** Events were missed, and {@code WatchDropped} has been sent. */
        GAP_REPORTED
    }

    private final EventPublisher egress;
    private final IdentityRouter identities;
    private final SequencerCounters counters;
    private final Long2ObjectHashMap<Delivery> deliveries = new Long2ObjectHashMap<>();
    private final Consumer<Watch> gapReporter = this::reportGap;
    private final Set<Displaced> displaced = new LinkedHashSet<>();
    private final EgressSessions sessions;

    WatchRouter(
            final EgressSessions sessions,
            final EventPublisher egress,
            final IdentityRouter identities,
            final SequencerCounters counters) {
        this.sessions = sessions;
        this.egress = egress;
        this.identities = identities;
        this.counters = counters;
    }

    /** Marks every watch as having a gap, because the leader may have changed. */
    void onNewTerm() {
        deliveries.clear();
    }

    /** Marks every watch as having a gap after a right was removed, so that each watcher is authorized again. */
    void onRightsRemoved() {
        deliveries.clear();
    }

    /** Retries the pending {@code WatchDropped} messages. */
    void onTick(final LeaseTable table) {
        table.forEachWatch(gapReporter);
        if (!displaced.isEmpty()) {
            displaced.removeIf(this::tryReport);
        }
    }

    @Override
    public void onWatching(final Watch watch, final long revision) {
        final Delivery delivery = deliveryOf(watch);
        final boolean isSent = egress.onWatching(sessionOf(watch), watch, revision);
        delivery.state = isSent ? State.LIVE : State.GAP_PENDING;
        delivery.revision = revision;
        counters.onSent(isSent);
    }

    @Override
    public void onEvent(final Watch watch, final WatchEvent event) {
        final Delivery delivery = deliveryOf(watch);
        if (delivery.state != State.LIVE) {
            reportGap(watch, delivery);
        } else if (send(sessionOf(watch), watch, event)) {
            delivery.revision = event.revision();
        } else {
            delivery.state = State.GAP_PENDING;
            counters.increment(SequencerCounter.WATCHES_DROPPED);
        }
    }

    @Override
    public void onWatchDisplaced(final Watch watch) {
        final Displaced notice = new Displaced(watch, watch.sessionId());
        if (!tryReport(notice)) {
            displaced.add(notice);
        }
    }

    @Override
    public void onWatchEnded(final Watch watch) {
        deliveries.remove(watch.number());
    }

    private boolean tryReport(final Displaced notice) {
        final ClientSession session = sessions.find(notice.sessionId());
        return session == null || egress.onWatchDropped(session, notice.watch(), 0);
    }

    private boolean send(final ClientSession session, final Watch watch, final WatchEvent event) {
        return sessions.hasRoomForEvent(watch.sessionId())
                && identities.sendIdentity(session, event.holder(), event.token())
                && egress.onEvent(session, watch, event);
    }

    private void reportGap(final Watch watch) {
        reportGap(watch, deliveryOf(watch));
    }

    private void reportGap(final Watch watch, final Delivery delivery) {
        if (delivery.state == State.GAP_PENDING && egress.onWatchDropped(sessionOf(watch), watch, delivery.revision)) {
            delivery.state = State.GAP_REPORTED;
        }
    }

    private ClientSession sessionOf(final Watch watch) {
        return sessions.find(watch.sessionId());
    }

    private Delivery deliveryOf(final Watch watch) {
        Delivery delivery = deliveries.get(watch.number());
        if (delivery == null) {
            delivery = new Delivery();
            deliveries.put(watch.number(), delivery);
        }
        return delivery;
    }

    /** A watch, and the session that it has left. */
    private record Displaced(Watch watch, long sessionId) {}

    /** A watch's delivery state and the last revision sent. A watch that this node has no record of has a gap. */
    private static final class Delivery {
        private State state = State.GAP_PENDING;
        private long revision;
    }
}

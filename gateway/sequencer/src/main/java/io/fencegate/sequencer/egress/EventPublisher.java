package io.fencegate.sequencer.egress;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.codecs.wire.LeaseEventEncoder;
import io.fencegate.codecs.wire.WatchDroppedEncoder;
import io.fencegate.codecs.wire.WatchingEncoder;
import io.fencegate.core.lease.watch.Watch;
import io.fencegate.core.lease.watch.WatchEvent;

/**
 * Encodes watch messages and offers them to a watcher's session without blocking. Each method returns false if the
 * session is null or did not accept the message. That result differs between nodes.
 *
 * <p>Runs on the service thread.
 */
public final class EventPublisher {
    private final EgressBuffer out = new EgressBuffer();
    private final WatchingEncoder watching = new WatchingEncoder();
    private final LeaseEventEncoder leaseEvent = new LeaseEventEncoder();
    private final WatchDroppedEncoder dropped = new WatchDroppedEncoder();

    /** Sends a {@code Watching} with the revision of the last event before the watch started. */
    public boolean onWatching(final ClientSession session, final Watch watch, final long revision) {
        watching.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(watch.requestId())
                .clientId(watch.clientId())
                .revision(revision);
        return out.send(session, watching.encodedLength());
    }

    /** Sends a {@code LeaseEvent}. */
    public boolean onEvent(final ClientSession session, final Watch watch, final WatchEvent event) {
        leaseEvent
                .wrapAndApplyHeader(out.buffer(), 0, out.header())
                .watchRequestId(watch.requestId())
                .clientId(watch.clientId())
                .revision(event.revision())
                .holder(event.holder())
                .token(event.token())
                .remainingMs(event.remainingMs())
                .kind((short) event.kind().code())
                .putResource(event.name(), 0, event.name().capacity());
        return out.send(session, leaseEvent.encodedLength());
    }

    /**
     * Sends a {@code WatchDropped}, which reports that the watch has missed events.
     *
     * @param revision the revision of the last event sent, or 0 if this node does not know it
     */
    public boolean onWatchDropped(final ClientSession session, final Watch watch, final long revision) {
        dropped.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .watchRequestId(watch.requestId())
                .clientId(watch.clientId())
                .revision(revision);
        return out.send(session, dropped.encodedLength());
    }
}

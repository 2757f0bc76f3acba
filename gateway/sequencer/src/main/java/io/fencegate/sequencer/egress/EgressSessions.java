package io.fencegate.sequencer.egress;

import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.fencegate.codecs.wire.RepeatWaitsEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The sessions to which responses are sent. One that has sent {@code Detach} is tracked: it gets {@code RepeatWaits}
 * whenever it may have missed the end of a wait, so its waiters need not repeat their acquires otherwise.
 *
 * <p>This state is local to the node, is not in snapshots and does not affect replicated state. Runs on the service
 * thread.
 */
public final class EgressSessions {
    private static final long ALL_CLIENTS = 0;
    private static final int QUEUED_BYTES_MAX = 16 << 20;

    /** Watch events leave the rest of a session's queue to responses, and delay those only so much. */
    private static final int EVENT_BYTES_MAX = 1 << 20;

    private final Long2ObjectHashMap<TrackedSession> tracked = new Long2ObjectHashMap<>();
    private final List<TrackedSession> pending = new ArrayList<>();
    private final EgressBuffer out = new EgressBuffer();
    private final RepeatWaitsEncoder repeatWaits = new RepeatWaitsEncoder();
    private Cluster cluster;
    private int queuedBytes;

    public void onStart(final Cluster startedCluster) {
        cluster = startedCluster;
    }

    /** Returns the session to send to, or null if it is closed. */
    public ClientSession find(final long sessionId) {
        final TrackedSession session = tracked.get(sessionId);
        return session != null ? session : cluster.getClientSession(sessionId);
    }

    /** Returns what to send to in place of one of the cluster's sessions. */
    public ClientSession of(final ClientSession session) {
        final TrackedSession known = tracked.get(session.id());
        return known != null ? known : session;
    }

    /** Tracks a session until it closes. Once it is shared, it also has a queue for bursts. */
    public void track(final ClientSession session, final boolean isShared) {
        if (!tracked.containsKey(session.id())) {
            tracked.put(session.id(), new TrackedSession(session, this));
        }
        tracked.get(session.id()).isShared |= isShared;
    }

    /** Returns whether a watch event may be offered to a session. */
    public boolean hasRoomForEvent(final long sessionId) {
        final TrackedSession session = tracked.get(sessionId);
        return session == null || session.queuedBytes() < EVENT_BYTES_MAX;
    }

    /** Asks a session to repeat one client's waits, if it is tracked. */
    public void requestRepeats(final long sessionId, final long clientId) {
        sendRepeatWaits(tracked.get(sessionId), clientId);
    }

    /** Makes {@link #flush} ask every tracked session to repeat all its waits. */
    public void requestAllRepeats() {
        for (final TrackedSession session : tracked.values()) {
            session.hasLoss = true;
            onPending(session);
        }
    }

    /** Sends what is pending. Aeron allows that only while a log entry is applied. */
    public void flush() {
        for (int i = pending.size() - 1; i >= 0; i--) {
            final TrackedSession session = pending.get(i);
            if (session.hasLoss && sendRepeatWaits(session, ALL_CLIENTS)) {
                session.hasLoss = false;
            }
            if (session.drain() && !session.hasLoss) {
                session.isPending = false;
                pending.remove(i);
            }
        }
    }

    /** Drops what an earlier term has queued. A new leader cannot know what its predecessor sent. */
    public void onNewTerm() {
        pending.forEach(TrackedSession::discardQueue);
        requestAllRepeats();
    }

    public void onSessionClosed(final long sessionId) {
        final TrackedSession session = tracked.remove(sessionId);
        if (session != null) {
            session.discardQueue();
            pending.remove(session);
        }
    }

    void onPending(final TrackedSession session) {
        if (!session.isPending) {
            session.isPending = true;
            pending.add(session);
        }
    }

    boolean hasRoom() {
        return queuedBytes < QUEUED_BYTES_MAX;
    }

    void countQueued(final int bytes) {
        queuedBytes += bytes;
    }

    private boolean sendRepeatWaits(final TrackedSession session, final long clientId) {
        repeatWaits
                .wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(0)
                .clientId(clientId);
        return out.send(session, repeatWaits.encodedLength());
    }
}

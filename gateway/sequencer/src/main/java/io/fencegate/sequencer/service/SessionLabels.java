package io.fencegate.sequencer.service;

import io.fencegate.core.lease.command.Label;
import io.fencegate.sequencer.snapshot.SnapshotPublisher;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The last {@code Identify} of each open session. Its label reaches the lease table only with a command of that client,
 * so it passes the command's checks of ownership and limits. Runs on the service thread.
 */
final class SessionLabels {
    private final Long2ObjectHashMap<Entry> bySession = new Long2ObjectHashMap<>();

    void put(final long sessionId, final long clientId, final Label label) {
        bySession.put(sessionId, new Entry(clientId, label));
    }

    void remove(final long sessionId) {
        bySession.remove(sessionId);
    }

    void clear() {
        bySession.clear();
    }

    boolean isIdentified(final long sessionId) {
        return bySession.containsKey(sessionId);
    }

    /** Returns the label that a session gave for this client; empty if it named another client or none. */
    Label labelOf(final long sessionId, final long clientId) {
        final Entry entry = bySession.get(sessionId);
        return entry != null && entry.clientId == clientId ? entry.label : Label.NONE;
    }

    /** Writes the entries in the order of their sessions, which is the same on every node. */
    void writeTo(final SnapshotPublisher snapshot) {
        for (final long sessionId : bySession.keySet().stream().sorted().toList()) {
            final Entry entry = bySession.get(sessionId);
            snapshot.onSessionLabel(sessionId, entry.clientId, entry.label);
        }
    }

    /** The content of one {@code Identify}. */
    private record Entry(long clientId, Label label) {}
}

package io.fencegate.sequencer.service;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.cluster.login.SessionPrincipal;
import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Principal;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Maps each session to the principal that the log recorded when it opened. The first session in which the leader names
 * an operator also creates the first access rule.
 *
 * <p>Runs on the service thread.
 */
final class SessionPrincipals {
    private final Long2ObjectHashMap<Principal> bySession = new Long2ObjectHashMap<>();

    void onOpen(final ClientSession session, final AccessTable access) {
        final SessionPrincipal logged = SessionPrincipal.decode(session.encodedPrincipal());
        bySession.put(session.id(), logged.principal());
        if (logged.operator().isNamed()) {
            access.bootstrap(logged.operator().name());
        }
    }

    void onClose(final ClientSession session) {
        bySession.remove(session.id());
    }

    /** Returns a session's principal. For a session restored from a snapshot, it is decoded on first use. */
    Principal of(final ClientSession session) {
        final Principal logged = bySession.get(session.id());
        if (logged != null) {
            return logged;
        }
        final Principal principal =
                SessionPrincipal.decode(session.encodedPrincipal()).principal();
        bySession.put(session.id(), principal);
        return principal;
    }
}

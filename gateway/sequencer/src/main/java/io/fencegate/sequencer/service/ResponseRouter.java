package io.fencegate.sequencer.service;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.Holders;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseResponseSink;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.sequencer.bootstrap.SealKeyState;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.egress.ClientRoutes;
import io.fencegate.sequencer.egress.EgressPublisher;
import io.fencegate.sequencer.egress.EgressSessions;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Sends each response of the lease table to its client. The sender of the current command is reached through that
 * command's session, and any other client through its route. Counts refusals and failed sends.
 *
 * <p>Runs on the service thread.
 */
final class ResponseRouter implements LeaseResponseSink {
    private final CommandAudit audit = new CommandAudit();
    private final ClientRoutes routes;
    private final EgressPublisher egress;
    private final IdentityRouter identities;
    private final SequencerCounters counters;
    private final EgressSessions sessions;
    private Consumer<String> notices = notice -> {};
    private WaiterListener waiters = WaiterListener.NONE;
    private ClientSession commandSession;
    private long commandClientId;

    /** Null below feature level 7, where every client has a route. */
    private Holders routedWaiters;

    ResponseRouter(
            final ClientRoutes routes,
            final EgressSessions sessions,
            final EgressPublisher egress,
            final IdentityRouter identities,
            final SequencerCounters counters) {
        this.routes = routes;
        this.sessions = sessions;
        this.egress = egress;
        this.identities = identities;
        this.counters = counters;
    }

    /** From now on only waiters have routes, so that none is left behind in a session that outlives its clients. */
    void routeOnlyWaiters(final Holders clients) {
        routedWaiters = clients;
        routes.forEach((clientId, sessionId) -> removeUnusedRoute(clientId));
    }

    /** Removes a client's route, unless it has moved to another session, and responds. */
    void onDetach(final ClientSession session, final long clientId, final long requestId) {
        if (routes.sessionOf(clientId) == session.id()) {
            routes.remove(clientId);
        }
        sessions.track(session, requestId != 0);
        onSent(egress.onDetached(sessions.of(session), clientId, requestId));
    }

    /** Makes each waiter repeat its acquire, which is then authorized again. */
    void onRightsRemoved() {
        sessions.requestAllRepeats();
    }

    /** Records the sender of the current command. Its responses use this session until {@link #onCommandEnd}. */
    void onCommandStart(final ClientSession session, final long clientId) {
        if (routedWaiters == null) {
            routes.onCommand(clientId, session.id());
        } else {
            final long routed = routes.sessionOf(clientId);
            if (routed != ClientRoutes.NO_SESSION && routed != session.id()) {
                // This command may move the route, or get the response that ends a wait.
                sessions.requestRepeats(routed, clientId);
            }
        }
        commandSession = session;
        commandClientId = clientId;
    }

    /** Ends the current command. */
    void onCommandEnd() {
        commandSession = null;
    }

    /** Sends a refusal to the given session, regardless of the client's route. */
    void onRefused(final ClientSession session, final long clientId, final long requestId, final LeaseVerdict verdict) {
        counters.onRefused(verdict);
        audit.onRefused(verdict);
        sendRefusal(session, clientId, requestId, verdict);
    }

    /** Sends a refusal without counting it. */
    void sendRefusal(
            final ClientSession session, final long clientId, final long requestId, final LeaseVerdict verdict) {
        onSent(egress.onRefused(session, clientId, requestId, verdict, 0, 0, LeaseEnd.UNKNOWN));
    }

    /** Counts the result of a send. */
    void onSent(final boolean isSent) {
        counters.onSent(isSent);
    }

    /** Sends the live keys, in response to a query or a change. */
    void onKeys(final ClientSession session, final long clientId, final long requestId, final SealKeyState live) {
        counters.onSent(egress.onKeys(session, clientId, requestId, live));
    }

    /** Sends the lease table's limits, in response to a query or a change. */
    void onLimits(final ClientSession session, final long clientId, final long requestId, final LiveLimits limits) {
        counters.onSent(egress.onLimits(session, clientId, requestId, limits));
    }

    void onLastEnd(final ClientSession session, final long clientId, final long requestId, final LastEnd end) {
        counters.onSent(egress.onLastEnd(session, clientId, requestId, end));
    }

    @Override
    public void onGranted(
            final long clientId,
            final long requestId,
            final long token,
            final long ttlMs,
            final long remainingMs,
            final DirectBuffer name,
            final int offset,
            final int length) {
        final ClientSession session = sessionOf(clientId);
        counters.onSent(
                egress.onGranted(session, clientId, requestId, token, ttlMs, remainingMs, name, offset, length));
        removeUnusedRoute(clientId);
        if (session != null && session != commandSession) {
            waiters.onGrantedFromQueue(session);
        }
    }

    @Override
    public void onQueued(final long clientId, final long requestId, final int queuePosition) {
        final ClientSession session = sessionOf(clientId);
        if (routedWaiters != null) {
            routes.put(clientId, session.id());
        }
        counters.onSent(egress.onQueued(session, clientId, requestId, queuePosition));
    }

    @Override
    public void onDenied(
            final long clientId, final long requestId, final long holder, final long token, final long remainingMs) {
        counters.onRefused(LeaseVerdict.DENIED);
        final ClientSession session = sessionOf(clientId);
        counters.onSent(identities.sendIdentity(session, holder, token)
                && egress.onDenied(session, clientId, requestId, holder, token, remainingMs));
    }

    @Override
    public void onRenewed(
            final long clientId,
            final long requestId,
            final long token,
            final long ttlMs,
            final long remainingMs,
            final DirectBuffer name,
            final int offset,
            final int length) {
        final ClientSession session = sessionOf(clientId);
        counters.onSent(
                egress.onRenewed(session, clientId, requestId, token, ttlMs, remainingMs, name, offset, length));
    }

    @Override
    public void onReleased(final long clientId, final long requestId, final long token) {
        final ClientSession session = sessionOf(clientId);
        counters.onSent(egress.onReleased(session, clientId, requestId, token));
    }

    @Override
    public void onCancelled(final long clientId, final long requestId, final long waitRequestId) {
        counters.onSent(egress.onCancelled(sessionOf(clientId), clientId, requestId, waitRequestId));
    }

    @Override
    public void onRevoked(
            final long clientId,
            final long requestId,
            final long token,
            final long revokedToken,
            final long revokedHolder,
            final DirectBuffer name,
            final int offset,
            final int length) {
        final ClientSession session = sessionOf(clientId);
        audit.onChanged(name.getStringWithoutLengthUtf8(offset, length));
        notices.accept("revoked a lease: resource=" + name.getStringWithoutLengthUtf8(offset, length)
                + " revokedToken=" + revokedToken + " holder="
                + HexFormat.of().toHexDigits(revokedHolder)
                + " token=" + token + " by=" + HexFormat.of().toHexDigits(clientId));
        counters.onSent(identities.sendIdentity(session, revokedHolder, revokedToken)
                && egress.onRevoked(
                        session, clientId, requestId, token, revokedToken, revokedHolder, name, offset, length));
    }

    @Override
    public void onFloor(final long clientId, final long requestId, final boolean isRaised, final long termOffset) {
        if (isRaised) {
            audit.onChanged("termOffset " + termOffset);
        }
        final ClientSession session = sessionOf(clientId);
        counters.onSent(
                isRaised
                        ? egress.onFloorRaised(session, clientId, requestId, termOffset)
                        : egress.onFloorKept(session, clientId, requestId, termOffset));
    }

    @Override
    public void onDescribed(
            final DecodedCommand command,
            final long holder,
            final long token,
            final long ttlMs,
            final long remainingMs,
            final int waiters) {
        final ClientSession session = sessionOf(command.clientId());
        counters.onSent(identities.sendIdentity(session, holder, token)
                && egress.onDescribed(session, command, holder, token, ttlMs, remainingMs, waiters));
    }

    @Override
    public void onUnwatched(final long clientId, final long requestId, final long watchRequestId) {
        counters.onSent(egress.onUnwatched(sessionOf(clientId), clientId, requestId, watchRequestId));
    }

    @Override
    public void onRefused(
            final long clientId,
            final long requestId,
            final LeaseVerdict verdict,
            final long currentToken,
            final long currentHolder,
            final LeaseEnd end) {
        counters.onRefused(verdict);
        if (commandSession != null && clientId == commandClientId) {
            audit.onRefused(verdict);
        }
        final ClientSession session = sessionOf(clientId);
        counters.onSent(identities.sendIdentity(session, currentHolder, currentToken)
                && egress.onRefused(session, clientId, requestId, verdict, currentToken, currentHolder, end));
        removeUnusedRoute(clientId);
    }

    private void removeUnusedRoute(final long clientId) {
        if (routedWaiters != null && !routedWaiters.isWaiting(clientId)) {
            routes.remove(clientId);
        }
    }

    private ClientSession sessionOf(final long clientId) {
        return commandSession != null && clientId == commandClientId
                ? commandSession
                : sessions.find(routes.sessionOf(clientId));
    }

    void waiters(final WaiterListener listener) {
        waiters = listener;
    }

    CommandAudit audit() {
        return audit;
    }

    /** Sets where the notices of every node go, and those that only the leader logs. */
    void notices(final Consumer<String> ofAll, final Consumer<String> ofLeader) {
        notices = ofLeader;
        audit.listen(ofAll, ofLeader);
    }
}

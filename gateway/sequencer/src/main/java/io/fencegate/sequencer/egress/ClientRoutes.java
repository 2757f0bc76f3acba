package io.fencegate.sequencer.egress;

import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.Chain;
import io.fencegate.core.lease.order.ClientIndex;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Through which cluster session a client is reached when the sequencer has something to say unasked: the latest session
 * in which it sent a command. Built from the log alone, so that every node knows the same; a waiter
 * without a route is passed over.
 *
 * <p>Bounded: while it is full, clients that it does not know get their answers only when they ask again. A route that
 * ends is used again for another client.
 *
 * <p>Called by the service container's thread.
 */
public final class ClientRoutes {
    /** No session. */
    public static final long NO_SESSION = -1;

    private final LiveLimits limits;
    private final ClientIndex<Route> routes = new ClientIndex<>();
    private final Long2ObjectHashMap<Chain<Route>> routesBySession = new Long2ObjectHashMap<>();
    private final Chain<Route> routesFree = new Chain<>();

    /**
     * Knows no client yet.
     *
     * @param limits of the clients known at once; where that falls, nobody is forgotten
     */
    public ClientRoutes(final LiveLimits limits) {
        this.limits = limits;
    }

    /**
     * A client sent a command.
     *
     * @param clientId that sent it
     * @param sessionId of the cluster session in which it came
     */
    public void onCommand(final long clientId, final long sessionId) {
        final Route known = routes.find(clientId);
        if (known == null && routes.size() < limits.now().clients()) {
            restore(clientId, sessionId);
        } else if (known != null && known.sessionId != sessionId) {
            routesBySession.get(known.sessionId).remove(known);
            lead(known, sessionId);
        }
    }

    /**
     * Takes over a route of a snapshot, however many there are.
     *
     * @param clientId of the client, who has no route yet
     * @param sessionId of its cluster session
     */
    public void restore(final long clientId, final long sessionId) {
        final Route free = routesFree.poll();
        final Route route = free == null ? new Route() : free;
        route.clientId = clientId;
        routes.add(clientId, route, limits.now().clients());
        lead(route, sessionId);
    }

    /**
     * A cluster session ended: its clients can not be reached until they come back.
     *
     * @param sessionId of the session
     */
    public void onSessionClosed(final long sessionId) {
        final Chain<Route> ended = routesBySession.remove(sessionId);
        if (ended == null) {
            return;
        }
        for (Route route = ended.first(); route != null; route = route.next()) {
            routes.remove(route.clientId);
        }
        routesFree.appendAll(ended);
    }

    /**
     * The session of a client.
     *
     * @param clientId of the client
     * @return its cluster session, or {@link #NO_SESSION}
     */
    public long sessionOf(final long clientId) {
        final Route route = routes.find(clientId);
        return route == null ? NO_SESSION : route.sessionId;
    }

    /**
     * Shows every route, in the order of the clients' ids: nodes that came to the same routes by different ways, one of
     * them from a snapshot, show the same.
     *
     * @param visitor of clientId and session
     */
    public void forEach(final RouteVisitor visitor) {
        for (final long clientId : routes.ids()) {
            visitor.onRoute(clientId, routes.find(clientId).sessionId);
        }
    }

    private void lead(final Route route, final long sessionId) {
        Chain<Route> ofSession = routesBySession.get(sessionId);
        if (ofSession == null) {
            ofSession = new Chain<>();
            routesBySession.put(sessionId, ofSession);
        }
        route.sessionId = sessionId;
        ofSession.append(route);
    }

    /** Sees one route after the other. */
    @FunctionalInterface
    public interface RouteVisitor {
        /**
         * One route.
         *
         * @param clientId of the client
         * @param sessionId of its cluster session
         */
        void onRoute(long clientId, long sessionId);
    }

    /** Where a client is; it stands in the chain of that session. */
    private static final class Route extends Chain.Link<Route> {
        private long clientId;
        private long sessionId;
    }
}

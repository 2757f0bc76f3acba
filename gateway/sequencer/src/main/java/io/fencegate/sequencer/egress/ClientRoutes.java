package io.fencegate.sequencer.egress;

import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.ClientIndex;
import io.fencegate.core.lease.order.IntrusiveList;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongLongConsumer;

/**
 * Maps each client to the cluster session of its latest command, which is where unsolicited responses are sent. The map
 * is built only from the log, so it is the same on every node. A waiter without a route is skipped while another has
 * one.
 *
 * <p>Its size is bounded by the client limit. While it is full, an unknown client gets a delayed response only by
 * repeating its command. Route objects are pooled.
 *
 * <p>From feature level 7 only a waiter has a route, which leads to the session that last got {@code Queued} for it.
 *
 * <p>Runs on the service thread.
 */
public final class ClientRoutes {
    /** The session ID of a client without a route. */
    public static final long NO_SESSION = -1;

    private final LiveLimits limits;
    private final ClientIndex<Route> routes = new ClientIndex<>();
    private final Long2ObjectHashMap<IntrusiveList<Route>> routesBySession = new Long2ObjectHashMap<>();
    private final IntrusiveList<Route> routesFree = new IntrusiveList<>();

    /** Creates an empty map. Lowering the client limit later does not remove routes. */
    public ClientRoutes(final LiveLimits limits) {
        this.limits = limits;
    }

    /** Records the session in which a client sent a command. */
    public void onCommand(final long clientId, final long sessionId) {
        if (routes.size() < limits.current().clients() || routes.find(clientId) != null) {
            put(clientId, sessionId);
        }
    }

    /** Removes a client's route, if it has one. */
    public void remove(final long clientId) {
        final Route route = routes.find(clientId);
        if (route != null) {
            routes.remove(clientId);
            routesBySession.get(route.sessionId).remove(route);
            routesFree.push(route);
        }
    }

    /** Adds or moves a client's route, ignoring the client limit. */
    public void put(final long clientId, final long sessionId) {
        final Route known = routes.find(clientId);
        if (known == null) {
            restore(clientId, sessionId);
        } else if (known.sessionId != sessionId) {
            routesBySession.get(known.sessionId).remove(known);
            link(known, sessionId);
        }
    }

    /** Adds a route, ignoring the client limit, as loading a snapshot requires. The client must not have one yet. */
    public void restore(final long clientId, final long sessionId) {
        final Route free = routesFree.poll();
        final Route route = free == null ? new Route() : free;
        route.clientId = clientId;
        routes.add(clientId, route, limits.current().clients());
        link(route, sessionId);
    }

    /** Removes a closed session's routes. Its clients are unreachable until they send another command. */
    public void onSessionClosed(final long sessionId) {
        final IntrusiveList<Route> ended = routesBySession.remove(sessionId);
        if (ended == null) {
            return;
        }
        for (Route route = ended.first(); route != null; route = route.next()) {
            routes.remove(route.clientId);
        }
        routesFree.appendAll(ended);
    }

    /** Returns a client's session ID, or {@link #NO_SESSION}. */
    public long sessionOf(final long clientId) {
        final Route route = routes.find(clientId);
        return route == null ? NO_SESSION : route.sessionId;
    }

    /**
     * Visits each client ID and its session ID. The order is by client ID, so it does not depend on whether the routes
     * came from the log or a snapshot.
     */
    public void forEach(final LongLongConsumer visitor) {
        for (final long clientId : routes.ids()) {
            visitor.accept(clientId, routes.find(clientId).sessionId);
        }
    }

    private void link(final Route route, final long sessionId) {
        IntrusiveList<Route> sessionRoutes = routesBySession.get(sessionId);
        if (sessionRoutes == null) {
            sessionRoutes = new IntrusiveList<>();
            routesBySession.put(sessionId, sessionRoutes);
        }
        route.sessionId = sessionId;
        sessionRoutes.append(route);
    }

    /** A client's route, linked into its session's list. */
    private static final class Route extends IntrusiveList.Link<Route> {
        private long clientId;
        private long sessionId;
    }
}

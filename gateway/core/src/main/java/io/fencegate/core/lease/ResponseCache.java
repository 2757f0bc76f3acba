package io.fencegate.core.lease;

import io.fencegate.core.access.Principal;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.ClientIndex;
import io.fencegate.core.lease.order.IntrusiveList;
import io.fencegate.core.lease.order.PooledName;
import java.util.function.Consumer;

/**
 * Caches each client's requests with their responses, so that a repeated command gets its response again and does not
 * run twice.
 *
 * <p>The cache limits the number of clients and the responses per client, and keeps fewer per client when the total is
 * very high. A client that holds a lease or waits is never evicted; any other is evicted after {@code answersKeptMs} of
 * silence. Lowering a limit evicts nothing at once: a client above it loses two responses for each new one, and no new
 * client is admitted while there are too many.
 *
 * <p>A request ID at or just below the highest evicted one is refused, so a late repeat can neither extend a newer
 * lease nor join a queue. For a new client, that bound starts {@code answersPerClient} below its first request. If
 * several processes share a client ID, the bound covers only the one whose response was evicted last. A late repeat
 * from another runs as a new command, which still cannot shorten or end a newer lease.
 *
 * <p>From feature level 7, a full cache admits a new client by moving the one that has been idle the longest to
 * {@link RetiredClients}.
 *
 * <p>Entries are pooled, so the cache allocates only when it grows past its previous peak, or retires a client. Not
 * thread-safe.
 */
final class ResponseCache {
    /** The most responses that one new response evicts. It bounds a command's work after a limit was lowered. */
    private static final int EVICTIONS_PER_RESPONSE = 2;

    /** Above this total, about 100 MB of memory, each client keeps only {@link #RESPONSES_PER_CLIENT_MIN} responses. */
    private static final int RESPONSES_MAX = 1 << 18;

    /** More than a client has in flight if it sends its commands one after another. */
    private static final int RESPONSES_PER_CLIENT_MIN = 16;

    private final IntrusiveList<ClientEntry> busy = new IntrusiveList<>();
    private final IntrusiveList<ClientEntry> idle = new IntrusiveList<>();
    private final IntrusiveList<ClientEntry> clientsFree = new IntrusiveList<>();
    private final IntrusiveList<RequestEntry> requestsFree = new IntrusiveList<>();
    private final LiveLimits limits;
    private final ClientIndex<ClientEntry> clients = new ClientIndex<>();
    private final RetiredClients retired = new RetiredClients();
    private int responseCount;
    private boolean servesSharedSessions;

    ResponseCache(final LiveLimits limits) {
        this.limits = limits;
    }

    void enableSharedSessions() {
        servesSharedSessions = true;
    }

    RetiredClients retired() {
        return retired;
    }

    ClientEntry find(final long clientId) {
        return clients.find(clientId);
    }

    /** Adds a new client, or returns null if the client limit is reached. */
    ClientEntry admit(final DecodedCommand command, final long logTimeMs) {
        if (isFull() && (!evictOneClient(logTimeMs) || isFull()) && !retireOneClient()) {
            return null;
        }
        final long evictedHighest = command.requestId() - limits.current().answersPerClient();
        return add(command.clientId(), command.principal(), evictedHighest, false, logTimeMs);
    }

    /** Adds a client with the given state, without checking the limit. */
    ClientEntry add(
            final long clientId,
            final Principal principal,
            final long evictedHighest,
            final boolean isBusy,
            final long idleSinceMs) {
        final ClientEntry free = clientsFree.poll();
        final ClientEntry client = (free == null ? new ClientEntry() : free).init(clientId, principal, evictedHighest);
        clients.add(clientId, client, limits.current().clients());
        link(client, isBusy, idleSinceMs);
        return client;
    }

    RequestEntry addRequest(
            final ClientEntry client,
            final CachedCommandKind kind,
            final DecodedCommand command,
            final PooledName name) {
        final RequestEntry free = requestsFree.poll();
        final RequestEntry request = (free == null ? new RequestEntry() : free).init(client, kind, command, name);
        client.add(request);
        return request;
    }

    /** Caches a request that has its final response, and evicts its client's oldest ones above the limit. */
    void onResponded(final RequestEntry request) {
        final ClientEntry client = request.client();
        client.onResponded(request);
        responseCount++;
        final int kept = responsesKept(client);
        for (int i = 0; i < EVICTIONS_PER_RESPONSE && client.responseCount() > kept; i++) {
            requestsFree.push(client.evictOldest());
            responseCount--;
        }
    }

    /** A client with many leases has many commands in flight: a renewal and a release of each. */
    private int responsesKept(final ClientEntry client) {
        final int limit = limits.current().answersPerClient();
        if (responseCount <= RESPONSES_MAX) {
            return limit;
        }
        return Math.min(limit, RESPONSES_PER_CLIENT_MIN + (servesSharedSessions ? 2 * client.leases() : 0));
    }

    /** Caches a response from a snapshot, ignoring the limits. */
    void restore(final RequestEntry request) {
        request.client().onResponded(request);
        responseCount++;
    }

    /** Moves a client to the right list after a command, or after its leases or waits have changed. */
    void touch(final ClientEntry client, final long logTimeMs) {
        if (client.isListedAsBusy()) {
            if (client.isBusy()) {
                return;
            }
            busy.remove(client);
        } else {
            idle.remove(client);
        }
        link(client, client.isBusy(), logTimeMs);
    }

    /** Evicts the client that has been idle the longest, if it has expired. Returns whether it did. */
    boolean evictOneClient(final long logTimeMs) {
        final ClientEntry oldest = idle.first();
        if (oldest == null
                || logTimeMs - oldest.idleSinceMs() < limits.current().answersKeptMs()) {
            return false;
        }
        remove(oldest);
        return true;
    }

    /** Forgets the oldest retired client, if it has expired. Returns whether it did. */
    boolean forgetOneRetired(final long logTimeMs) {
        return retired.forgetOne(logTimeMs - limits.current().answersKeptMs());
    }

    private boolean retireOneClient() {
        if (clientsCounted() >= limits.current().clients()) {
            return false;
        }
        retired.add(idle.first());
        remove(idle.first());
        return true;
    }

    private void remove(final ClientEntry idleClient) {
        idle.remove(idleClient);
        clients.remove(idleClient.id());
        responseCount -= idleClient.responseCount();
        idleClient.clear(requestsFree);
        clientsFree.push(idleClient);
    }

    private boolean isFull() {
        return clients.size() >= limits.current().clients();
    }

    /** Returns the number of clients that cannot make room for a new one. */
    int clientsCounted() {
        return servesSharedSessions && !retired.isFull() ? busy.size() : clients.size();
    }

    int size() {
        return clients.size();
    }

    /** Visits the clients in snapshot order. */
    void forEach(final Consumer<ClientEntry> visitor) {
        for (ClientEntry client = busy.first(); client != null; client = client.next()) {
            visitor.accept(client);
        }
        for (ClientEntry client = idle.first(); client != null; client = client.next()) {
            visitor.accept(client);
        }
    }

    void visit(final LeaseStateVisitor visitor) {
        visit(busy, visitor);
        visit(idle, visitor);
        retired.visit(visitor);
    }

    private void link(final ClientEntry client, final boolean isBusy, final long idleSinceMs) {
        client.listedAsBusy(isBusy);
        client.idleSinceMs(idleSinceMs);
        (isBusy ? busy : idle).append(client);
    }

    private static void visit(final IntrusiveList<ClientEntry> clients, final LeaseStateVisitor visitor) {
        final DecodedCommand command = new DecodedCommand();
        for (ClientEntry client = clients.first(); client != null; client = client.next()) {
            visitor.onClient(
                    client.id(),
                    client.principal(),
                    client.evictedHighest(),
                    client.isListedAsBusy(),
                    client.idleSinceMs());
            client.ended().visit(visitor);
            for (RequestEntry request = client.firstResponded(); request != null; request = request.next()) {
                request.copyTo(command);
                visitor.onResponse(
                        request.kind(),
                        command,
                        request.verdict(),
                        request.responseHolder(),
                        request.responseToken(),
                        request.responseTtlMs(),
                        request.deadlineMs(),
                        request.end());
            }
        }
    }
}

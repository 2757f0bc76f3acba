package io.fencegate.core.lease;

import io.fencegate.core.access.Principal;
import io.fencegate.core.lease.command.CommandKind;
import io.fencegate.core.lease.command.LeaseCommand;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.Chain;
import io.fencegate.core.lease.order.ClientIndex;
import io.fencegate.core.lease.order.Name;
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
 * <p>Entries are pooled, so the cache allocates only when it grows past its previous peak. Not thread-safe.
 */
final class AnswerCache {
    /** The most responses that one new response evicts. It bounds a command's work after a limit was lowered. */
    private static final int FORGOTTEN_PER_ANSWER = 2;

    /** Above this total, about 100 MB of memory, each client keeps only {@link #ANSWERS_LEAST} responses. */
    private static final int ANSWERS_MAX = 1 << 18;

    /** More than a client has in flight if it sends its commands one after another. */
    private static final int ANSWERS_LEAST = 16;

    private final Chain<Client> busy = new Chain<>();
    private final Chain<Client> idle = new Chain<>();
    private final Chain<Client> clientsFree = new Chain<>();
    private final Chain<Request> requestsFree = new Chain<>();
    private final LiveLimits limits;
    private final ClientIndex<Client> clients = new ClientIndex<>();
    private int answers;

    AnswerCache(final LiveLimits limits) {
        this.limits = limits;
    }

    Client find(final long clientId) {
        return clients.find(clientId);
    }

    /** Adds a new client, or returns null if the client limit is reached. */
    Client admit(final LeaseCommand command, final long logTimeMs) {
        final int clientsMax = limits.now().clients();
        if (clients.size() >= clientsMax && (!forgetOne(logTimeMs) || clients.size() >= clientsMax)) {
            return null;
        }
        final long forgottenHighest = command.requestId() - limits.now().answersPerClient();
        return add(command.clientId(), command.principal(), forgottenHighest, false, logTimeMs);
    }

    /** Adds a client with the given state, without checking the limit. */
    Client add(
            final long clientId,
            final Principal principal,
            final long forgottenHighest,
            final boolean isBusy,
            final long idleSinceMs) {
        final Client free = clientsFree.poll();
        final Client client = (free == null ? new Client() : free).of(clientId, principal, forgottenHighest);
        clients.add(clientId, client, limits.now().clients());
        list(client, isBusy, idleSinceMs);
        return client;
    }

    Request remember(final Client client, final CommandKind kind, final LeaseCommand command, final Name name) {
        final Request free = requestsFree.poll();
        final Request request = (free == null ? new Request() : free).of(client, kind, command, name);
        client.add(request);
        return request;
    }

    /** Caches a request that has its final response, and evicts its client's oldest ones above the limit. */
    void answered(final Request request) {
        final Client client = request.client();
        client.answered(request);
        answers++;
        final int limit = limits.now().answersPerClient();
        final int kept = answers > ANSWERS_MAX ? Math.min(ANSWERS_LEAST, limit) : limit;
        for (int i = 0; i < FORGOTTEN_PER_ANSWER && client.answers() > kept; i++) {
            requestsFree.push(client.forgetOldest());
            answers--;
        }
    }

    /** Caches a response from a snapshot, ignoring the limits. */
    void restore(final Request request) {
        request.client().answered(request);
        answers++;
    }

    /** Moves a client to the right list after a command, or after its leases or waits have changed. */
    void touch(final Client client, final long logTimeMs) {
        if (client.isListedAsBusy()) {
            if (client.isBusy()) {
                return;
            }
            busy.remove(client);
        } else {
            idle.remove(client);
        }
        list(client, client.isBusy(), logTimeMs);
    }

    /** Evicts the client that has been idle the longest, if it has expired. Returns whether it did. */
    boolean forgetOne(final long logTimeMs) {
        final Client silent = idle.first();
        if (silent == null || logTimeMs - silent.idleSinceMs() < limits.now().answersKeptMs()) {
            return false;
        }
        idle.remove(silent);
        clients.remove(silent.id());
        answers -= silent.answers();
        silent.end(requestsFree);
        clientsFree.push(silent);
        return true;
    }

    int size() {
        return clients.size();
    }

    /** Visits the clients in snapshot order. */
    void forEach(final Consumer<Client> visitor) {
        for (Client client = busy.first(); client != null; client = client.next()) {
            visitor.accept(client);
        }
        for (Client client = idle.first(); client != null; client = client.next()) {
            visitor.accept(client);
        }
    }

    void visit(final LeaseStateVisitor visitor) {
        visit(busy, visitor);
        visit(idle, visitor);
    }

    private void list(final Client client, final boolean isBusy, final long idleSinceMs) {
        client.listedAsBusy(isBusy);
        client.idleSinceMs(idleSinceMs);
        (isBusy ? busy : idle).append(client);
    }

    private static void visit(final Chain<Client> clients, final LeaseStateVisitor visitor) {
        final LeaseCommand command = new LeaseCommand();
        for (Client client = clients.first(); client != null; client = client.next()) {
            visitor.onClient(
                    client.id(),
                    client.principal(),
                    client.forgottenHighest(),
                    client.isListedAsBusy(),
                    client.idleSinceMs());
            client.ended().visit(visitor);
            for (Request request = client.firstAnswered(); request != null; request = request.next()) {
                request.describe(command);
                visitor.onAnswer(
                        request.kind(),
                        command,
                        request.verdict(),
                        request.answerHolder(),
                        request.answerToken(),
                        request.answerTtlMs(),
                        request.deadlineMs(),
                        request.end());
            }
        }
    }
}

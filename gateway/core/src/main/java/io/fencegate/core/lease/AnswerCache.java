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
 * Remembers who asked what and was answered what, so that a repeated command is answered and not run again.
 *
 * <p>Bounds: so many clients, so many answers of each, and fewer of each where there are very many in all. A client that
 * holds a lease or waits is never forgotten; any other is when it was silent for a given log time. A request at or closely
 * below the highest forgotten one is refused: a late repeat can then prolong no newer lease and stand in no queue. Of a
 * client met for the first time, so is what is further back than it may have requests under way. Where several processes of
 * one holder take turns, this is known of the one whose answer was forgotten last; the late repeat of another one is run as
 * a new command, which can shorten or end no newer lease either.
 *
 * <p>Where a limit falls, nothing is forgotten at once: a client of which more answers are remembered than may be loses two
 * with each new one, and no client is met while there are too many.
 *
 * <p>What is forgotten is used again: it allocates only while it remembers more than ever before.
 *
 * <p>One thread.
 */
final class AnswerCache {
    /** Answers of one client that a new one drives out at most: the work of a command has a bound, whatever the limit was. */
    private static final int FORGOTTEN_PER_ANSWER = 2;

    /** Answers of all clients above which each keeps only {@link #ANSWERS_LEAST}: some 100 MB of memory. */
    private static final int ANSWERS_MAX = 1 << 18;

    /** More than a client waits for at a time that asks one thing after the other. */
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

    /** Begins to remember a client, or returns null where there is no room. */
    Client admit(final LeaseCommand command, final long logTimeMs) {
        final int clientsMax = limits.now().clients();
        if (clients.size() >= clientsMax && (!forgetOne(logTimeMs) || clients.size() >= clientsMax)) {
            return null;
        }
        final long forgottenHighest = command.requestId() - limits.now().answersPerClient();
        return add(command.clientId(), command.principal(), forgottenHighest, false, logTimeMs);
    }

    /** Remembers a client as a snapshot tells it. */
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

    /** A request has its last answer: remembers it, and forgets older ones of its client above their count. */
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

    /** Remembers an answer as a snapshot tells it, however many there are. */
    void restore(final Request request) {
        request.client().answered(request);
        answers++;
    }

    /** A client gave a sign of life, or its leases and waits changed. */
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

    /** Forgets the client that is silent the longest, if that is long enough. */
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

    /** Visits the clients in the order of a snapshot. */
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

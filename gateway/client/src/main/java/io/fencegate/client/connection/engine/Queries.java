package io.fencegate.client.connection.engine;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.PendingRead;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.client.session.lease.LeaseAnswer;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.takeover.TrimGuard;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Reads records and describes leases for any thread, without blocking the loop. */
public final class Queries {
    private final ClientLoop loop;
    private final SharedReads feeds;

    /** By partition, because a gateway session carries one read at a time. Guarded by the loop's mutex. */
    private final Map<Integer, QueryQueue<LastRecord>> reads = new HashMap<>();

    private final QueryQueue<LeaseState> descriptions = new QueryQueue<>("sequencer", LeaseState::token);
    private final QueryQueue<LeaseAnswer> confirmations = new QueryQueue<>("sequencer", LeaseAnswer::token);

    public Queries(final ClientLoop loop, final SharedReads feeds) {
        this.loop = loop;
        this.feeds = feeds;

        loop.add(descriptions);
        loop.add(confirmations);
    }

    public Optional<LastRecord> read(final String name) {
        loop.checkGateway();
        try {
            return Optional.of(readsOf(name).call(name, client -> new PendingRead(client, name)::poll));
        } catch (final RefusedException refused) {
            if (refused.verdict() == Verdict.NO_RECORD || refused.verdict() == Verdict.UNKNOWN_RESOURCE) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    public TrimGuard newTrimGuard(final String name) {
        return new TrimGuard(name, (request, isFollowing) -> feeds.start(request));
    }

    public LeaseState describe(final String name) {
        return descriptions.call(name, client -> client.offerDescribe(name)::state);
    }

    /** Returns whether the sequencer still has a lease. It asks with the shortest renewal, which needs no other right. */
    public boolean isLive(final Grant grant) {
        final LeaseAnswer response = confirmations.call(grant.resource(), client -> {
            final SequencerLink link = client.leaseCalls().link();
            final LeaseCommand renewal =
                    LeaseCommand.renew(link.engine().requestIds().next(), grant, LeaseTenure.TTL_MIN_MS);
            link.engine().start(renewal, System.nanoTime());
            return () -> {
                if (renewal.isTimedOut()) {
                    throw link.unreachable(renewal);
                }
                return renewal.isDone() ? renewal.answer() : null;
            };
        });
        if (response.verdict() == LeaseVerdict.LEASE_LOST) {
            return false;
        }
        Refusals.check(grant, response, LeaseVerdict.RENEWED);
        return true;
    }

    /** Returns the queue of reads for a resource's partition. */
    private QueryQueue<LastRecord> readsOf(final String resource) {
        loop.awaitClient("gateway", resource);
        return loop.locked(() -> {
            loop.checkOpen();
            return reads.computeIfAbsent(loop.client().partitionOf(resource), partition -> {
                final QueryQueue<LastRecord> queue = new QueryQueue<>("gateway", LastRecord::token);
                loop.add(queue);
                return queue;
            });
        });
    }

    private record Query<T>(
            String name, Function<FencegateClient, Supplier<T>> start, long createdNs, CompletableFuture<T> result) {}

    /** Runs the queries to one server in order. A started query yields null until it has its response. */
    private final class QueryQueue<T> implements Task {
        private final Deque<Query<T>> queries = new ArrayDeque<>();
        private final String server;
        private final ToLongFunction<T> tokenOf;
        private Supplier<T> running;

        QueryQueue(final String server, final ToLongFunction<T> tokenOf) {
            this.server = server;
            this.tokenOf = tokenOf;
        }

        T call(final String name, final Function<FencegateClient, Supplier<T>> start) {
            final Query<T> query = new Query<>(name, start, System.nanoTime(), new CompletableFuture<>());
            loop.update(() -> {
                loop.checkOpen();
                queries.add(query);
            });
            return Futures.join(query.result());
        }

        @Override
        public boolean work(final long nowNs) {
            final Query<T> query = queries.peek();
            if (query == null) {
                return false;
            }
            try {
                if (nowNs - query.createdNs() > loop.timeoutNs()) {
                    throw loop.timedOut(server, query.name());
                }
                if (loop.isReconnecting()) {
                    return false;
                }
                if (running == null) {
                    running = query.start().apply(loop.client());
                }
                final T response = running.get();
                if (response == null) {
                    return false;
                }
                loop.onTokenSeen(query.name(), tokenOf.applyAsLong(response), query.createdNs());
                query.result().complete(response);
            } catch (final FencegateException | IllegalStateException failure) {
                query.result().completeExceptionally(failure);
            }
            queries.remove();
            running = null;
            return true;
        }

        @Override
        public boolean isResting() {
            return queries.isEmpty();
        }

        @Override
        public boolean isDone() {
            return loop.isClosed() && queries.isEmpty();
        }

        @Override
        public void onClosing() {
            queries.forEach(query -> query.result().completeExceptionally(loop.closedException()));
            queries.clear();
        }

        @Override
        public void onClientGone(final String reason) {
            running = null;
        }
    }
}

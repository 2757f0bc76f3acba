package io.fencegate.client.connection.engine.read;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.LastRecord;
import io.fencegate.client.PendingRead;
import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.lease.WatchListener;
import io.fencegate.client.link.Server;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.query.LeaseQuery;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.client.takeover.TrimGuard;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Verdict;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Reads records and describes leases for any thread, without blocking the loop. */
public final class Queries {
    /** Half of a gateway session's response slots, which leaves room for writes. */
    private static final int READS_MAX = 128;

    /** All kinds of query to the sequencer together leave room for renewals in the window of commands. */
    private static final int COMMANDS_MAX = 48;

    private static final int OTHERS_MAX = 16;

    private final ClientLoop loop;
    private final SharedReads feeds;

    /** By partition, so that one that is down delays no other. Guarded by the loop's mutex. */
    private final Map<Integer, QueryQueue<LastRecord>> reads = new HashMap<>();

    private final QueryQueue<LeaseState> descriptions;
    private final QueryQueue<LeaseResponse> confirmations;
    private final QueryQueue<Boolean> others;
    private final QueryQueue<Boolean> opens;

    public Queries(final ClientLoop loop, final SharedReads feeds) {
        this.loop = loop;
        this.feeds = feeds;
        descriptions = new QueryQueue<>(loop, Server.SEQUENCER, COMMANDS_MAX, LeaseState::token);
        confirmations = new QueryQueue<>(loop, Server.SEQUENCER, COMMANDS_MAX, LeaseResponse::token);
        others = new QueryQueue<>(loop, Server.SEQUENCER, OTHERS_MAX, isDone -> 0);
        opens = new QueryQueue<>(loop, Server.GATEWAY, OTHERS_MAX, isDone -> 0);

        loop.add(descriptions);
        loop.add(confirmations);
        loop.add(others);
        loop.add(opens);
    }

    public Optional<LastRecord> read(final String name) {
        return read(name, Deadline.never());
    }

    /** Reads as a step of a timed acquire. After the deadline, a silent server gets only the grace period. */
    public Optional<LastRecord> read(final String name, final Deadline deadline) {
        loop.checkGateway();
        try {
            loop.awaitClient(Server.GATEWAY, name, deadline.remaining().toNanos());
            return Optional.of(readsOf(name)
                    .call(
                            name,
                            deadline.remaining().toNanos(),
                            client -> new Read(new PendingRead(client, name), client.gatewayLink(name))));
        } catch (final RefusedException refused) {
            if (refused.verdict() == Verdict.NO_RECORD || refused.verdict() == Verdict.UNKNOWN_RESOURCE) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    /** Lists the resources with a prefix that have records or are kept. */
    public List<ResourceInfo> list(final String prefix) {
        return feeds.list(prefix, "", Integer.MAX_VALUE);
    }

    public TrimGuard newTrimGuard(final String name) {
        return new TrimGuard(name, (request, isFollowing) -> feeds.start(request));
    }

    /** Returns how long the connection waits for a response. */
    public Duration timeout() {
        return Duration.ofNanos(loop.configuredTimeoutNs());
    }

    public LeaseState describe(final String name) {
        return descriptions.call(name, client -> client.offerDescribe(name)::state);
    }

    /** Runs a query to its end. If the connection replaces its client, the query continues with the next command. */
    public <T> T call(final LeaseQuery<T> query) {
        return call(query, Deadline.never());
    }

    /** Runs a query as a step of a timed acquire. After the deadline, a silent server gets only the grace period. */
    public <T> T call(final LeaseQuery<T> query, final Deadline deadline) {
        final AtomicReference<T> result = new AtomicReference<>();
        others.call(
                query.name(), deadline.remaining().toNanos(), client -> new QueryRequest<>(query, client, result::set));
        return result.get();
    }

    /** Starts a watch, whose listener must not block, and returns what ends it. Closing the connection is a gap. */
    public Runnable watch(final String prefix, final WatchListener listener) {
        final WatchTask task = new WatchTask(loop, prefix, listener, listener::onGap);
        loop.add(task);
        return task::close;
    }

    /** Runs an action on a background thread, or at once if none can be started. */
    public void start(final Runnable action) {
        if (!loop.callbacks().tryExecute(action)) {
            action.run();
        }
    }

    /** Raises a resource's fence to a grant's token, unless it is higher already or there is no gateway. */
    public void fence(final Grant grant) {
        if (loop.hasGateway()) {
            opens.call(grant.resource(), client -> {
                final FencedWriter writer = client.openAsync(grant);
                return () -> writer.state() == WriterState.OPENING ? null : closeFenced(writer);
            });
        }
    }

    private static Boolean closeFenced(final FencedWriter writer) {
        final FencegateException refusal = writer.stopCause();
        writer.abandon();
        if (refusal != null && !(refusal instanceof StaleTokenException)) {
            throw refusal;
        }
        return true;
    }

    /** Returns whether the sequencer still has a lease. It asks with the shortest renewal, which needs no other right. */
    public boolean isLive(final Grant grant) {
        final LeaseResponse response = confirmations.call(grant.resource(), client -> {
            final SequencerLink link = client.leaseCalls().link();
            final LeaseCommand renewal =
                    LeaseCommand.renew(link.engine().requestIds().next(), grant, LockRequest.TTL_MIN_MS);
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
        return loop.locked(() -> {
            loop.checkOpen();
            return reads.computeIfAbsent(loop.client().partitionOf(resource), partition -> {
                final QueryQueue<LastRecord> queue =
                        new QueryQueue<>(loop, Server.GATEWAY, READS_MAX, LastRecord::token);
                loop.add(queue);
                return queue;
            });
        });
    }

    private record Read(PendingRead pending, GatewayLink link) implements QueryQueue.Request<LastRecord> {
        @Override
        public boolean isLoggingIn() {
            return link.isLoggingIn();
        }

        @Override
        public LastRecord poll() {
            return pending.poll();
        }

        @Override
        public long progressNs(final long sinceNs) {
            return pending.progressNs(sinceNs);
        }
    }
}

package io.fencegate.client.connection.engine;

import io.fencegate.client.LastRecord;
import io.fencegate.client.PendingRead;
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
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads records and describes leases for any thread, without blocking the loop. */
public final class Queries {
    /** Half of a gateway session's response slots, which leaves room for writes. */
    private static final int READS_MAX = 128;

    /** Both kinds of query to the sequencer together leave room for renewals in the window of commands. */
    private static final int COMMANDS_MAX = 48;

    private final ClientLoop loop;
    private final SharedReads feeds;

    /** By partition, so that one that is down delays no other. Guarded by the loop's mutex. */
    private final Map<Integer, QueryQueue<LastRecord>> reads = new HashMap<>();

    private final QueryQueue<LeaseState> descriptions;
    private final QueryQueue<LeaseAnswer> confirmations;

    public Queries(final ClientLoop loop, final SharedReads feeds) {
        this.loop = loop;
        this.feeds = feeds;
        descriptions = new QueryQueue<>(loop, "sequencer", COMMANDS_MAX, LeaseState::token);
        confirmations = new QueryQueue<>(loop, "sequencer", COMMANDS_MAX, LeaseAnswer::token);

        loop.add(descriptions);
        loop.add(confirmations);
    }

    public Optional<LastRecord> read(final String name) {
        loop.checkGateway();
        try {
            return Optional.of(readsOf(name).call(name, client -> new Read(new PendingRead(client, name))));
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
                final QueryQueue<LastRecord> queue = new QueryQueue<>(loop, "gateway", READS_MAX, LastRecord::token);
                loop.add(queue);
                return queue;
            });
        });
    }

    private record Read(PendingRead pending) implements QueryQueue.Request<LastRecord> {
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

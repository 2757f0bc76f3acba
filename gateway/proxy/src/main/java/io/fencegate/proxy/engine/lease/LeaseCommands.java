package io.fencegate.proxy.engine.lease;

import io.fencegate.client.query.LeaseQuery;
import io.fencegate.client.query.WaitersQuery;
import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.SequencerLimits;
import io.fencegate.client.session.lease.WaiterPage;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.proxy.backend.Renewed;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Call;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.CommandCall;
import io.fencegate.proxy.engine.call.Scope;
import io.fencegate.proxy.engine.call.Session;
import io.fencegate.proxy.engine.ids.RequestKey;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/** Starts the calls that only the sequencer serves: renew, release, cancel and the queries. */
public final class LeaseCommands {
    private static final int WAITERS_PER_PAGE = 128;

    private LeaseCommands() {}

    public static Call<Renewed> renew(
            final Scope scope, final Leases leases, final Grant grant, final long ttlMs, final Result<Renewed> result) {
        final LongFunction<LeaseCommand> command = id -> LeaseCommand.renew(id, grant, ttlMs);
        final Function<LeaseResponse, Renewed> decoder = response -> {
            check(leases, grant, response, LeaseVerdict.RENEWED);
            final Grant renewed =
                    new Grant(grant.resource(), grant.token(), grant.clientId(), grant.ttlMs(), response.seal());
            leases.writers.onRenewed(renewed, response.remainingMs());
            return new Renewed(response.remainingMs(), Ticket.format(renewed));
        };
        return new CommandCall<>(scope, CommandKind.RENEW, grant.resource(), command, decoder, result).start();
    }

    /** A connection that releases a lease again has not lost the first reply, so it gets {@code LEASE_LOST}. */
    public static Call<Void> release(
            final Scope scope,
            final Leases leases,
            final Grant grant,
            final long delayMs,
            final long mark,
            final Result<Void> result) {
        final LongFunction<LeaseCommand> command = delayMs > 0 || grant.token() == scope.tokenReleased
                ? id -> LeaseCommand.release(id, grant, delayMs)
                : ProxyRelease.commandsOf(grant);
        final Function<LeaseResponse, Void> decoder = response -> {
            check(leases, grant, response, LeaseVerdict.RELEASED);
            scope.tokenReleased = grant.token();
            return null;
        };
        final LongFunction<LeaseCommand> marked = id -> command.apply(id).settled(mark);
        return new CommandCall<>(scope, CommandKind.RELEASE, grant.resource(), marked, decoder, result).start();
    }

    /** Cancels an acquire that has a request ID, and releases the lease if it was granted. */
    public static Call<Void> cancel(
            final Scope scope, final Leases leases, final RequestKey key, final Result<Void> result) {
        final Session session = scope.session;
        final Function<LeaseResponse, Void> decoder = response -> switch (response.verdict()) {
            case CANCELLED, NOT_WAITING, RELEASED, LEASE_LOST -> null;
            default -> throw Refusals.of(key.name(), 0, response);
        };
        final UnaryOperator<LeaseCommand> releaseIfGranted = last -> {
            final LeaseResponse response = last.answer();
            if (response.verdict() == LeaseVerdict.CANCELLED) {
                // That is also the response if the sequencer has granted the acquire, and has forgotten it since.
                return key.holderQuery(last);
            }
            if (response.verdict() != LeaseVerdict.NOT_WAITING || response.holder() != key.clientId()) {
                return null;
            }
            final Grant grant = new Grant(key.name(), response.token(), key.clientId(), LeaseLimits.TTL_MIN_MS, 0);
            leases.writers.onLeaseEnded(grant);
            return LeaseCommand.release(session.sequencer.engine().requestIds().next(), grant);
        };
        return new CommandCall<>(scope, CommandKind.CANCEL_WAIT, key.name(), key.cancellations(), decoder, result)
                .followedBy(releaseIfGranted)
                .start();
    }

    public static <T> Call<T> query(final Scope scope, final LeaseQuery<T> query, final Result<T> result) {
        final Session session = scope.session;
        final LongFunction<LeaseCommand> command = id -> query.command(session.client.clientId(), id);
        final UnaryOperator<LeaseCommand> next = last -> query.continuesAfter(last.answer())
                ? command.apply(session.sequencer.engine().requestIds().next())
                : null;
        return new CommandCall<>(scope, CommandKind.DESCRIBE, query.name(), command, query::result, result)
                .followedBy(next)
                .start();
    }

    public static Call<?> waiters(
            final Scope scope, final String name, final long cursor, final Result<WaiterPage> result) {
        return query(scope, new WaitersQuery(name, cursor, WAITERS_PER_PAGE), result);
    }

    public static Call<LastEnd> lastEnd(final Scope scope, final Grant grant, final Result<LastEnd> result) {
        final String name = grant.resource();
        final LongFunction<LeaseCommand> command = id -> LeaseCommand.describeLastEnd(id, grant);
        final Function<LeaseResponse, LastEnd> decoder = response -> {
            if (response.lastEnd() == null) {
                throw Refusals.of(name, grant.token(), response);
            }
            return response.lastEnd();
        };
        return new CommandCall<>(scope, CommandKind.DESCRIBE_LAST_END, name, command, decoder, result).start();
    }

    /** Reports the sequencer's limits to the principal's {@code ClientQuota}, which asks again after a failure. */
    static void askLimits(final Leases leases) {
        final Session session = leases.session;
        // The leader then confirms that it takes a Detach, before the first one is due.
        session.sequencer.checkSharedSessions();
        final long clientId = session.client.clientId();
        final LongFunction<LeaseCommand> command = id -> LeaseCommand.describeLimits(clientId, id);
        final Result<SequencerLimits> result = new Callbacks<>(
                limits -> {
                    if (limits != null) {
                        leases.quota.onLimits(
                                limits.values().get(LeaseLimit.CLIENTS) + LeaseLimits.RETIRED_MARKS_MAX,
                                limits.values().get(LeaseLimit.ANSWERS_KEPT_MS));
                    }
                },
                failure -> {});
        new CommandCall<>(session.background, CommandKind.DESCRIBE_LIMITS, "", command, LeaseResponse::limits, result)
                .start();
    }

    private static void check(
            final Leases leases, final Grant grant, final LeaseResponse response, final LeaseVerdict expected) {
        if (response.verdict() == LeaseVerdict.RELEASED) {
            leases.ids.onReleased(grant);
        }
        if (response.verdict() == LeaseVerdict.RELEASED || response.verdict() == LeaseVerdict.LEASE_LOST) {
            leases.writers.onLeaseEnded(grant);
        }
        Refusals.check(grant, response, expected);
    }
}

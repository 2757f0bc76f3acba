package io.fencegate.proxy.engine;

import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseAnswer;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.lease.SequencerLimits;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Ticket;
import io.fencegate.proxy.backend.Renewed;
import io.fencegate.proxy.backend.Result;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Starts the calls that only the sequencer serves: renew, release and describe. */
final class LeaseCommands {
    private LeaseCommands() {}

    static Call<Renewed> renew(final Scope scope, final Grant grant, final Result<Renewed> result) {
        final Session session = scope.session;
        final LongFunction<LeaseCommand> command = id -> LeaseCommand.renew(id, grant, grant.ttlMs());
        final Function<LeaseAnswer, Renewed> decoder = response -> {
            check(session, grant, response, LeaseVerdict.RENEWED);
            final Grant renewed =
                    new Grant(grant.resource(), grant.token(), grant.clientId(), grant.ttlMs(), response.seal());
            session.writers.onRenewed(renewed, response.remainingMs());
            return new Renewed(response.remainingMs(), Ticket.format(renewed));
        };
        return new CommandCall<>(scope, CommandKind.RENEW, grant.resource(), command, decoder, result).start();
    }

    static Call<Void> release(final Scope scope, final Grant grant, final Result<Void> result) {
        final Session session = scope.session;
        final LongFunction<LeaseCommand> command = session.ids.isIssued(grant)
                ? id -> LeaseCommand.release(id, grant)
                : id -> ProxyRelease.precheck(id, grant);
        final Function<LeaseAnswer, Void> decoder = response -> {
            check(session, grant, response, LeaseVerdict.RELEASED);
            return null;
        };
        return new CommandCall<>(scope, CommandKind.RELEASE, grant.resource(), command, decoder, result)
                .followedBy(last -> ProxyRelease.after(last, grant))
                .start();
    }

    static Call<LeaseState> describe(final Scope scope, final String name, final Result<LeaseState> result) {
        final long clientId = scope.session.client.clientId();
        final LongFunction<LeaseCommand> command = id -> LeaseCommand.describe(clientId, id, name);
        final Function<LeaseAnswer, LeaseState> decoder = response -> {
            if (response.verdict() != null) {
                throw Refusals.of(name, 0, response);
            }
            return response.state().isHeld() ? response.state() : null;
        };
        return new CommandCall<>(scope, CommandKind.DESCRIBE, name, command, decoder, result).start();
    }

    /** Reports the sequencer's limits to the session's {@link OutsideReleases}, which asks again after a failure. */
    static void askLimits(final Session session) {
        final long clientId = session.client.clientId();
        final LongFunction<LeaseCommand> command = id -> LeaseCommand.describeLimits(clientId, id);
        final Result<SequencerLimits> result = new Callbacks<>(
                limits -> {
                    if (limits != null) {
                        session.outsideReleases.onLimits(
                                limits.values().get(LeaseLimit.CLIENTS),
                                limits.values().get(LeaseLimit.ANSWERS_KEPT_MS));
                    }
                },
                failure -> {});
        new CommandCall<>(session.background, CommandKind.DESCRIBE_LIMITS, "", command, LeaseAnswer::limits, result)
                .start();
    }

    private static void check(
            final Session session, final Grant grant, final LeaseAnswer response, final LeaseVerdict expected) {
        if (response.verdict() == LeaseVerdict.RELEASED) {
            session.ids.onReleased(grant);
        }
        if (response.verdict() == LeaseVerdict.RELEASED || response.verdict() == LeaseVerdict.LEASE_LOST) {
            session.writers.onLeaseEnded(grant);
        }
        Refusals.check(grant, response, expected);
    }
}

package io.fencegate.proxy.engine.lease;

import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.CommandCall;
import io.fencegate.proxy.engine.call.Failures;
import io.fencegate.proxy.engine.ids.ClientIds;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Ends what an acquire has left at the sequencer without a caller to report it to, and then returns its client ID. If
 * the outcome of the acquire is unknown, it cancels the wait, and acquires again to learn the token.
 */
final class LeaseCleanup {
    /** Each attempt takes a call timeout. A lease outlasts an outage, because log time stops meanwhile. */
    private static final int FAILURES_MAX = 30;

    private final Leases leases;
    private final ClientIds.Id id;
    private final Runnable onDone;
    private int failures;
    private boolean wasOutcomeUnknown;

    LeaseCleanup(final Leases leases, final ClientIds.Id id, final Runnable onDone) {
        this.leases = leases;
        this.id = id;
        this.onDone = onDone;
    }

    void release(final Grant grant) {
        leases.writers.onLeaseEnded(grant);
        call(CommandKind.RELEASE, grant.resource(), request -> LeaseCommand.release(request, grant), response -> {
            final LeaseVerdict verdict = response.verdict();
            finish(verdict == LeaseVerdict.RELEASED || verdict == LeaseVerdict.LEASE_LOST);
        });
    }

    /** Cleans up after an acquire that has timed out. */
    void cancel(final LeaseCommand acquire) {
        final String name = acquire.resource();
        call(CommandKind.CANCEL_WAIT, name, request -> LeaseCommand.cancelWait(request, acquire), response -> {
            if (response.verdict() == LeaseVerdict.CANCELLED) {
                finish(true);
            } else {
                releaseIfHeld(name);
            }
        });
    }

    /** An acquire never shortens a lease, and needs no other right than the first one did. */
    void releaseIfHeld(final String name) {
        wasOutcomeUnknown = true;
        call(
                CommandKind.ACQUIRE,
                name,
                request -> LeaseCommand.acquire(id.value, request, name, LeaseLimits.TTL_MIN_MS, 0),
                response -> {
                    if (response.verdict() == LeaseVerdict.GRANTED) {
                        release(new Grant(name, response.token(), id.value, response.ttlMs(), response.seal()));
                    } else {
                        finish(false);
                    }
                });
    }

    private void call(
            final CommandKind kind,
            final String name,
            final LongFunction<LeaseCommand> command,
            final Consumer<LeaseResponse> next) {
        final Result<LeaseResponse> result = new Callbacks<>(next, failure -> {
            if (failure.verdict().equals(Failures.UNREACHABLE) && ++failures < FAILURES_MAX) {
                call(kind, name, command, next);
            } else {
                finish(false);
            }
        });
        new CommandCall<>(leases.session.background, kind, name, command, Function.identity(), result)
                .start()
                .setWaiting(failures > 0);
    }

    private void finish(final boolean hasEnded) {
        if (hasEnded && !wasOutcomeUnknown) {
            leases.ids.giveBack(id);
        } else {
            leases.ids.retire(id);
        }
        onDone.run();
    }
}

package io.fencegate.proxy.engine.lease;

import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.CommandCall;
import io.fencegate.proxy.engine.call.Failures;
import io.fencegate.proxy.engine.call.Scope;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Reports an acquire whose wait is over. The lock counts as taken, except during a grant delay: nobody holds it then,
 * so a caller that skips its job would leave it to nobody.
 *
 * @param <T> the value of a success
 * @param scope the acquire's
 * @param name the lock
 * @param taken the value that stands for a taken lock
 * @param result null if nobody awaits it
 */
record NoGrant<T>(Scope scope, String name, T taken, Result<T> result) {
    /** Takes {@code DENIED}, {@code WAIT_TIMED_OUT}, or {@code QUEUED} if an election has stopped the wait's log time. */
    void report(final LeaseResponse response) {
        if (result == null) {
            return;
        }
        if (response.token() != 0) {
            result.onSuccess(taken);
        } else if (response.verdict() == LeaseVerdict.DENIED) {
            result.onFailure(Failures.withheld(name, response.remainingMs()));
        } else {
            describe(response.verdict() == LeaseVerdict.WAIT_TIMED_OUT);
        }
    }

    /** A wait also ends without a holder if the lease expires at the same time. */
    private void describe(final boolean hadNoHolder) {
        final long clientId = scope.session.client.clientId();
        final LongFunction<LeaseCommand> command = id -> LeaseCommand.describe(clientId, id, name);
        final Result<LeaseResponse> described =
                new Callbacks<>(response -> onDescribed(response, hadNoHolder), result::onFailure);
        new CommandCall<>(scope, CommandKind.DESCRIBE, name, command, Function.identity(), described).start();
    }

    /** The state is null if the principal lacks the right to watch. */
    private void onDescribed(final LeaseResponse response, final boolean hadNoHolder) {
        if (response.state() == null && hadNoHolder) {
            result.onFailure(Failures.withheld(name, 0));
        } else if (response.state() != null
                && !response.state().isHeld()
                && response.state().remainingMs() > 0) {
            result.onFailure(Failures.withheld(name, response.state().remainingMs()));
        } else {
            result.onSuccess(taken);
        }
    }
}

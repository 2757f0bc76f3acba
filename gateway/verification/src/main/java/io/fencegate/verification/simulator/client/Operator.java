package io.fencegate.verification.simulator.client;

import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.lease.Fence;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.SequencerLimits;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Words;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import java.util.function.Consumer;

/**
 * What a client asks of the sequencer as an operator does: ends somebody's lease, raises the floor; and what a liar asks.
 *
 * <p>One thread.
 */
public final class Operator {
    private final long clientId;
    private final CallLog calls;
    private final RequestIds requestIds;
    private final FaultCounters counters;
    private final Consumer<LeaseCommand> sink;
    private LeaseCommand limitsAsked;

    Operator(
            final long clientId,
            final CallLog calls,
            final RequestIds requestIds,
            final FaultCounters counters,
            final Consumer<LeaseCommand> sink) {
        this.clientId = clientId;
        this.calls = calls;
        this.requestIds = requestIds;
        this.counters = counters;
        this.sink = sink;
    }

    /** Tells the sequencer which token gateways have seen. @param token of whatever grant */
    public void raiseFloor(final long token) {
        sink.accept(LeaseCommand.raiseFloor(clientId, requestIds.next(), "", new Fence(token, 0, 0)));
    }

    /** Shows the sequencer a proof that no gateway made. @param resource named @param token named @param proof made up */
    public void showFalseProof(final String resource, final long token, final long proof) {
        counters.count(FaultKind.FALSE_PROOF);
        sink.accept(LeaseCommand.raiseFloor(clientId, requestIds.next(), resource, new Fence(token, clientId, proof)));
    }

    /** Sets a limit, if the limits are known; else asks for them. @param limit which @param value that it shall have */
    public void changeLimit(final LeaseLimit limit, final long value) {
        final SequencerLimits known =
                limitsAsked == null ? null : limitsAsked.answer().limits();
        if (known == null) {
            limitsAsked = LeaseCommand.describeLimits(clientId, requestIds.next());
        } else {
            counters.count(FaultKind.LIMIT_SET);
            limitsAsked = LeaseCommand.changeLimits(clientId, requestIds.next(), known.with(limit, value));
        }
        sink.accept(limitsAsked);
    }

    /** Ends a lease. */
    void revoke(final Holding holding, final long token) {
        holding.revoke = LeaseCommand.revoke(clientId, requestIds.next(), holding.resource, token);
        holding.revokeOp = calls.nextOp();
        calls.onCalled(EventKind.REVOKE_CALLED, holding.revokeOp, new Grant(holding.resource, token, clientId, 1, 0));
        sink.accept(holding.revoke);
    }

    /** The revoke is done. Returns the fresh grant, which has no lease, or null. */
    Grant revoked(final Holding holding) {
        final LeaseCommand done = holding.revoke;
        final LeaseVerdict verdict = done.answer().verdict();
        final boolean isRevoked = !done.isTimedOut() && verdict == LeaseVerdict.REVOKED;
        final long token = isRevoked ? done.answer().token() : 0;
        final String word = done.isTimedOut() ? Words.UNANSWERED : verdict.name();
        calls.onEnded(EventKind.REVOKE_ENDED, holding.revokeOp, holding.resource, word, token);
        holding.revoke = null;
        return isRevoked
                ? new Grant(holding.resource, token, clientId, 1, done.answer().seal())
                : null;
    }
}

package io.fencegate.core.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LeasePage;
import io.fencegate.core.lease.command.LeaseVisitor;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.LogClock;
import io.fencegate.core.lease.order.TokenSequence;
import org.agrona.DirectBuffer;

/** Adapts the shipped lease table. A table that is restored from its snapshot must give the same snapshot. */
final class ShippedLeaseTable implements LeaseRules {
    private final LeaseLimits limits;
    private final ResponseLog answers;
    private final LeaseMachineState state;

    ShippedLeaseTable(final LeaseLimits limits, final ResponseLog answers) {
        final TokenSequence tokens = new TokenSequence();
        this.limits = limits;
        this.answers = answers;
        state = new LeaseMachineState(
                new LogClock(),
                tokens,
                new LeaseTable(new LiveLimits(limits), tokens, answers, answers, clientId -> true));
    }

    @Override
    public void acquire(final DecodedCommand command, final long logTimeMs) {
        state.table().acquire(command, logTimeMs);
    }

    @Override
    public void renew(final DecodedCommand command, final long logTimeMs) {
        state.table().renew(command, logTimeMs);
    }

    @Override
    public void release(final DecodedCommand command, final long logTimeMs) {
        state.table().release(command, logTimeMs);
    }

    @Override
    public void cancelWait(final DecodedCommand command, final long logTimeMs) {
        state.table().cancelWait(command, logTimeMs);
    }

    @Override
    public void revoke(final DecodedCommand command, final long logTimeMs) {
        state.table().revoke(command, logTimeMs);
    }

    @Override
    public void raiseFloor(final CachedCommandKind kind, final DecodedCommand command, final long logTimeMs) {
        final boolean isProven = kind == CachedCommandKind.SET_FLOOR || command.proof() == 1;
        state.table().raiseFloor(kind, command, isProven, logTimeMs);
    }

    @Override
    public void describe(final DecodedCommand command, final long logTimeMs) {
        state.table().describe(command, logTimeMs);
    }

    LastEnd lastEnd(final DecodedCommand command, final long logTimeMs) {
        return state.table().activeLeases().recentEnds().of(command, logTimeMs);
    }

    /** A snapshot is taken at the time of the log clock. */
    ShippedLeaseTable at(final long logTimeMs) {
        state.clock().restore(0, logTimeMs, logTimeMs);
        return this;
    }

    @Override
    public void watch(final DecodedCommand command, final long sessionId) {
        state.table().watch(command, sessionId);
    }

    @Override
    public void unwatch(final DecodedCommand command) {
        state.table().unwatch(command);
    }

    @Override
    public void endSession(final long sessionId) {
        state.table().endSession(sessionId);
    }

    @Override
    public long sweep(final long logTimeMs, final int workMax) {
        return state.table().sweep(logTimeMs, workMax);
    }

    @Override
    public DirectBuffer list(final LeasePage page, final long logTimeMs, final LeaseVisitor visitor) {
        return state.table().list(page, logTimeMs, visitor);
    }

    @Override
    public AccessTable access() {
        return state.table().access();
    }

    @Override
    public LiveLimits limits() {
        return state.table().limits();
    }

    @Override
    public boolean isOwner(final Principal principal, final long clientId) {
        return state.table().isOwner(principal, clientId);
    }

    @Override
    public TokenSequence tokens() {
        return state.tokens();
    }

    @Override
    public String counts() {
        final LeaseTable table = state.table();
        return "leases=" + table.leases() + " waiters=" + table.waiters() + " clients=" + table.clients() + " watches="
                + table.watches();
    }

    @Override
    public ShippedLeaseTable snapshotAndRestore() {
        final ShippedLeaseTable copy = new ShippedLeaseTable(limits, answers);
        state.visit(copy.state.restorer());
        assertEquals(StateText.of(state), StateText.of(copy.state));
        return copy;
    }
}

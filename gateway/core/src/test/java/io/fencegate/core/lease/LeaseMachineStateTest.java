package io.fencegate.core.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.access.AccessChange;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.LogClock;
import io.fencegate.core.lease.order.TokenSequence;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A state is told and taken over whole; one that contradicts itself is not taken over. */
final class LeaseMachineStateTest {
    private static final UnsafeBuffer ORDERS = new UnsafeBuffer(new byte[] {'o', 'r', 'd', 'e', 'r', 's'});

    private final ResponseLog log = new ResponseLog();

    @Test
    void aRestoredStateTellsTheSameAndAnswersTheSame() {
        final LeaseMachineState state = newState();
        state.tokens().onTerm(2);
        state.clock().advance(2, 1_000);
        state.table()
                .acquire(command(7, 1).arguments(0, 2_000, 0), state.clock().advance(2, 1_100));
        state.table()
                .acquire(command(8, 1).arguments(0, 2_000, 5_000), state.clock().advance(2, 1_200));
        assertEquals(2, log.take().size());

        final LeaseMachineState restored = newState();
        state.visit(restored.restorer());

        assertEquals(StateText.of(state), StateText.of(restored));
        final long logTimeMs = restored.clock().advance(2, 3_100);
        assertEquals(2_100, logTimeMs);
        restored.table().sweep(logTimeMs, 10);
        assertEquals(
                "client=8 request=1 GRANTED token=2/2 ttl=2000 remaining=2000 name=orders",
                log.take().get(0));
    }

    @Test
    void onlyAnEmptyTableTakesOverAState() {
        final LeaseMachineState state = newState();
        state.table().watch(command(7, 1), 1);

        assertThrows(IllegalStateException.class, state::restorer);
    }

    @Test
    void aStateThatContradictsItselfIsNotTakenOver() {
        assertCorrupt("duplicate client: 7", told -> told.onClient(7, Principal.ANONYMOUS, 0, true, 0));
        assertCorrupt("limits appear after clients: 1", told -> told.onLimits(LeaseLimits.DEFAULT, 1, 7, 1));
        assertCorrupt(
                "invalid limits revision in the snapshot: revision=0",
                told -> newState().restorer().onLimits(LeaseLimits.DEFAULT, 0, 7, 1));
        assertCorrupt(
                "invalid access rule revision in the snapshot: revision=0",
                told -> told.onAccess(0, AccessChange.NONE));
        assertCorrupt(
                "invalid access rule revision in the snapshot: revision=5 before=4",
                told -> told.onAccess(5, AccessChange.NONE));
        assertCorrupt("rule out of order in the snapshot", told -> told.onRule(new AccessRule("alice", "o", 1)));
        assertCorrupt("invalid access rule in the snapshot", told -> told.onRule(new AccessRule("bob", "", 64)));
        assertCorrupt(
                "invalid access rule in the snapshot",
                told -> newState().restorer().onRule(new AccessRule("bob", "", 1)));
        assertCorrupt("duplicate lease", told -> told.onLease(7, 99, 1, 1, ORDERS, 0, 6));
        assertCorrupt("not an active client: 9", told -> told.onLease(9, 99, 1, 1, ORDERS, 0, 1));
        assertCorrupt("not an active client: 8", told -> told.onLease(8, 99, 1, 1, ORDERS, 0, 1));
        assertCorrupt(
                "waiter without its lease", told -> told.onWait(command(7, 9).name(ORDERS, 1, 3), 1, 1));
        assertCorrupt("not an active client: 8", told -> told.onWait(command(8, 9), 1, 1));
        assertCorrupt("duplicate request: 1", told -> answer(told, command(8, 1), LeaseVerdict.DENIED));
        assertCorrupt(
                "response belongs to another client: 7", told -> answer(told, command(7, 9), LeaseVerdict.DENIED));
        assertCorrupt("waiter stored as a response", told -> answer(told, command(8, 9), LeaseVerdict.QUEUED));
        assertCorrupt(
                "without a kind, verdict or end reason", told -> answer(told, command(8, 9), LeaseVerdict.ofCode(63)));
        assertCorrupt(
                "without a kind, verdict or end reason",
                told -> told.onResponse(
                        CachedCommandKind.ofCode(99),
                        command(8, 9),
                        LeaseVerdict.DENIED,
                        1,
                        1,
                        1,
                        1,
                        LeaseEnd.UNKNOWN));
        assertCorrupt(
                "without a kind, verdict or end reason",
                told -> told.onResponse(CachedCommandKind.RENEW, command(8, 9), LeaseVerdict.DENIED, 1, 1, 1, 1, null));
        assertCorrupt("ended lease without an end reason", told -> told.onEnded(3, LeaseEnd.UNKNOWN));
        assertCorrupt("ended lease without an end reason", told -> told.onEnded(3, LeaseEnd.ofCode(4)));
        assertCorrupt("duplicate watch: 5", told -> told.onWatch(3, command(7, 5), 1));
        assertCorrupt("watch out of order: number=2", told -> told.onWatch(2, command(7, 6), 1));
        assertCorrupt("watch out of order: number=4", told -> told.onWatch(4, command(7, 6), 1));
        assertCorrupt("invalid watch table state", told -> told.onEvents(9, 9));
        assertCorrupt(
                "invalid watch table state: revision=-1",
                told -> newState().restorer().onEvents(-1, 0));
        assertCorrupt(
                "ended lease without a client", told -> newState().restorer().onEnded(3, LeaseEnd.EXPIRED));
    }

    @Test
    void theCodesOfKindsAreFrozen() {
        assertEquals(CachedCommandKind.ACQUIRE, CachedCommandKind.ofCode(1));
        assertEquals(CachedCommandKind.RENEW, CachedCommandKind.ofCode(2));
        assertEquals(CachedCommandKind.RELEASE, CachedCommandKind.ofCode(3));
        assertEquals(CachedCommandKind.CANCEL_WAIT, CachedCommandKind.ofCode(4));
        assertEquals(CachedCommandKind.REVOKE, CachedCommandKind.ofCode(5));
        assertEquals(CachedCommandKind.RAISE_FLOOR, CachedCommandKind.ofCode(6));
        assertEquals(CachedCommandKind.SET_FLOOR, CachedCommandKind.ofCode(7));
        for (final CachedCommandKind kind : CachedCommandKind.values()) {
            assertEquals(kind, CachedCommandKind.ofCode(kind.code()));
        }
    }

    private void assertCorrupt(final String flaw, final Consumer<LeaseStateVisitor> lie) {
        final LeaseStateVisitor told = newState().restorer();
        told.onClock(1, 1, 1);
        told.onTokens(0, 1, 5);
        told.onEvents(9, 3);
        told.onAccess(4, AccessChange.NONE);
        told.onRule(new AccessRule("alice", "orders", 1));
        told.onClient(7, Principal.ANONYMOUS, 0, true, 0);
        told.onClient(8, Principal.ANONYMOUS, 0, false, 0);
        answer(told, command(8, 1), LeaseVerdict.LEASE_LOST);
        told.onLease(7, 5, 1, 1, ORDERS, 0, 6);
        told.onWatch(2, command(7, 5), 1);
        final String message = assertThrows(IllegalStateException.class, () -> lie.accept(told))
                .getMessage();
        assertTrue(message.contains(flaw), message);
    }

    private static void answer(final LeaseStateVisitor told, final DecodedCommand command, final LeaseVerdict verdict) {
        told.onResponse(CachedCommandKind.RELEASE, command, verdict, 0, 0, 0, 0, LeaseEnd.UNKNOWN);
    }

    private static DecodedCommand command(final long clientId, final long requestId) {
        return new DecodedCommand().from(clientId, requestId).name(ORDERS, 0, 6);
    }

    private LeaseMachineState newState() {
        final TokenSequence tokens = new TokenSequence();
        return new LeaseMachineState(
                new LogClock(),
                tokens,
                new LeaseTable(new LiveLimits(LeaseLimits.DEFAULT), tokens, log, log, clientId -> true));
    }
}

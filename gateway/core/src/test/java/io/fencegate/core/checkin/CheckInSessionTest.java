package io.fencegate.core.checkin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.checkin.CheckInSession.Phase;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.Stamp;
import io.fencegate.core.registry.Standing;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway's check-ins with a real registry, through crashes, copies and a sequencer that loses its state. */
class CheckInSessionTest {
    private static final long STEP = TokenSequence.TERM_OFFSET_STEP;

    private final Host gateway = new Host(1);
    private JournalRegistry registry;
    private TokenSequence tokens;
    private long nowMs = 100_000;
    private long sequencerClockOffsetMs;
    private long nonces;

    /** A directory, and the session of the server on it. */
    private final class Host implements CheckInSession.Directory {
        private final long place;
        private CheckInState stored = CheckInState.initial(0);
        private CheckInSession session;
        private long floor;
        private long fence;
        private long position;
        private int saves;
        private boolean isDiskFull;

        Host(final long place) {
            this.place = place;
        }

        Host copyTo(final long otherPlace) {
            final Host copy = new Host(otherPlace);
            copy.stored = stored;
            copy.floor = floor;
            copy.fence = fence;
            copy.position = position;
            return copy;
        }

        JournalEntry journal() {
            return new JournalEntry(Partition.WHOLE, 7, floor, 0, "here");
        }

        Host start() {
            session = new CheckInSession(
                    new Server(Server.Role.SINGLE, 0, journal(), floor, place, false), stored, this, () -> ++nonces);
            return this;
        }

        /** Its journal enforces floor 10, which power loss has raised from the given one. */
        Host startMember(final int member) {
            final JournalEntry copy = new JournalEntry(Partition.WHOLE, 7, floor, 77, "members");
            session = new CheckInSession(
                    new Server(Server.Role.MEMBER, member, copy, 10, place, false), stored, this, () -> ++nonces);
            return this;
        }

        void open() {
            fence = tokens.next();
            position++;
        }

        CheckIn request() {
            return session.request(position, false);
        }

        Phase exchange() {
            session.onResponse(apply(request()), nowMs);
            return session.phase();
        }

        /** Checks in until it has reported its position, is refused, or has to wait. */
        Phase settle() {
            for (int i = 0; i < 4; i++) {
                if (exchange() == Phase.REFUSED || session.phase() == Phase.WAITING || session.hasReported(position)) {
                    break;
                }
            }
            return session.phase();
        }

        Objection objection() {
            return session.refusal().objection();
        }

        @Override
        public boolean trySave(final CheckInState state) {
            if (!isDiskFull) {
                stored = state;
                saves++;
            }
            return !isDiskFull;
        }

        @Override
        public long fenceHighest() {
            return fence;
        }
    }

    @BeforeEach
    void serve() {
        rebuildSequencer();
        assertEquals(Phase.REPORTING, gateway.start().settle());
    }

    @Test
    void aStampIsStoredBeforeItIsSent() {
        gateway.open();

        final CheckIn request = gateway.request();

        assertNotEquals(request.expected(), request.next());
        assertEquals(request.next(), gateway.stored.pending());
    }

    /** The steps are: store the stamp, apply the report, take the response, store the next stamp. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aCrashAfterAnyStepIsNoRollback(final int steps) {
        gateway.open();
        final CheckIn request = gateway.request();
        final Standing response = steps >= 2 ? apply(request) : null;
        if (steps >= 3) {
            gateway.session.onResponse(response, nowMs);
        }
        if (steps >= 4) {
            gateway.open();
            gateway.request();
        }

        assertEquals(Phase.REPORTING, gateway.start().settle());
    }

    @ParameterizedTest(name = "after {0} check-ins of the next run")
    @ValueSource(ints = {0, 1, 2, 3})
    void aKilledRunsReportMayArriveAtAnyTime(final int checkIns) {
        gateway.open();
        final CheckIn late = gateway.request();
        gateway.start();
        for (int i = 0; i < checkIns; i++) {
            gateway.exchange();
        }

        apply(late);

        assertEquals(Phase.REPORTING, gateway.settle());
        assertEquals(Phase.REPORTING, gateway.start().settle());
    }

    @Test
    void aBusyServerSyncsOnceASecondAndAnIdleOneNever() {
        gateway.saves = 0;
        assertFalse(gateway.session.isDue(nowMs + CheckInSession.IDLE_INTERVAL_MS - 1, gateway.position));
        assertTrue(gateway.session.isDue(nowMs + CheckInSession.IDLE_INTERVAL_MS, gateway.position));
        gateway.exchange();
        assertEquals(0, gateway.saves);

        gateway.open();
        assertFalse(gateway.session.isDue(nowMs + CheckInSession.REPORT_INTERVAL_MS - 1, gateway.position));
        assertTrue(gateway.session.isDue(nowMs + CheckInSession.REPORT_INTERVAL_MS, gateway.position));
        gateway.request();
        gateway.exchange();
        assertEquals(1, gateway.saves);
    }

    @Test
    void aRepeatedStampDoesNotCoverLaterRecords() {
        gateway.open();
        gateway.request();
        gateway.open();

        gateway.exchange();
        assertFalse(gateway.session.hasReported(gateway.position));
        gateway.exchange();
        assertTrue(gateway.session.hasReported(gateway.position));
    }

    @Test
    void aRefusalHoldsWithoutTheSequencerAndAfterItsRebuild() {
        final Host snapshot = rolledBack();

        assertEquals(Objection.ROLLED_BACK, snapshot.start().objection());
        rebuildSequencer();
        assertEquals(Phase.REFUSED, snapshot.start().settle());
    }

    @Test
    void aNewFloorEndsARefusalEvenIfTheSequencerWentBack() {
        tokens.raiseAbove(Token.of(3 * STEP, 1));
        final Host snapshot = rolledBack();
        rebuildSequencer();

        final Standing standing = apply(CheckIn.look(snapshot.journal()));
        final long surviving = Math.max(snapshot.fence, snapshot.stored.tokenKnown() - 1);
        final FloorEvidence evidence = new FloorEvidence(surviving, 0, 0, 0, TokenClock.START_MS + 1);
        final FloorPlan plan = FloorPlan.of(standing, evidence, false, 0);
        snapshot.floor = apply(CheckIn.floor(snapshot.journal(), plan.raise())).token();

        assertTrue(snapshot.floor > gateway.fence);
        assertEquals(Phase.REPORTING, snapshot.start().settle());
        assertNull(snapshot.stored.refusal());
    }

    @Test
    void aRefusalUsesUpTheOperatorsFloor0() {
        final Host snapshot = rolledBack();
        snapshot.stored = snapshot.stored.with(Intent.INTACT);

        assertEquals(Phase.REFUSED, snapshot.start().settle());
        assertEquals(Intent.NONE, snapshot.stored.intent());
    }

    @Test
    void aCopyYieldsToAnOriginalThatChecksIn() {
        final Host copy = gateway.copyTo(2).start();
        assertEquals(Phase.WAITING, copy.exchange());

        assertEquals(Phase.WAITING, afterCheckInOfOriginal(copy));
        assertEquals(Phase.REFUSED, afterCheckInOfOriginal(copy));

        assertEquals(Objection.IN_USE, copy.objection());
        assertEquals(Phase.REPORTING, gateway.exchange());
    }

    @ParameterizedTest(name = "the sequencer's clock steps by {0} ms")
    @ValueSource(longs = {0, -60_000})
    void aCopyTakesOverFromASilentOriginalWhichThenStops(final long clockStepMs) {
        final Host copy = gateway.copyTo(2).start();
        sequencerClockOffsetMs = clockStepMs;
        assertEquals(Phase.WAITING, copy.exchange());
        nowMs += SilenceWatch.SILENCE_MS - 1;
        assertEquals(Phase.WAITING, copy.exchange());

        nowMs++;

        assertEquals(Phase.REPORTING, copy.settle());
        assertEquals(Phase.REFUSED, gateway.exchange());
        assertEquals(Objection.ROLLED_BACK, gateway.stored.refusal().objection());
    }

    @Test
    void aMoveAfterACleanStopDoesNotWait() {
        gateway.session.onResponse(apply(gateway.session.request(gateway.position, true)), nowMs);

        assertEquals(Phase.REPORTING, gateway.copyTo(2).start().settle());
    }

    @Test
    void ofTwoCopiesWithOnePendingStampOnlyOneGoesOn() {
        gateway.open();
        gateway.request();
        final Host first = gateway.copyTo(1).start();
        final Host second = gateway.copyTo(1).start();
        for (int i = 0; i < 2; i++) {
            assertEquals(Phase.ACCEPTED, first.exchange());
            assertEquals(Phase.ACCEPTED, second.exchange());
        }

        assertEquals(Phase.REPORTING, first.exchange());
        assertEquals(Phase.REFUSED, second.exchange());
    }

    @Test
    void aReplacedGatewayStopsAtItsNextCheckIn() {
        final Host restored = new Host(2);
        restored.floor = tokens.next();
        restored.stored = restored.stored.with(Intent.REPLACE);

        assertEquals(Phase.REPORTING, restored.start().settle());

        assertEquals(Phase.REFUSED, gateway.exchange());
        assertEquals(Objection.TAKEN, gateway.objection());
        assertEquals(Intent.NONE, restored.stored.intent());
    }

    @ParameterizedTest(name = "the gateway restarts too: {0}")
    @ValueSource(booleans = {false, true})
    void aRebuiltSequencerContinuesAboveTokensThatNoGatewayHasSeen(final boolean restarts) {
        tokens.raiseAbove(Token.of(2 * STEP - 1, 1));
        gateway.exchange();
        tokens.onTerm(5);
        final long unseen = tokens.next();
        rebuildSequencer();
        if (restarts) {
            gateway.start();
        }

        assertEquals(Phase.REPORTING, gateway.settle());

        assertTrue(tokens.next() > unseen);
        gateway.start().settle();
        assertEquals(3 * STEP, tokens.termOffset());
    }

    @Test
    void aServerGoesOnWithItsOldStampWhileItCannotStoreOne() {
        gateway.isDiskFull = true;
        gateway.open();

        final CheckIn request = gateway.request();

        assertEquals(request.expected(), request.next());
        assertEquals(Phase.REPORTING, gateway.exchange());
        assertFalse(gateway.session.hasReported(gateway.position));
        gateway.isDiskFull = false;
        assertEquals(Phase.REPORTING, gateway.start().settle());
    }

    @Test
    void aReportNamesTheHighestFenceOrTheFloor() {
        gateway.open();
        assertEquals(CheckIn.Kind.REPORT, gateway.request().kind());
        assertEquals(gateway.fence, gateway.request().tokenRaise());

        gateway.floor = Token.of(3, 1);
        gateway.start().exchange();
        assertEquals(gateway.floor - 1, gateway.request().tokenHighest());
    }

    @ParameterizedTest(name = "it has lost its registry: {0}")
    @ValueSource(booleans = {false, true})
    void eachLossOfASequencerSkipsAStepOfTokens(final boolean losesRegistry) {
        assertEquals(0, tokens.termOffset());
        for (long losses = 1; losses <= 2; losses++) {
            // Only a lock has this token.
            tokens.next();
            gateway.position++;
            gateway.settle();
            final long count = gateway.stored.pending().count();
            final JournalRegistry keptRegistry = registry;
            final TokenSequence keptTokens = tokens;
            rebuildSequencer();
            registry = losesRegistry ? registry : keptRegistry;
            tokens = losesRegistry ? keptTokens : tokens;

            for (int i = 0; i < 3; i++) {
                gateway.exchange();
            }

            assertEquals(losses * STEP, tokens.termOffset());
            assertTrue(gateway.request().next().count() >= count);
        }
    }

    @Test
    void aRefusalStoresTheSequencersTokenAndKeepsTheIntentOfInit() {
        tokens.raiseAbove(Token.of(3 * STEP, 1));
        gateway.stored = gateway.stored.with(Intent.REPLACE);

        final Host snapshot = rolledBack();

        assertEquals(tokens.peek(), snapshot.stored.tokenKnown());
        assertEquals(Intent.REPLACE, snapshot.stored.intent());
    }

    @Test
    void theEndOfARefusalIsStoredBeforeTheServerStarts() {
        gateway.stored = gateway.stored.refused(new Refusal(Objection.IN_USE, 1));

        assertEquals(Phase.ACCEPTED, gateway.start().exchange());

        assertNull(gateway.stored.refusal());
    }

    @ParameterizedTest(name = "it restarts: {0}")
    @ValueSource(booleans = {false, true})
    void aLaggingMemberThatLosesTheFirstReportTakesTheRegisteredFloor(final boolean restarts) {
        final Host member = overtakenMember(50);
        if (restarts) {
            member.startMember(1);
        }

        assertEquals(Phase.REPORTING, member.settle());

        assertEquals(5, registry.entries().get(0).floor());
        assertEquals(5, member.stored.floor());
    }

    @Test
    void aSnapshotOfThatMemberStaysRefusedUntilItReseeds() {
        final Host member = overtakenMember(0);
        final Host snapshot = member.copyTo(2);
        assertEquals(Phase.REPORTING, member.settle());

        assertEquals(Phase.REFUSED, snapshot.startMember(1).settle());
        assertEquals(Objection.ROLLED_BACK, snapshot.objection());
        assertEquals(Objection.ROLLED_BACK, snapshot.startMember(1).objection());
        assertEquals(Phase.REFUSED, snapshot.settle());

        snapshot.stored = snapshot.stored.with(Intent.RESEED);
        assertEquals(Phase.REPORTING, snapshot.startMember(1).settle());
    }

    @Test
    void aCheckThatStoresOnlyTheRefusalKeepsThatSnapshotRefused() {
        final Host member = overtakenMember(0);
        final Host snapshot = member.copyTo(2);
        final CheckInState unconfirmed = snapshot.stored;
        member.settle();
        assertEquals(Phase.REFUSED, snapshot.startMember(1).settle());

        snapshot.stored = unconfirmed.withRefusalOf(snapshot.stored);

        assertEquals(Phase.REFUSED, snapshot.startMember(1).settle());
        assertEquals(Objection.ROLLED_BACK, snapshot.objection());
    }

    /** Returns a member that has stored floor 10 for a rebuilt sequencer, where a peer has then reported floor 5. */
    private Host overtakenMember(final long peersFence) {
        rebuildSequencer();
        final Host member = new Host(2);
        member.stored = CheckInState.initial(1);
        member.startMember(1).exchange();
        member.request();
        assertEquals(10, member.stored.floor());

        final Host peer = new Host(3);
        peer.floor = 5;
        peer.fence = peersFence;
        peer.stored = new CheckInState(7, 5, 0, new Stamp(1, 1), Stamp.NONE, 0, Intent.NONE, null);
        assertEquals(Phase.REPORTING, peer.startMember(0).settle());
        return member;
    }

    private Phase afterCheckInOfOriginal(final Host copy) {
        nowMs += CheckInSession.IDLE_INTERVAL_MS;
        gateway.exchange();
        return copy.exchange();
    }

    /** Returns a snapshot that lacks a reported fence, and has been refused for it. */
    private Host rolledBack() {
        final Host snapshot = gateway.copyTo(1);
        gateway.open();
        gateway.settle();
        assertEquals(Phase.REFUSED, snapshot.start().settle());
        return snapshot;
    }

    private void rebuildSequencer() {
        registry = new JournalRegistry();
        registry.enableCheckIns();
        tokens = new TokenSequence();
        tokens.onTerm(0);
    }

    private Standing apply(final CheckIn request) {
        if (request.tokenRaise() > 0) {
            tokens.raiseAbove(request.tokenRaise());
        }
        final long token = request.kind() == CheckIn.Kind.FLOOR ? tokens.next() : tokens.peek();
        return registry.checkIn(request, token, nowMs + sequencerClockOffsetMs);
    }
}

package io.fencegate.storage.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.WireLimits;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.Permit;
import io.fencegate.storage.session.ResponseKind;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The line without Aeron, Chronicle, threads and clocks: which effects a request has, and in which order. */
class DutyCycleTest {
    private static final long ALICE = 0xA11CE;
    private static final long BOB = 0xB0B;
    private static final long T1 = Token.of(1, 1);
    private static final long T2 = Token.of(1, 2);
    private static final long TURN_NS = DutyCycle.SESSION_CHECK_INTERVAL_NS;
    private static final long ANSWER_TIMEOUT_NS = 100_000_000L;
    private static final SessionLimits LIMITS = new SessionLimits(4, 2, 1_000_000_000L, ANSWER_TIMEOUT_NS, 1);

    private final List<String> effects = new ArrayList<>();
    private final List<Verdict> tallied = new ArrayList<>();
    private final MemoryRecorder recorder = new MemoryRecorder(effects);
    private final FenceTable fences = new OffHeapFenceTable(8, 1024, 1024, 1);
    private final EventLoopCounters counters = new EventLoopCounters() {
        @Override
        public void count(final Verdict verdict) {
            tallied.add(verdict);
        }

        @Override
        public void accepted(final int payloadLength) {
            payloadBytes += payloadLength;
        }

        @Override
        public void sessions(final int count) {
            sessionCount = count;
        }

        @Override
        public void countBackPressure() {
            backPressureCount++;
        }

        @Override
        public void countBlocked() {
            blockedCount++;
        }
    };
    private final DutyCycle duty = new DutyCycle(new RecoveringRules(this::onResponse, counters), counters, 0);
    private final PaperCaller alice = new PaperCaller(LIMITS, 0);
    private final PaperCaller bob = new PaperCaller(LIMITS, 0);
    private Verdict readRefusal;
    private ResponseSink.Result way = ResponseSink.Result.SENT;
    private int sessionCount;
    private int backPressureCount;
    private int blockedCount;
    private long payloadBytes;
    private long fenceTold;
    private long nowNs;

    @AfterEach
    void giveMemoryBack() {
        fences.close();
    }

    @Test
    void aFenceIsInMemoryJournalAndLogBeforeItsAnswerLeaves() {
        serve(false);
        hello(alice, ALICE);

        open(alice, ALICE, T1);
        turn();
        assertEquals(List.of("journal fence " + T1, "log fence " + T1), effects);
        assertEquals(T1, fences.token(0));
        assertEquals(FenceTable.NO_SESSION, fences.owner(0), "its answer has not left");

        effects.clear();
        recorder.syncFences();
        turn();
        assertEquals(List.of("OPENED"), effects);
        assertEquals(alice.session().number(), fences.owner(0));
    }

    @Test
    void whereRecordsNeedNoSyncAWriteIsAnsweredInTheTurnThatJournaledIt() {
        serve(false);
        opened(alice, ALICE, T1);

        write(alice, T1, 1);
        turn();

        assertEquals(List.of("journal write 1", "ACCEPTED at 3"), effects);
    }

    @Test
    void whereTheyDoTheAnswerWaitsAndTheSyncIsAskedFor() {
        serve(true);
        opened(alice, ALICE, T1);

        write(alice, T1, 1);
        turn();
        assertEquals(List.of("journal write 1", "want 3"), effects);
        effects.clear();
        turn();
        assertEquals(List.of("want 3"), effects, "again, for nobody remembers it");

        effects.clear();
        recorder.syncRecords();
        turn();
        assertEquals(List.of("ACCEPTED at 3"), effects);
    }

    @Test
    void anOpenThatWasOvertakenIsRefusedJournaledAndCounted() {
        serve(false);
        hello(alice, ALICE);
        hello(bob, BOB);
        open(alice, ALICE, T1);
        turn();
        open(bob, BOB, T2);
        turn();
        effects.clear();
        tallied.clear();

        recorder.syncFences();
        turn();

        final String refusal = "journal refusal STALE_TOKEN " + T1 + " of " + ALICE + " fence " + T2;
        assertEquals(List.of(refusal + " omitted 0 name ", "STALE_TOKEN", "OPENED"), effects);
        assertEquals(List.of(Verdict.STALE_TOKEN, Verdict.OPENED), tallied);
    }

    @Test
    void anOvertakenOpenIsNotJournaledUnderALaterLabelOfItsSession() {
        serve(false);
        hello(alice, ALICE);
        hello(bob, BOB);
        alice.session().identity().tryLabel(new UnsafeBuffer("east".getBytes(StandardCharsets.UTF_8)), 0, 4);
        open(alice, ALICE, T1);
        turn();
        alice.session().identity().tryLabel(new UnsafeBuffer("west".getBytes(StandardCharsets.UTF_8)), 0, 4);
        open(bob, BOB, T2);
        turn();
        recorder.syncFences();
        turn();
        nowNs += 1_000_000_000L;
        open(alice, ALICE, T1);
        turn();

        assertEquals(List.of("", "west"), recorder.refusedLabels);
    }

    @Test
    void refusalsBeyondTheLimitOfTheSecondAreCountedInTheNextOne() {
        serve(false);
        opened(alice, ALICE, T2);
        hello(bob, BOB);
        effects.clear();

        for (int i = 0; i < 3; i++) {
            open(bob, BOB, T1);
            turn();
        }
        nowNs += 1_000_000_000L;
        open(bob, BOB, T1);
        turn();

        final String refusal = "journal refusal STALE_TOKEN " + T1 + " of " + BOB + " fence " + T2;
        assertEquals(
                List.of(
                        refusal + " omitted 0 name ",
                        "STALE_TOKEN",
                        "STALE_TOKEN",
                        "STALE_TOKEN",
                        refusal + " omitted 2 name ",
                        "STALE_TOKEN"),
                effects);
    }

    @Test
    void aRefusalIsNotJournaledOutOfTheReserveForFences() {
        serve(false);
        opened(alice, ALICE, T2);
        hello(bob, BOB);
        effects.clear();
        recorder.hasRoom = false;

        open(bob, BOB, T1);
        write(alice, T2, 1);
        turn();

        assertEquals(List.of("STORAGE_FULL", "STALE_TOKEN"), effects);
    }

    @Test
    void withoutRoomToNameANewSenderOnlyTheLastOneReopens() {
        serve(false);
        opened(alice, ALICE, T1);
        hello(bob, BOB);
        bob.session().identity().tryLabel(new UnsafeBuffer(new byte[] {'b'}), 0, 1);
        effects.clear();
        recorder.hasRoomForFence = false;

        open(bob, ALICE, T1);
        turn();
        open(alice, ALICE, T1);
        turn();

        assertEquals(List.of("STORAGE_FULL", "OPENED"), effects);
    }

    @Test
    void whoHasNoRoomForAnAnswerWhileASyncTakesLongIsNotSilent() {
        serve(true);
        opened(alice, ALICE, T1);
        for (int sequence = 1; sequence <= LIMITS.responsesPendingMax() + 1; sequence++) {
            write(alice, T1, sequence);
        }
        turn();
        assertFalse(alice.session().isRead());
        nowNs += 2 * LIMITS.sessionTimeoutNs();
        recorder.syncRecords();
        turn();
        assertEquals(0, alice.session().responses().size());
        assertNull(alice.end);
    }

    @Test
    void writesWaitUnreadWhileTheirSpaceIsBeingPreparedAndNobodyElseDoes() {
        serve(false);
        opened(alice, ALICE, T1);
        effects.clear();
        write(alice, T1, 1);
        write(alice, T1, 2);
        recorder.recordsMax = 0;
        for (int i = 0; i < 100; i++) {
            nowNs += 1_000_000_000L;
            turn();
        }
        assertEquals(List.of(), effects);
        assertNull(alice.end, "whoever is not read is not silent");

        recorder.recordsMax = 1;
        turn();
        assertEquals(1, alice.waiting());
        turn();
        assertEquals(0, alice.waiting());
        assertEquals(List.of("journal write 1", "ACCEPTED at 3", "journal write 2", "ACCEPTED at 4"), effects);

        recorder.recordsMax = 0;
        write(alice, T1, 3);
        opened(bob, BOB, T2);
        recorder.recordsMax = 1;
        turn();
        assertTrue(effects.contains("STALE_TOKEN"), effects::toString);
    }

    @Test
    void whoWasNotWelcomedIsNotHeardAndNobodyIsWelcomedTwice() {
        serve(false);
        duty.admit(alice);
        open(alice, ALICE, T1);
        write(alice, T1, 1);
        turn();
        alice.sends(session -> duty.requests().onRead(session, 1, name()));
        alice.sends(duty.requests()::onKeepAlive);
        turn();
        alice.sends(duty.requests()::onGoodbye);
        turn();
        sayHello(alice, ALICE);
        sayHello(alice, BOB);
        turn();

        assertEquals(
                List.of("MALFORMED", "MALFORMED", "MALFORMED", "MALFORMED", "MALFORMED", "ACCEPTED", "MALFORMED"),
                effects);
        assertEquals(ALICE, alice.session().clientId());
    }

    @Test
    void whileRecoveringEveryHelloIsToldSoAndLaterWelcomed() {
        duty.admit(alice);
        sayHello(alice, ALICE);
        turn();
        serve(false);
        sayHello(alice, ALICE);
        turn();

        assertEquals(List.of("RECOVERING", "ACCEPTED"), effects);
        assertEquals(nowNs, recorder.epochNs);
    }

    @Test
    void nothingIsReadOfAClientWithoutRoomForAnAnswer() {
        serve(false);
        hello(alice, ALICE);
        open(alice, ALICE, T1);
        for (int i = 1; i < 5; i++) {
            write(alice, T1, i);
        }
        turn();
        assertEquals(2, alice.waiting(), "behind the open, a write, and the one that is told OVERLOADED");

        recorder.syncFences();
        turn();
        turn();

        assertEquals(0, alice.waiting());
        assertEquals("OPENED", effects.get(2));
        assertEquals(List.of("NOT_OPEN", "OVERLOADED"), effects.subList(3, 5));
    }

    @Test
    void aClientThatIsGoneOwnsNothing() {
        serve(false);
        opened(alice, ALICE, T1);

        alice.isGone = true;
        turn();

        assertEquals(SessionEnd.CLIENT_GONE, alice.end);
        assertEquals(0, sessionCount);
        hello(bob, BOB);
        write(bob, T1, 1);
        turn();
        assertEquals(List.of("NOT_OPEN"), effects);
        assertEquals(FenceTable.NO_SESSION, fences.owner(0));
    }

    @Test
    void aClientThatIsGoneTakesNothingFromItsSuccessor() {
        serve(false);
        opened(alice, ALICE, T1);
        opened(bob, ALICE, T1);

        alice.isGone = true;
        turn();
        final PaperCaller other = new PaperCaller(LIMITS, nowNs);
        hello(other, ALICE);
        write(other, T1, 1);
        turn();

        assertTrue(effects.contains("NOT_OWNER"), effects::toString);
    }

    @Test
    void aReadIsCountedAsWhatItsAnswerSays() {
        serve(false);
        opened(alice, ALICE, T1);
        write(alice, T1, 1);
        turn();
        tallied.clear();

        alice.sends(session -> duty.requests().onRead(session, 1, name()));
        turn();
        assertEquals(List.of(Verdict.FOUND), tallied);

        tallied.clear();
        readRefusal = Verdict.TRIMMED;
        alice.sends(session -> duty.requests().onRead(session, 2, name()));
        way = ResponseSink.Result.BLOCKED;
        turn();
        way = ResponseSink.Result.SENT;
        turn();
        assertEquals(List.of(Verdict.TRIMMED), tallied);
    }

    @Test
    void aHandleThatWasNeverGivenIsNoResource() {
        serve(false);
        opened(alice, ALICE, T1);

        for (final int handle : new int[] {1, -1, Integer.MIN_VALUE, Integer.MAX_VALUE}) {
            alice.sends(session -> duty.requests().onReadByHandle(session, 1, handle));
            turn();
        }

        assertEquals(Collections.nCopies(4, "UNKNOWN_RESOURCE"), effects);
    }

    @Test
    void aClientThatTakesNoAnswersIsSentAwayAndOneThatTakesThemIsNot() {
        serve(false);
        hello(alice, ALICE);
        way = ResponseSink.Result.BLOCKED;
        open(alice, ALICE, 0);
        turn();
        way = ResponseSink.Result.SENT;
        turn();
        nowNs += 2 * ANSWER_TIMEOUT_NS;
        turn();
        assertNull(alice.end);

        way = ResponseSink.Result.BLOCKED;
        open(alice, ALICE, 0);
        turn();
        nowNs += ANSWER_TIMEOUT_NS;
        turn();

        assertEquals(SessionEnd.RESPONSES_BLOCKED, alice.end);
        assertEquals(1, blockedCount);
        assertEquals(2, backPressureCount, "once blocked, it is not counted again");
    }

    @Test
    void aThousandSilentClientsDoNotHoldUpTheOneThatWrites() {
        serve(false);
        final List<PaperCaller> silent = thousandSilentClients();
        hello(alice, ALICE);
        open(alice, ALICE, T1);

        for (int i = 0; i < 1000 / DutyCycle.IDLE_POLLS_PER_CYCLE_IF_MANY; i++) {
            final int answered = effects.size();
            open(alice, BOB, 0);
            assertEquals(DutyCycle.IDLE_POLLS_PER_CYCLE_IF_MANY, polls(silent, this::pollOnce));
            assertEquals(0, alice.waiting(), "heard at every turn");
            duty.releaseResponses();
            recorder.syncFences();
            assertTrue(effects.size() > answered, "and answered");
        }
        final PaperCaller last = silent.get(silent.size() - 1);
        sayHello(last, BOB);
        for (int i = 0; i < 1000 / DutyCycle.IDLE_POLLS_PER_CYCLE_IF_MANY * DutyCycle.CYCLES_PER_IDLE_POLL; i++) {
            pollOnce();
        }
        assertEquals(0, last.waiting(), "whoever wakes up is heard within one round");
    }

    @Test
    void aTurnThatReadsManyRequestsLooksAtMoreSilentClients() {
        serve(false);
        final List<PaperCaller> silent = thousandSilentClients();
        for (int i = 0; i < DutyCycle.REQUESTS_PER_IDLE_POLL; i++) {
            final PaperCaller busy = new PaperCaller(LIMITS, nowNs);
            duty.admit(busy);
            busy.sends(duty.requests()::onKeepAlive);
            busy.sends(duty.requests()::onKeepAlive);
        }

        assertEquals(DutyCycle.IDLE_POLLS_PER_CYCLE_IF_MANY + 2, polls(silent, this::pollOnce));
        for (int i = 1; i < DutyCycle.CYCLES_PER_IDLE_POLL; i++) {
            assertEquals(0, polls(silent, this::pollOnce), "nobody was heard");
        }
        assertEquals(DutyCycle.IDLE_POLLS_PER_CYCLE_IF_MANY, polls(silent, this::pollOnce));
    }

    @Test
    void theLineRestsAfterItHasLookedAtAllSilentClients() {
        serve(false);
        assertTrue(duty.maySleep(), "nobody is there");
        final List<PaperCaller> silent = thousandSilentClients();
        turnsUntilRest();

        assertEquals(silent.size(), polls(silent, this::turnsUntilRest));
        final PaperCaller last = silent.get(silent.size() - 1);
        sayHello(last, ALICE);
        turnsUntilRest();
        assertEquals(0, last.waiting(), "whoever wakes up waits for no rest");
    }

    @Test
    void theLineRestsAfterItHasLookedAtEverybodyWhoSpokeLately() {
        serve(false);
        final List<PaperCaller> awake = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            awake.add(new PaperCaller(LIMITS, nowNs));
            duty.admit(awake.get(i));
        }
        turnsUntilRest();

        final int polls = polls(awake, this::turnsUntilRest);
        assertTrue(polls >= awake.size(), () -> "polls=" + polls);
    }

    private void turnsUntilRest() {
        do {
            pollOnce();
        } while (!duty.maySleep());
    }

    private List<PaperCaller> thousandSilentClients() {
        final List<PaperCaller> silent = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            silent.add(new PaperCaller(LIMITS, nowNs));
            duty.admit(silent.get(i));
        }
        nowNs += DutyCycle.IDLE_AFTER_NS + 1;
        for (int i = 0; i < 1000 / DutyCycle.ACTIVE_POLLS_PER_CYCLE + 1; i++) {
            pollOnce();
        }
        return silent;
    }

    @Test
    void outsideItsPrefixASessionIsRefusedLearnsNothingAndItsWritesAreJournaled() {
        serve(false);
        opened(alice, ALICE, T2);
        final PaperCaller limited = new PaperCaller(new Session(LIMITS, nowNs, permitWithin("orders/")));
        hello(limited, BOB);

        write(limited, T1, 1);
        turn();
        open(limited, BOB, Token.of(2, 1));
        turn();
        limited.sends(session -> duty.requests().onRead(session, 2, name()));
        turn();
        limited.sends(session -> duty.requests().onReadByHandle(session, 3, 0));
        turn();

        final String refusal = "journal refusal NOT_ALLOWED " + T1 + " of " + BOB + " fence " + T2 + " omitted 0 name ";
        assertEquals(
                List.of(refusal, "NOT_ALLOWED", "NOT_ALLOWED", "NOT_ALLOWED", "NOT_ALLOWED"),
                effects,
                "the open is over the limit of one a second");
        assertEquals(0, fenceTold, "not even who fences what it may not use");
        assertEquals(T2, fences.token(0));
        effects.clear();
        write(alice, T2, 1);
        turn();
        assertEquals(List.of("journal write 1", "ACCEPTED at 4"), effects);
    }

    private static Permit permitWithin(final String prefix) {
        final Principal bob = new Principal("bob");
        final LoginVerifier verifier = LoginVerifier.ofNobody(new byte[1], new byte[1], LoginVerifier.ITERATIONS_MIN);
        final CredentialBook book = CredentialBook.NONE.with(bob, verifier).limited(bob, new NamePrefix(prefix));
        return new Permit(book, bob, verifier.secretIds()[0]);
    }

    private void pollOnce() {
        duty.startCycle(nowNs, nowNs);
        duty.pollActive();
        duty.pollIdle();
    }

    private static int polls(final List<PaperCaller> callers, final Runnable turn) {
        final int before = callers.stream().mapToInt(caller -> caller.polls).sum();
        turn.run();
        return callers.stream().mapToInt(caller -> caller.polls).sum() - before;
    }

    @Test
    void everySessionEndsWithTheGateway() {
        serve(false);
        hello(alice, ALICE);
        hello(bob, BOB);

        duty.close();

        assertEquals(SessionEnd.GATEWAY_CLOSED, alice.end);
        assertEquals(SessionEnd.GATEWAY_CLOSED, bob.end);
        assertEquals(0, sessionCount);
    }

    private void serve(final boolean isDurableOnceSynced) {
        final RulesContext parts =
                new RulesContext(fences, Sealer.none(), recorder, recorder, isDurableOnceSynced, GatewayScope.DEFAULT);
        duty.setRules(new ServingRules(parts, LIMITS, this::onResponse, counters), nowNs);
    }

    private void hello(final PaperCaller caller, final long clientId) {
        duty.admit(caller);
        sayHello(caller, clientId);
        turn();
        effects.clear();
    }

    private void opened(final PaperCaller caller, final long clientId, final long token) {
        hello(caller, clientId);
        open(caller, clientId, token);
        turn();
        recorder.syncFences();
        recorder.syncRecords();
        turn();
        assertEquals(caller.session().number(), fences.owner(0));
        effects.clear();
    }

    private void sayHello(final PaperCaller caller, final long clientId) {
        caller.sends(session -> duty.requests().onHello(session, 1, clientId, WireLimits.PROTOCOL_VERSION));
    }

    private void open(final PaperCaller caller, final long clientId, final long token) {
        caller.opens(session -> duty.requests().onOpen(session, 1, name().grant(token, clientId, 0)));
    }

    private void write(final PaperCaller caller, final long token, final long sequence) {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[8]);
        final int crc = new PayloadCrc().compute(payload, 0, payload.capacity());
        caller.writes(session -> duty.requests()
                .onWrite(
                        session,
                        new WriteRequest().header(0, token, sequence, crc).payload(payload, 0, payload.capacity())));
    }

    private static OpenRequest name() {
        final UnsafeBuffer name = new UnsafeBuffer("orders".getBytes(StandardCharsets.UTF_8));
        return new OpenRequest().name(name, 0, name.capacity());
    }

    private void turn() {
        nowNs += TURN_NS;
        duty.startCycle(nowNs, nowNs);
        duty.serve();
        if (duty.isSessionCheckDue()) {
            duty.checkSessions();
        }
    }

    private ResponseSink.Result onResponse(
            final Session session, final PendingResponse answer, final long durablePosition) {
        if (answer.kind() == ResponseKind.LAST_RECORD && readRefusal != null) {
            answer.requestRefused(readRefusal, answer.correlationId(), PendingResponse.NO_TEMPLATE);
        }
        if (way == ResponseSink.Result.SENT) {
            final long position = answer.record().position();
            fenceTold = answer.fenceToken();
            effects.add(answer.verdict() + (position == 0 ? "" : " at " + position));
        }
        return way;
    }
}

package io.fencegate.cluster.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.fencegate.cluster.rules.QuorumTracker;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 0 of three, whose service responds to every message, just after the start of a term. */
class ConfirmedServiceTest implements ConfirmedService.Host {
    private static final long TERM = 7;
    private static final long TERM_POSITION = 100;
    private static final long POSITION = 200;
    private static final UnsafeBuffer MESSAGE = new UnsafeBuffer(new byte[8]);

    private final QuorumState quorum = new QuorumState();
    private final QuorumTracker tracker = new QuorumTracker(0, 3);

    /** One of these happens each time the service waits; waiting more often fails the test. */
    private final Queue<Runnable> whileWaiting = new ArrayDeque<>();

    private final ClientSession session =
            stub(ClientSession.class, (name, args) -> name.equals("offer") ? ++this.sent : 1L);
    private ConfirmedService service;
    private long logPosition;
    private long sent;
    private boolean isStopped;

    @BeforeEach
    void startTerm() {
        final ClusteredService echo = stub(
                ClusteredService.class,
                (name, args) ->
                        name.equals("onSessionMessage") ? (int) ((ClientSession) args[0]).offer(MESSAGE, 0, 8) : 0);
        service = new ConfirmedService(echo, () -> 42, quorum, this);
        service.onStart(
                stub(Cluster.class, (name, args) -> switch (name) {
                    case "role" -> Cluster.Role.LEADER;
                    case "logPosition" -> logPosition;
                    case "idleStrategy" ->
                        new WorkCountIdleStrategy(work -> whileWaiting.remove().run());
                    default -> null;
                }),
                null);
        service.onNewLeadershipTermEvent(TERM, TERM_POSITION, 0, 0, 0, 0, TimeUnit.MILLISECONDS, 0);
        service.onSessionOpen(session, 0);
        logPosition = POSITION;
        tracker.onTerm(TERM);
        confirm(0, TERM, POSITION);
    }

    @Test
    void aResponseWaitsForItsOwnPositionInThisTerm() {
        whileWaiting.add(() -> confirm(1, TERM - 1, POSITION));
        whileWaiting.add(() -> confirm(1, TERM, POSITION - 1));
        whileWaiting.add(() -> confirm(2, TERM, POSITION));
        assertEquals(1, respond());
        assertEquals(0, whileWaiting.size());
    }

    @Test
    void aDeposedLeaderDropsTheResponse() {
        whileWaiting.add(() -> {
            tracker.onTerm(QuorumTracker.NO_TERM);
            quorum.update(tracker);
        });
        assertEquals(0, respond());
    }

    @Test
    void theConsensusThreadCanSeeWhetherAResponseWouldWait() {
        confirm(1, TERM, POSITION - 1);
        assertTrue(quorum.isUnconfirmed(POSITION));
        confirm(1, TERM, POSITION);
        assertFalse(quorum.isUnconfirmed(POSITION));
        assertEquals(1, respond());

        assertTrue(quorum.isUnconfirmed(POSITION + 1));
        tracker.onTerm(QuorumTracker.NO_TERM);
        quorum.update(tracker);
        assertFalse(quorum.isUnconfirmed(POSITION + 1));
    }

    @Test
    void aClosingNodeDropsTheResponse() {
        whileWaiting.add(() -> isStopped = true);
        assertEquals(0, respond());
    }

    @Test
    void aFollowerConfirmsOnceItsFingerprintIsTheLeaders() {
        quorum.onLeadersFingerprint(TERM - 1, quorum.ownFingerprint(TERM));
        service.doBackgroundWork(0);
        assertEquals(0, quorum.checkedPosition());

        quorum.onLeadersFingerprint(TERM, quorum.ownFingerprint(TERM));
        service.doBackgroundWork(0);
        assertEquals(TERM_POSITION, quorum.checkedPosition());
    }

    @Test
    void aFollowerThatStartsFromASnapshotOfTheTermConfirmsOnlyOnceAMajorityHasCompared() {
        final QuorumState restarted = new QuorumState();
        new ConfirmedService(stub(ClusteredService.class, (name, args) -> 0), () -> 42, restarted, this)
                .onStart(stub(Cluster.class, (name, args) -> name.equals("logPosition") ? POSITION : null), null);
        restarted.onLeaderConfirmed(TERM - 1);
        assertTrue(restarted.hasSkippedTermStart(TERM_POSITION));
        assertFalse(restarted.mayConfirm(TERM, TERM_POSITION));

        restarted.onLeaderConfirmed(TERM);
        assertTrue(restarted.mayConfirm(TERM, TERM_POSITION));

        restarted.onLeaderConfirmed(TERM + 1);
        assertFalse(restarted.mayConfirm(TERM + 1, POSITION), "it has to compare in the next term");
    }

    @Test
    void aFollowerWithAnotherFingerprintStopsOnlyOnceAMajorityHasTheLeaders() {
        quorum.onLeaderConfirmed(TERM - 1);
        quorum.onLeadersFingerprint(TERM, quorum.ownFingerprint(TERM) + 2);
        service.doBackgroundWork(0);
        assertEquals(0, quorum.checkedPosition());

        quorum.onLeaderConfirmed(TERM);
        assertThrows(DivergedLogException.class, () -> service.doBackgroundWork(0));
        assertEquals(0, quorum.checkedPosition());
    }

    @Test
    void aLeaderThatAMajorityContradictsDropsTheResponseAndStops() {
        whileWaiting.add(() -> contradict(1, TERM));
        whileWaiting.add(() -> contradict(2, TERM - 1));
        whileWaiting.add(() -> contradict(2, TERM));
        assertEquals(0, respond());
        assertEquals(0, whileWaiting.size());
        assertThrows(DivergedLogException.class, () -> service.doBackgroundWork(0));
    }

    @Override
    public boolean isStopped() {
        return isStopped;
    }

    @Override
    public void wakeConsensus() {
        // The test is the consensus thread.
    }

    private long respond() {
        service.onSessionMessage(session, 0, MESSAGE, 0, 8, null);
        return sent;
    }

    private void confirm(final int member, final long term, final long position) {
        tracker.onConfirmation(member, term, term, position, false);
        quorum.update(tracker);
    }

    private void contradict(final int member, final long term) {
        tracker.onDiffers(member, term);
        quorum.update(tracker);
    }

    private static <T> T stub(final Class<T> type, final BiFunction<String, Object[], Object> calls) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, args) -> calls.apply(method.getName(), args)));
    }
}

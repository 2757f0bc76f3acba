package io.fencegate.client.session.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.Fence;
import io.fencegate.client.session.lease.KeeperNews;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.SequencerTransport;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Token;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Many lease machines on one engine, with time moved by hand. */
class LeaseEngineTest {
    private static final long TTL_MS = 30_000;
    private static final long STEP_MS = 100;

    private final LeaseEngine engine =
            new LeaseEngine(11, new CallTimes(nanos(10_000), nanos(1_000), 1, 1), new RequestIds(0), boundNs -> 0, 0);
    private final Transport transport = new Transport();
    private final List<KeeperNews> events = new ArrayList<>();
    private long nowMs;
    private int progressCount;

    @Test
    void aFullWindowMakesMachinesWaitAndAdmitsRenewalsThenReleasesThenAcquires() {
        engine.window(1);
        keep("kept");
        final LeaseMachine released = keep("released");
        advance(TTL_MS / 3 - STEP_MS);
        final LeaseMachine first = acquire("first");
        final LeaseMachine second = acquire("second");
        released.release(released.grant(), nanos(nowMs));
        advance(STEP_MS);

        assertFalse(first.isBackPressured());
        assertTrue(second.isBackPressured() && released.isBackPressured() && engine.hasBacklog());
        final List<String> order = new ArrayList<>();
        while (!transport.sent.isEmpty()) {
            assertEquals(1, transport.sent.size());
            order.add(transport.sent.get(0).kind() + " " + transport.sent.get(0).resource());
            agree();
        }
        assertEquals(List.of("ACQUIRE first", "RENEW kept", "RELEASE released", "ACQUIRE second"), order);
        assertEquals(LeaseMachine.State.RELEASED, released.state());
        assertFalse(engine.hasBacklog());
    }

    @Test
    void anAcquireThatWaitsForRoomIsCancelledWithoutACommand() {
        engine.window(1);
        acquire("first");
        final LeaseMachine second = acquire("second");
        second.cancel();
        cycle();
        agree();

        assertEquals(LeaseMachine.State.CANCELLED, second.state());
        assertEquals(List.of(), transport.sent);
    }

    @Test
    void aKeeperThatWaitsForRoomStillReportsThatItsLeaseRunsOut() {
        engine.window(1);
        keep("first");
        final LeaseMachine second = keep("second");
        advance(TTL_MS);

        assertEquals(
                List.of(KeeperNews.DANGER, KeeperNews.DANGER, KeeperNews.UNCONFIRMED, KeeperNews.UNCONFIRMED), events);
        assertFalse(second.isConfirmed(nanos(nowMs)));
    }

    @Test
    void fiftyThousandLeasesAreRenewedThroughTheWindowAndDoNotRunInBetween() {
        engine.window(128);
        final List<LeaseMachine> machines =
                IntStream.range(0, 50_000).mapToObj(i -> keep("lease-" + i)).toList();
        progressCount = 0;
        advance(TTL_MS / 3 - STEP_MS);
        assertEquals(List.of(), transport.sent);
        assertEquals(0, engine.scheduler().wakeDue(nanos(nowMs)) + progressCount);

        advance(STEP_MS);
        while (!transport.sent.isEmpty()) {
            assertTrue(transport.sent.size() <= 128);
            agree();
        }
        assertEquals(Collections.nCopies(machines.size(), KeeperNews.RENEWED), events);
        assertTrue(machines.stream().allMatch(machine -> machine.isConfirmed(nanos(TTL_MS + 1))));
    }

    @Test
    void queuedAcquiresLeaveTheWindowAndAreRepeatedInBatchesAfterOtherCommands() {
        engine.window(128);
        final int count = 10_000;
        IntStream.range(0, count).forEach(i -> acquire("wait-" + i));
        cycle();
        assertEquals(count, queueAll());

        transport.epoch++;
        final LeaseMachine free = acquire("free");
        cycle();
        assertEquals("free", transport.sent.remove(0).resource());
        assertFalse(free.isBackPressured());
        assertEquals(64, transport.sent.size());
        assertEquals(count, queueAll(), "each is sent once to the new leader");
    }

    @Test
    void aRefusedLoginAlsoEndsTheOperationsThatWaitForRoom() {
        engine.window(1);
        final LeaseMachine kept = keep("kept");
        final LeaseMachine keptBehind = keep("kept-behind");
        final LeaseMachine released = keep("released");
        final LeaseMachine healed = keep("healed");
        final LeaseMachine queued = acquire("queued");
        cycle();
        queueAll();
        advance(TTL_MS / 3);
        final LeaseMachine unsent = acquire("unsent");
        released.release(released.grant(), nanos(nowMs));
        healed.heal(healed.grant(), new Fence(Token.of(2, 1), 0, 0), nanos(nowMs));
        cycle();

        engine.giveUp();
        cycle();

        final List<LeaseMachine> ended = List.of(queued, unsent, released, healed);
        ended.forEach(machine -> assertEquals(LeaseMachine.State.TIMED_OUT, machine.state(), machine.resource()));
        assertEquals(
                List.of(CommandKind.ACQUIRE, CommandKind.ACQUIRE, CommandKind.RELEASE, CommandKind.DESCRIBE),
                ended.stream().map(LeaseMachine::timedOutKind).toList());
        assertTrue(kept.isConfirmed(nanos(nowMs)) && keptBehind.isConfirmed(nanos(nowMs)));
    }

    @Test
    void aCancelledAcquireThatIsResubmittedStillEndsWithinTheCallTimeout() {
        final LeaseMachine machine = acquire("orders");
        cycle();
        machine.cancel();
        cycle();
        respond(command -> command.answer().onRefused(LeaseVerdict.REQUEST_TOO_OLD, 0, 0, LeaseEnd.UNKNOWN));
        advance(10_000 + STEP_MS);

        assertEquals(LeaseMachine.State.TIMED_OUT, machine.state());
    }

    @Test
    void renewalsAllocateNothing() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final LeaseMachine machine = keep("kept");
        final int renewals = 1000;
        long before = 0;
        long requestId = 0;
        for (int count = -2; count < renewals; count++) {
            before = count == 0 ? threads.getCurrentThreadAllocatedBytes() : before;
            events.clear();
            advance(TTL_MS / 3);
            final LeaseCommand renewal = transport.sent.remove(0);
            assertTrue(renewal.requestId() != requestId);
            requestId = renewal.requestId();
            renewal.answer().onHeld(LeaseVerdict.RENEWED, Token.of(1, 1), 0, TTL_MS, TTL_MS);
            engine.session().onHeard();
            cycle();
            assertTrue(events.get(0) == KeeperNews.RENEWED && machine.isConfirmed(nanos(nowMs + TTL_MS - 1)));
        }
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(allocated < 8 * renewals, "less than any object for each: bytes=" + allocated);
    }

    private int queueAll() {
        int count = 0;
        while (!transport.sent.isEmpty()) {
            count += transport.sent.size();
            respond(command -> command.answer().onQueued(1));
        }
        return count;
    }

    private LeaseMachine acquire(final String resource) {
        final LeaseMachine machine = new LeaseMachine(engine, resource, new LeaseMachine.Listener() {
            @Override
            public void onProgress() {
                progressCount++;
            }

            @Override
            public void onKeeperEvent(final KeeperNews event) {
                events.add(event);
            }
        });
        machine.acquire(TTL_MS, TTL_MS, nanos(nowMs));
        return machine;
    }

    private LeaseMachine keep(final String resource) {
        final LeaseMachine machine = acquire(resource);
        cycle();
        agree();
        machine.keep(nanos(nowMs));
        return machine;
    }

    private void agree() {
        respond(command -> {
            if (command.kind() == CommandKind.RELEASE) {
                command.answer().onDone(LeaseVerdict.RELEASED);
            } else {
                final LeaseVerdict verdict =
                        command.kind() == CommandKind.RENEW ? LeaseVerdict.RENEWED : LeaseVerdict.GRANTED;
                command.answer().onHeld(verdict, Token.of(1, 1), 0, TTL_MS, TTL_MS);
            }
        });
    }

    private void respond(final Consumer<LeaseCommand> response) {
        transport.sent.forEach(response);
        transport.sent.clear();
        engine.session().onHeard();
        cycle();
    }

    private void advance(final long durationMs) {
        for (long passedMs = 0; passedMs < durationMs; passedMs += STEP_MS) {
            nowMs += STEP_MS;
            cycle();
        }
    }

    private void cycle() {
        engine.work(nanos(nowMs));
        engine.send(transport);
    }

    private static long nanos(final long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Keeps what was sent. */
    private static final class Transport implements SequencerTransport {
        private final List<LeaseCommand> sent = new ArrayList<>();
        private long epoch = 1;

        @Override
        public long epoch() {
            return epoch;
        }

        @Override
        public boolean send(final LeaseCommand command) {
            return sent.add(command);
        }

        @Override
        public void drop(final long realNs) {
            epoch++;
        }
    }
}

package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static io.fencegate.client.connection.Background.failureOf;
import static io.fencegate.client.connection.Background.spawn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.error.StateFailedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.client.log.LogRecord;
import io.fencegate.client.log.LogState;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Replicated logs against a real gateway. */
@Tag("system")
@Tag("distant")
@ExtendWith(FencegateExtension.class)
class TakeOverTest {
    private final Entries first = new Entries();
    private final Entries second = new Entries();

    @Test
    void aStandbyFollowsAndAppliesOnlyTheRest(final FencegateConnection one, final FencegateConnection other)
            throws Exception {
        final ReplicatedLog leader = one.log("standby", first);
        final ReplicatedLog standby = other.log("standby", second);
        final HeldLog held = leader.takeOver();
        assertEquals(List.of(), first.texts);
        assertEquals(0, held.snapshot());
        assertTrue(standby.tryTakeOver(Duration.ZERO).isEmpty());
        final Future<HeldLog> waiting = spawn(standby::takeOver);

        assertEquals(1, held.append("a", "b"));
        assertEquals(List.of("a", "b"), first.texts);
        Await.until(() -> standby.nextOffset() == 3);
        assertEquals(3, held.snapshot());
        held.append("c");
        held.close();

        try (HeldLog successor = waiting.get()) {
            assertEquals(List.of("a", "b", "c"), second.texts);
            assertEquals(0, second.loads.get());
            assertTrue(successor.token() > held.token());
            assertEquals(5, successor.append("d"));
            assertThrows(IllegalStateException.class, () -> held.append("late"));
            Await.until(() -> leader.nextOffset() == 6);
        }
        assertEquals(List.of("a", "b", "c", "d"), first.texts);
        assertTrue(one.list("standby").get(0).isKept());
    }

    @Test
    void aFencedHolderBecomesAStandby(
            final EmbeddedFencegate kit, final FencegateConnection one, final FencegateConnection other)
            throws Exception {
        final ReplicatedLog leader = one.log("fenced", first);
        final HeldLog held = leader.takeOver();
        held.append("a");
        assertThrows(RefusedException.class, () -> held.append(new byte[1 << 20]));
        assertThrows(IllegalArgumentException.class, () -> held.append(List.of()));
        held.append("b");

        kit.expireLease("fenced");
        try (HeldLog successor = other.log("fenced", second).takeOver()) {
            successor.append("c");
        }
        assertThrows(LockLostException.class, () -> held.append("late"));
        assertThrows(LockLostException.class, held::snapshot);
        Await.until(() -> first.texts.equals(List.of("a", "b", "c")));
        assertEquals(4, leader.takeOver().append("d"));
    }

    @Test
    @Tag("loopback")
    void aGatewayRestartKeepsTheTenureButAWriteInDoubtEndsIt(
            final EmbeddedFencegate kit, final FencegateConnection other) throws Exception {
        final ReplicatedLog standby = other.log("restart", second);
        try (HeldLog held = kit.connect().log("restart", new Entries()).takeOver()) {
            held.append("a");
            standby.catchUp();
            kit.stopGateway();
            kit.startGateway();
            held.append("b");
            Await.until(() -> standby.nextOffset() == 3);
        }
        try (FencegateConnection gate = FencegateConnection.connect(kit.url() + "&timeout=4s")) {
            final ReplicatedLog log = gate.log("restart", first);
            final HeldLog held = log.takeOver();
            kit.stopGateway();
            assertThrows(WriteUnansweredException.class, () -> held.append("doubt"));
            assertFalse(held.isHeld());
            kit.startGateway();

            standby.takeOver().append("c");
            Await.until(() -> log.nextOffset() == 4);
            assertEquals(List.of("a", "b", "c"), first.texts);
            assertEquals(first.texts, second.texts);
        }
    }

    @Test
    void anUnfinishedSnapshotIsIgnored(final FencegateConnection one, final FencegateConnection other)
            throws Exception {
        try (HeldLog held = one.log("unfinished", first).takeOver()) {
            held.append("a");
            first.padding = 200_000;
            first.saveFailure = new IOException("planted");
            assertSame(
                    first.saveFailure,
                    assertThrows(UncheckedIOException.class, held::snapshot).getCause());
            assertTrue(held.append("b") > 2, "the chunks have taken offsets");
        }
        other.log("unfinished", second).takeOver();
        assertEquals(List.of("a", "b"), second.texts);
        assertEquals(0, second.loads.get());
    }

    @Test
    @Tag("loopback")
    void aStandbyThatATrimOvertakesLoadsTheSnapshot(final FencegateConnection one, final FencegateConnection other)
            throws Exception {
        final Semaphore mayApply = new Semaphore(0);
        second.onApply = text -> mayApply.acquireUninterruptibly();
        final ReplicatedLog standby = other.log("overtaken", second);
        try (HeldLog held = one.log("overtaken", first).takeOver()) {
            held.append("a");
            Await.until(mayApply::hasQueuedThreads);
            for (int i = 0; i < 20; i++) {
                held.append("x".repeat(30_000));
            }
            first.padding = 3_000_000;
            held.snapshotAndTrim();
            held.append("z");
        }
        mayApply.release(1_000);
        Await.until(() -> standby.query(() -> second.texts.equals(first.texts)));
        assertEquals(1, second.loads.get());
    }

    @Test
    void missingHistoryIsAnErrorAndFreesTheLock(final FencegateConnection gate) throws Exception {
        try (HeldLock held = gate.lock("missing").acquire()) {
            held.writeAtomic(List.of(bytes("a"), bytes("b")));
            held.trim(1);
        }
        final ReplicatedLog log = gate.log("missing", first);
        assertEquals(
                1, assertThrows(HistoryTrimmedException.class, log::takeOver).firstOffset());
        assertThrows(HistoryTrimmedException.class, () -> log.query(first.texts::size));
        assertEquals(List.of(), first.texts);
        gate.mutex("missing").acquire().close();
    }

    @Test
    void aDeletionStopsAStandbyAndItsWait(final FencegateConnection one, final FencegateConnection other)
            throws Exception {
        final ReplicatedLog standby = other.log("deleted", second);
        try (HeldLock held = one.lock("deleted").acquire()) {
            held.write(bytes("old"));
            standby.catchUp();
            final Future<HeldLog> waiting = spawn(standby::takeOver);
            held.delete();
            held.write(bytes("new"));
            assertInstanceOf(HistoryChangedException.class, failureOf(waiting));
            assertInstanceOf(HistoryChangedException.class, failureOf(standby.completion()));
        }
        other.log("deleted", first).takeOver();
        assertEquals(List.of("new"), first.texts);
    }

    @Test
    void aStateThatThrowsStopsItsLog(final FencegateConnection one, final FencegateConnection other) throws Exception {
        first.onApply = Integer::parseInt;
        second.onApply = Integer::parseInt;
        final ReplicatedLog standby = other.log("throws", second);
        final ReplicatedLog log = one.log("throws", first);
        final HeldLog held = log.takeOver();
        final StateFailedException failure = assertThrows(StateFailedException.class, () -> held.append("1", "x"));
        assertEquals(2, failure.offset());
        assertInstanceOf(NumberFormatException.class, failure.getCause());
        assertFalse(held.isHeld());
        assertThrows(StateFailedException.class, log::takeOver);
        assertInstanceOf(StateFailedException.class, failureOf(standby.completion()));
    }

    @Test
    void closingEndsAWaitAndATenure(final EmbeddedFencegate kit, final FencegateConnection gate) throws Exception {
        final ReplicatedLog leader = gate.log("closing", first);
        final HeldLog held = leader.takeOver();
        final FencegateConnection other = kit.connect();
        final ReplicatedLog closed = other.log("closing", second);
        final ReplicatedLog disconnected = other.log("closing", new Entries());
        final Future<HeldLog> waiting = spawn(closed::takeOver);
        closed.close();
        assertInstanceOf(IllegalStateException.class, failureOf(waiting));
        other.close();
        assertInstanceOf(IllegalStateException.class, failureOf(disconnected.completion()));

        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, gate.log("closing", new Entries())::takeOver);
        leader.close();
        assertFalse(held.isHeld());
        kit.connect().mutex("closing").acquire().close();
    }

    @Test
    void thePollingClientTakesOverToo(final EmbeddedFencegate kit, final FencegateConnection gate) throws Exception {
        final ReplicatedLog peer = gate.log("polled", first);
        try (HeldLog held = peer.takeOver()) {
            held.append("a");
            held.snapshot();
            held.append("b");
        }
        try (FencegateClient client = FencegateClient.connect(kit.clientConfig());
                PolledLog log = client.log("polled", second)) {
            Await.until(() -> log.poll() == 0 && second.texts.size() == 2);
            final Lease lease = client.acquire("polled", Duration.ofMinutes(1), Duration.ofMinutes(1));
            try (FencedWriter writer = client.open(lease.grant())) {
                log.takeOver(writer);
                log.append(List.of(bytes("c")));
                second.padding = 500_000;
                log.snapshot();
                kit.expireLease("polled");
                assertThrows(StaleTokenException.class, () -> log.append(List.of(bytes("late"))));
                assertFalse(log.isHolder());
            }
            peer.takeOver().append("d");
            log.catchUp();
            assertEquals(List.of("a", "b", "c", "d"), second.texts);
            assertEquals(second.texts, first.texts);
        }
    }

    @Test
    @Tag("loopback")
    void thePollingClientServesItsLeasesWhileASlowStateSaves(final EmbeddedFencegate kit) {
        final Duration minute = Duration.ofMinutes(1);
        final List<PendingLease> acquires = new ArrayList<>();
        final String chunk = "x".repeat(33_000);
        final FencegateClient observer = FencegateClient.connect(kit.clientConfig());
        // It saves until the sequencer's response is received. A full window would also make the client poll.
        final LogState slow = LogState.ofText(
                text -> {},
                () -> IntStream.range(0, 1_000)
                        .takeWhile(saved -> {
                            awaitResponses(observer, saved);
                            return !acquires.get(0).isDone();
                        })
                        .mapToObj(saved -> chunk),
                () -> {});
        try (observer;
                FencegateClient client = FencegateClient.connect(kit.clientConfig());
                PolledLog log = client.log("slow", slow);
                FencedWriter writer =
                        client.open(client.acquire("slow", minute, minute).grant())) {
            log.takeOver(writer);
            log.append(List.of(bytes("a")));
            acquires.add(client.offerAcquire("slow/other", minute, minute));
            log.snapshot();
            assertTrue(log.nextOffset() < 1_000, "the response was not received during the snapshot");

            log.stepDown();
            assertThrows(IllegalArgumentException.class, () -> log.takeOver(writer));
            writer.reopen();
            log.takeOver(writer);
            assertTrue(log.isHolder());
        }
    }

    /** Waits until the gateway has all chunks so far, and the sequencer has granted the lease that was requested. */
    private static void awaitResponses(final FencegateClient observer, final int chunks) {
        Await.until(() -> observer.list("slow", "", 1).get(0).nextOffset() > chunks + 1);
        Await.until(() -> chunks == 0 || !observer.leases("slow/other").isEmpty());
    }

    /** A list of texts, whose snapshot can be made long. */
    private static final class Entries implements LogState {
        private final List<String> texts = new CopyOnWriteArrayList<>();
        private final AtomicInteger loads = new AtomicInteger();
        private volatile Consumer<String> onApply = text -> {};
        private int padding;
        private IOException saveFailure;

        @Override
        public void apply(final LogRecord record) {
            onApply.accept(record.text());
            texts.add(record.text());
        }

        @Override
        public void save(final DataOutputStream out) throws IOException {
            try (out) {
                out.writeInt(padding);
                out.write(new byte[padding]);
                if (saveFailure != null) {
                    throw saveFailure;
                }
                out.write(bytes(String.join(",", texts)));
            }
        }

        @Override
        public void load(final DataInputStream in) throws IOException {
            loads.incrementAndGet();
            texts.clear();
            in.skipNBytes(in.readInt());
            texts.addAll(Arrays.asList(new String(in.readAllBytes()).split(",")));
        }
    }
}

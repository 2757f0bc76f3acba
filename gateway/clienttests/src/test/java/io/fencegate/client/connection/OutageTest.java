package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static io.fencegate.client.connection.Background.failureOf;
import static io.fencegate.client.connection.Background.spawn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.Receipt;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A connection while its servers stop and start. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class OutageTest {

    @Test
    void aDeadGatewayFailsWritesButNotRenewals(final EmbeddedFencegate kit) throws Exception {
        try (FencegateConnection gate = FencegateConnection.connect(kit.url() + "&timeout=4s&ttl=3s");
                HeldLock held = gate.lock("gateway").acquire()) {
            kit.stopGateway();
            final Future<HeldLock> unfenced = spawn(gate.lock("unfenced", Duration.ofHours(1))::acquire);
            final List<Future<Receipt>> writes = new ArrayList<>();
            assertThrows(NotReachableException.class, () -> {
                while (writes.size() < 10_000) {
                    writes.add(held.writeAsync(bytes(writes.size())));
                }
            });
            assertEquals(8_192, writes.size());
            writes.forEach(write -> assertInstanceOf(WriteUnansweredException.class, failureOf(write)));
            assertThrows(WriteUnansweredException.class, held::flush);
            assertInstanceOf(NotReachableException.class, failureOf(unfenced));
            Await.until(() -> gate.election("unfenced").leader().isEmpty());
            assertTrue(held.isHeld());

            kit.startGateway();
            final FencegateConnection reader = kit.connect();
            Await.until(() -> reader.read("gateway").isPresent());
            assertEquals(8_193, held.write(bytes("after")).sequence());
        }
    }

    @Test
    void aRefusalFailsEveryWriteOfALargeWindowThatIsQueuedAfterIt(final EmbeddedFencegate kit) throws Exception {
        try (FencegateConnection gate = FencegateConnection.connect(kit.url() + "&timeout=5m&ttl=1h");
                HeldLock held = gate.lock("refused").acquire()) {
            kit.stopGateway();
            final List<Future<Receipt>> writes = new ArrayList<>(List.of(held.writeIfNextAsync(7, bytes(0))));
            while (writes.size() < 1_000) {
                writes.add(held.writeAsync(bytes(writes.size())));
            }
            kit.startGateway();
            writes.forEach(write -> assertInstanceOf(RefusedException.class, failureOf(write)));
            assertThrows(OffsetMismatchException.class, held::flush);
            assertEquals(0, held.write(bytes("after")).offset());
        }
    }

    @Test
    void aSequencerOutageLosesOnlyLocksWithAShorterTtl(final EmbeddedFencegate kit, final FencegateConnection gate)
            throws Exception {
        final CompletableFuture<LockLostException> lost = new CompletableFuture<>();
        final HeldLock lasting = gate.lock("lasting", Duration.ofHours(1)).acquire();
        final HeldLock brief =
                gate.lock("brief", Duration.ofSeconds(1)).acquire().onLost(lost::complete);
        kit.stopSequencer();
        assertThrows(
                NotReachableException.class,
                () -> gate.lock("timed", Duration.ofHours(1)).tryLock(1, TimeUnit.MILLISECONDS));
        assertEquals("brief", lost.get(30, TimeUnit.SECONDS).resource());
        assertEquals(1, lasting.write(bytes("a")).sequence());
        brief.close();
        final Future<HeldLock> next = spawn(gate.lock("brief")::acquire);

        kit.restartSequencer();
        assertTrue(next.get().token() > brief.token());
        assertTrue(lasting.isHeld() && !brief.isHeld());
        Await.until(() -> gate.activeNames() == 2);
        assertEquals(Optional.empty(), gate.election("timed").leader());
    }

    @Test
    void aSemaphoresTryFailsSoonAfterItsWait(final EmbeddedFencegate kit, final FencegateConnection gate)
            throws Exception {
        final Duration wait = Duration.ofSeconds(2);
        gate.semaphore("slots", 1, Duration.ofHours(1)).acquire();
        try (FencegateConnection patient = FencegateConnection.connect(kit.url() + "&timeout=10m")) {
            final FencedSemaphore slots = patient.semaphore("slots", 1);
            assertEquals(Optional.empty(), slots.tryAcquire(Duration.ZERO));
            final Future<?> first = spawn(() -> slots.tryAcquire(wait.multipliedBy(4)));
            Await.until(() -> gate.election("slots/queue").leader().isPresent());
            kit.stopSequencer();
            try {
                assertInstanceOf(NotReachableException.class, failureOf(spawn(() -> slots.tryAcquire(wait))));
                assertInstanceOf(NotReachableException.class, failureOf(first));
            } finally {
                kit.restartSequencer();
            }
            Await.until(() -> gate.election("slots/queue").leader().isEmpty());

            kit.stopGateway();
            try {
                final Future<?> unchecked =
                        spawn(() -> patient.semaphore("slots", 1).tryAcquire(wait));
                assertInstanceOf(NotReachableException.class, failureOf(unchecked));
            } finally {
                kit.startGateway();
            }
        }
    }

    /** The TTL is so long that only a release frees a lock within the test. */
    @Test
    void aTryThatHasThrownLeavesNoLease(final EmbeddedFencegate kit, final FencegateConnection other) throws Exception {
        try (FencegateConnection gate = FencegateConnection.connect(kit.url() + "&timeout=4s&ttl=1h")) {
            gate.lock("warm").acquire().close();
            kit.stopSequencer();
            try {
                final List<Future<?>> tries = List.of(
                        spawn(gate.lock("thrown/try")::tryLock),
                        spawn(() -> gate.lock("thrown/timed").tryLock(1, TimeUnit.SECONDS)),
                        spawn(gate.lock("thrown/minimum").withMinimumHold(Duration.ofHours(1))::tryLock));
                tries.forEach(attempt -> assertInstanceOf(NotReachableException.class, failureOf(attempt)));
            } finally {
                kit.restartSequencer();
            }
            Await.until(() -> gate.activeNames() == 0);
            for (final String name : List.of("thrown/try", "thrown/timed", "thrown/minimum")) {
                other.mutex(name)
                        .tryAcquire(Duration.ofSeconds(10))
                        .orElseThrow()
                        .close();
            }
        }
    }

    /** Without a seal key, a refusal has no proof that could heal the grant. */
    @Test
    void aTokenThatTheFloorHasPassedIsReplacedWithoutASealKey(
            final EmbeddedFencegate kit, final FencegateConnection gate, @TempDir final Path journal) throws Exception {
        final long before;
        try (HeldLock held = gate.lock("floor").acquire()) {
            before = held.token();
        }
        final GatewayConfig keyless = GatewayConfig.of(
                kit.clientConfig().aeronDirectoryName(),
                new JournalConfig(journal, 1 << 20, 0, JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT));
        final List<Throwable> failures = new CopyOnWriteArrayList<>();
        kit.stopGateway();
        final Gateway gateway = Gateway.launch(keyless, new Floor(before + 2), (agent, cause) -> failures.add(cause));
        try (gateway;
                FencegateConnection fresh = FencegateConnection.connect(kit.url() + "&timeout=60s");
                HeldLock held = fresh.lock("floor").acquire()) {
            assertTrue(held.token() >= before + 2);
            assertEquals(1, held.write(bytes("a")).sequence());
        } finally {
            kit.startGateway();
        }
        assertEquals(List.of(), failures);
    }
}

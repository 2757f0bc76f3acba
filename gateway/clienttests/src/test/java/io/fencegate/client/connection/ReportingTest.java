package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static io.fencegate.client.connection.Background.failureOf;
import static io.fencegate.client.connection.Background.spawn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a connection logs, and what it reports to listeners and callers. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class ReportingTest {
    private final BlockingQueue<ConnectionState> states = new LinkedBlockingQueue<>();
    private final LogCapture log = new LogCapture();

    @AfterEach
    void stopCapturing() {
        log.close();
    }

    @Test
    void contentionAndClosingAreNotLogged(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        other.lock("quiet").lock();
        assertFalse(gate.lock("quiet").tryLock());
        assertFalse(gate.lock("quiet").tryLock(500, TimeUnit.MILLISECONDS));
        other.close();
        gate.lock("quiet").acquire().close();
        assertEquals(List.of(), log.lines("quiet"));
    }

    @Test
    void aNameThatIsNotInNfcIsReportedOnceAndStaysItsOwnLock(final FencegateConnection gate) throws Exception {
        gate.mutex("caf\u00e9").acquire().close();
        assertEquals(List.of(), log.lines("NFC"));
        try (HeldLock decomposed = gate.mutex("cafe\u0301").acquire()) {
            assertTrue(gate.lock("caf\u00e9").tryLock());
            assertFalse(gate.lock(decomposed.name()).tryLock());
        }
        assertEquals(1, log.lines("WARNING", "NFC", "resource=cafe\\u0301").size());
    }

    @Test
    void aSequencerOutageDoesNotLookLikeContention(
            final EmbeddedFencegate kit, final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        gate.onStateChange(states::add);
        assertEquals(ConnectionState.CONNECTED, states.take());
        other.lock("queued", Duration.ofHours(1)).lock();
        final Future<HeldLock> first = spawn(gate.lock("queued")::acquire);
        try (FencegateClient client = FencegateClient.connect(kit.clientConfig())) {
            Await.until(() -> client.describe("queued").waiters() == 1);
        }
        final List<HeldLock> brief = new ArrayList<>();
        for (int i = 0; i < 15; i++) {
            brief.add(gate.lock("brief-" + i, Duration.ofSeconds(3)).acquire());
        }

        kit.stopSequencer();
        try {
            final Duration wait = Duration.ofMillis(1);
            final List<Future<?>> attempts = List.of(
                    spawn(() -> gate.lock("at-once").tryLock(0, TimeUnit.SECONDS)),
                    spawn(() -> gate.lockAll(List.of("first", "second")).tryAcquire(wait)));
            assertThrows(
                    NotReachableException.class, () -> gate.lock("timed{0}").tryAcquire(Duration.ofMillis(1)));
            assertEquals(
                    1, log.lines("WARNING", "may be free", "resource=timed{0}").size());
            for (final Future<?> attempt : attempts) {
                assertInstanceOf(NotReachableException.class, failureOf(attempt));
            }
            assertEquals(ConnectionState.DISCONNECTED, states.take());
            log.await("WARNING", "unreachable=sequencer");
            assertThrows(NotReachableException.class, () -> gate.lock("queued").tryAcquire(Duration.ofMillis(1)));
            Await.until(() -> brief.stream().noneMatch(HeldLock::isHeld));
        } finally {
            kit.restartSequencer();
        }

        assertEquals(ConnectionState.CONNECTED, states.take());
        log.await("INFO", "Reconnected");
        Await.until(
                () -> log.lines("WARNING", "lock was lost", "resource=brief-").size() == 10);
        assertEquals(1, log.lines("resource=brief-", "are omitted").size());
        gate.close();
        assertEquals(ConnectionState.CLOSED, states.take());
        assertInstanceOf(IllegalStateException.class, failureOf(first));
    }

    @Test
    void aGatewayOutageEndsEvenIfNothingWaitsForTheGateway(final EmbeddedFencegate kit) throws Exception {
        try (FencegateConnection gate = FencegateConnection.connect(kit.url() + "&timeout=3s")) {
            try (HeldLock held = gate.lock("unanswered").acquire()) {
                kit.stopGateway();
                final String advice = assertThrows(WriteUnansweredException.class, () -> held.write(bytes("a")))
                        .getMessage();
                assertTrue(advice.contains("Do not repeat it") && !advice.contains("Reopen"), advice);
            }
            log.await("WARNING", "unreachable=gateway");
            assertEquals(ConnectionState.DISCONNECTED, gate.state());
            kit.startGateway();
            Await.until(() -> gate.state() == ConnectionState.CONNECTED);
        }
    }
}

package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static io.fencegate.client.connection.Background.failureOf;
import static io.fencegate.client.connection.Background.spawn;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LockLostException;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Elections against real servers. */
@Tag("system")
@Tag("distant")
@ExtendWith(FencegateExtension.class)
class LeaderElectionTest {
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    @Test
    void resignationHandsOverInOrder(final EmbeddedFencegate kit, final FencegateConnection gate) throws Exception {
        final AtomicReference<String> observed = new AtomicReference<>();
        gate.election("resign")
                .observe(leader -> observed.set(
                        leader.map(found -> Long.toString(found.clientId())).orElse("none")));
        Await.until(() -> "none".equals(observed.get()));
        try (FencegateConnection other = FencegateConnection.connect(kit.url());
                FencegateClient client = FencegateClient.connect(kit.clientConfig())) {
            final Candidate first = gate.election("resign").join(new Recorder("a", events));
            assertEquals("a elected", events.take());
            final Candidate second = other.election("resign").join(new Recorder("b", events));
            Await.until(() -> client.describe("resign").waiters() == 1);
            first.resign();
            assertEquals(List.of("a revoked", "b elected"), List.of(events.take(), events.take()));
            assertTrue(second.isLeader() && !first.isLeader());
            Await.until(() -> Long.toString(other.clientId()).equals(observed.get()));
        }
        assertEquals(List.of("b revoked", "a elected"), List.of(events.take(), events.take()));
    }

    @Test
    void aRevokedCandidateIsElectedAgainWithANewToken(final EmbeddedFencegate kit, final FencegateConnection gate)
            throws Exception {
        final LeaderElection election = gate.election("revoke", Duration.ofSeconds(3));
        election.join(new Recorder("a", events));
        assertEquals("a elected", events.take());
        final long token = election.leader().orElseThrow().token();
        kit.expireLease("revoke");
        assertEquals(List.of("a revoked", "a elected"), List.of(events.take(), events.take()));
        assertTrue(election.leader().orElseThrow().token() > token);
    }

    @Test
    void aJobIsInterruptedWhenLeadershipIsLost(final EmbeddedFencegate kit, final FencegateConnection gate)
            throws Exception {
        assertThrows(
                LockLostException.class,
                () -> gate.election("job", Duration.ofSeconds(3)).runAsLeader(held -> {
                    spawn(Executors.callable(() -> kit.expireLease("job")));
                    Thread.sleep(Long.MAX_VALUE);
                }));
        assertFalse(Thread.interrupted());
    }

    @Test
    void aCandidateSurvivesAFailureAndMayCloseItsConnection(
            final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final AtomicBoolean hasFailed = new AtomicBoolean();
        gate.election("failing").join(held -> {
            if (!hasFailed.getAndSet(true)) {
                throw new IOException("thrown by the test");
            }
            gate.close();
            events.add("closed");
        });
        assertEquals("closed", events.take());
        assertEquals(Optional.empty(), other.election("failing").leader());
    }

    /** A full heap leaves the logger like this, if it meets the first message. */
    @Test
    void aCandidateSurvivesAFailureThatCannotBeLogged(final FencegateConnection gate) throws Exception {
        final Logger logger = Logger.getLogger("io.fencegate.client");
        logger.setFilter(entry -> {
            throw new NoClassDefFoundError("thrown by the test");
        });
        try {
            final AtomicBoolean hasFailed = new AtomicBoolean();
            gate.election("unlogged").join(held -> {
                if (!hasFailed.getAndSet(true)) {
                    throw new IOException("thrown by the test");
                }
                events.add("elected again");
            });
            assertEquals("elected again", events.take());
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void aJobKeepsItsLeaseWhileItStops(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final Semaphore mayStop = new Semaphore(0);
        final Future<?> job = spawn(() -> {
            gate.election("stopping").runAsLeader(held -> {
                events.add("started");
                assertThrows(InterruptedException.class, () -> Thread.sleep(Long.MAX_VALUE));
                mayStop.acquireUninterruptibly();
                held.write(bytes("last"));
            });
            return null;
        });
        assertEquals("started", events.take());
        gate.lock("bystander").lock();
        gate.close();
        assertTrue(other.lock("bystander").tryLock());
        assertFalse(other.lock("stopping").tryLock());
        mayStop.release();
        job.get();
        assertArrayEquals(
                bytes("last"),
                other.lock("stopping").acquire().read().orElseThrow().payload());
    }

    @Test
    void closeWaitsForAJobThatStopsPromptly(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final Future<?> job = spawn(() -> {
            gate.election("prompt").runAsLeader(held -> {
                try {
                    events.add("started");
                    Thread.sleep(Long.MAX_VALUE);
                } finally {
                    held.write(bytes("last"));
                }
            });
            return null;
        });
        assertEquals("started", events.take());
        gate.close();
        assertInstanceOf(LockLostException.class, failureOf(job));
        assertArrayEquals(bytes("last"), other.read("prompt").orElseThrow().payload());
        assertEquals(Optional.empty(), other.election("prompt").leader());
    }

    @Test
    void aJobThatClosesItsConnectionAndNeverStopsLosesItsLease(
            final FencegateConnection gate, final FencegateConnection other) {
        final LockLostException loss = assertThrows(
                LockLostException.class,
                () -> gate.election("stubborn", Duration.ofSeconds(3)).runAsLeader(held -> {
                    gate.close();
                    assertTrue(Thread.interrupted());
                    held.write(bytes("still the leader"));
                    assertTrue(other.lock("stubborn").tryLock(30, TimeUnit.SECONDS));
                }));
        assertTrue(loss.getMessage().contains("still running"), loss.getMessage());
    }

    @Test
    void onRevokedReceivesTheReason(final EmbeddedFencegate kit, final FencegateConnection gate) throws Exception {
        final AtomicBoolean hasFailed = new AtomicBoolean();
        final Candidate candidate = gate.election("reasons", Duration.ofSeconds(3))
                .join(new LeaderListener() {
                    @Override
                    public void onElected(final HeldLock held) throws IOException {
                        if (!hasFailed.getAndSet(true)) {
                            throw new IOException("thrown by the test");
                        }
                        events.add("elected");
                    }

                    @Override
                    public void onRevoked(final RevocationReason reason, final Throwable cause) {
                        events.add(reason
                                + (cause == null ? "" : " " + cause.getClass().getSimpleName()));
                    }
                });
        assertEquals(List.of("FAILED IOException", "elected"), List.of(events.take(), events.take()));
        candidate.resign();
        assertEquals(List.of("RESIGNED", "elected"), List.of(events.take(), events.take()));
        kit.expireLease("reasons");
        assertEquals(List.of("LOST LockLostException", "elected"), List.of(events.take(), events.take()));
        gate.close();
        assertEquals("CLOSED", events.take());
    }

    /** Blocks for as long as it is the leader. */
    private record Recorder(String name, BlockingQueue<String> events) implements LeaderListener {
        @Override
        public void onElected(final HeldLock held) throws InterruptedException {
            events.add(name + " elected");
            Thread.sleep(Long.MAX_VALUE);
        }

        @Override
        public void onRevoked() {
            events.add(name + " revoked");
        }
    }
}

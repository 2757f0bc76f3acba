package io.fencegate.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.ConnectionState;
import io.fencegate.client.connection.FencedLock;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

/** The contract that Spring Integration's own registries have. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class LockRegistryTest {
    private static final byte[] PAYLOAD = {1};

    private EmbeddedFencegate fencegate;
    private FencegateConnection gate;
    private FencegateLockRegistry locks;

    /** With this TTL no renewal reports a loss. */
    @BeforeEach
    void connect(final EmbeddedFencegate kit) {
        fencegate = kit;
        gate = FencegateConnection.connect(kit.url() + "&ttl=1h");
        locks = new FencegateLockRegistry(gate, "");
    }

    @AfterEach
    void close() {
        gate.close();
    }

    @Test
    void aLossThatOnlyTheReleaseShowsFailsTheCall() throws Exception {
        final Throwable thrown = assertThrows(
                ConcurrentModificationException.class,
                () -> locks.executeLocked("unseen", Duration.ZERO, () -> fencegate.expireLease("unseen")));
        assertInstanceOf(LockLostException.class, thrown.getCause());
        assertEquals(1, locks.executeLocked("unseen", () -> 1));
    }

    @Test
    void theLockOfAThreadThatHasEndedIsFreedWithoutAGarbageCollection() throws Exception {
        final Thread holder = new Thread(locks.obtain("orphan")::lock);
        holder.start();
        holder.join();
        assertEquals(1, locks.executeLocked("orphan", Duration.ofSeconds(15), () -> 1));
    }

    @Test
    void onlyTheLastUnlockThrowsAndItFreesTheLock() {
        final FencedLock lock = locks.obtain("nested");
        lock.lock();
        lock.lock();
        locks.renewLock("nested");
        fencegate.expireLease("nested");
        assertThrows(LockLostException.class, () -> lock.held().write(PAYLOAD));
        assertThrows(IllegalStateException.class, () -> locks.renewLock("nested"));
        assertThrows(LockLostException.class, lock::lock);
        lock.unlock();
        assertThrows(ConcurrentModificationException.class, lock::unlock);
        assertThrows(IllegalMonitorStateException.class, lock::unlock);
        assertThrows(IllegalMonitorStateException.class, () -> locks.renewLock("nested", Duration.ofSeconds(1)));
        CompletableFuture.runAsync(lock::lock).join();
    }

    @Test
    void aNewTenureInsideALostOneDoesNotHideTheLoss() {
        assertThrows(
                ConcurrentModificationException.class,
                () -> locks.executeLocked("again", () -> {
                    fencegate.expireLease("again");
                    assertThrows(
                            LockLostException.class,
                            () -> locks.obtain("again").held().write(PAYLOAD));
                    assertFalse(locks.obtain("again").isHeldByCurrentThread());
                    locks.executeLocked("again", () -> {});
                }));
    }

    @Test
    void theJobsOwnExceptionComesFirst() {
        final Throwable thrown = assertThrows(
                LockLostException.class,
                () -> locks.executeLocked("own", () -> {
                    fencegate.expireLease("own");
                    locks.obtain("own").held().write(PAYLOAD);
                }));
        assertInstanceOf(ConcurrentModificationException.class, thrown.getSuppressed()[0]);
    }

    @Test
    void aClosedConnectionIsALoss() {
        assertThrows(ConcurrentModificationException.class, () -> locks.executeLocked("closed", gate::close));
    }

    @Test
    void anInterruptedThreadLocksAndUnlocksButDoesNotWait(final FencegateConnection other) {
        final FencedLock lock = locks.obtain("interrupted");
        Thread.currentThread().interrupt();
        lock.lock();
        locks.expireUnusedOlderThan(-1);
        lock.unlock();
        assertThrows(InterruptedException.class, () -> locks.executeLocked("interrupted", () -> {}));
        assertTrue(other.lock("interrupted").tryLock());
        assertThrows(TimeoutException.class, () -> locks.executeLocked("interrupted", Duration.ZERO, () -> {}));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "two\nlines", "\ud800", "/a/long/path/0123456789/0123456789/0123456789/0123456789"})
    void anyStringIsAKey(final String part, final FencegateConnection other) throws Exception {
        final String key = part.repeat(3);
        assertEquals(locks.obtain(key), locks.obtain(key));
        assertNotEquals(locks.obtain(key + "\ud801"), locks.obtain(key + "\ud802"));
        locks.executeLocked(
                key,
                () -> assertFalse(
                        new FencegateLockRegistry(other, "").obtain(key).tryLock()));
    }

    @Test
    void anOutageIsNotReportedAsATakenLock() {
        try (EmbeddedFencegate own = EmbeddedFencegate.start();
                FencegateConnection cut = FencegateConnection.connect(own.url())) {
            own.stopGateway();
            assertEquals(ConnectionState.CONNECTED, cut.state());
            assertThrows(
                    NotReachableException.class,
                    () -> new FencegateLockRegistry(cut, "").executeLocked("free", Duration.ofMillis(1), () -> {}));
        }
    }

    @Test
    void springsLeaderInitiatorYieldsLosesAndStops() throws Exception {
        final BlockingQueue<Object> events = new LinkedBlockingQueue<>();
        try (FencegateConnection quick = FencegateConnection.connect(fencegate.url() + "&ttl=5s")) {
            final var initiator = new LockRegistryLeaderInitiator(
                    new FencegateLockRegistry(quick, ""), new DefaultCandidate("one", "role"));
            initiator.setApplicationEventPublisher(events::add);
            initiator.setHeartBeatMillis(20);
            initiator.start();
            try {
                final Runnable[] endings = {
                    () -> initiator.getContext().yield(), () -> fencegate.expireLease("role"), initiator::stop
                };
                for (final Runnable ending : endings) {
                    assertInstanceOf(OnGrantedEvent.class, events.take());
                    ending.run();
                    assertInstanceOf(OnRevokedEvent.class, events.take());
                }
            } finally {
                initiator.stop();
            }
            Await.until(() -> gate.election("role").leader().isEmpty());
        }
    }
}

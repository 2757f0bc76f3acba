package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static io.fencegate.client.connection.Background.spawn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.Receipt;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.core.grant.Grant;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Locks that follow a settled release, and the unlock that does not wait. The gateway is replicated, so that it stores a
 * write with its open. Each test's name starts with one record and a settled release.
 */
@Tag("system")
class SettledReleaseTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private static EmbeddedFencegate servers;
    private static FencegateConnection gate;
    private static FencegateConnection other;

    private final String name = UUID.randomUUID().toString();
    private final FencedMutex mutex = gate.mutex(name, HOUR);
    private long responses;

    @BeforeAll
    static void start() {
        servers = EmbeddedFencegate.startReplicated();
        gate = servers.connect();
        other = servers.connect();
        other.read("session");
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @BeforeEach
    void settle() throws InterruptedException {
        try (HeldLock held = mutex.acquire()) {
            held.write(bytes("first"));
        }
        takeRequests();
    }

    @Test
    void aRepeatedLockReadAndWriteSendsTheGatewayOnlyTheReadAndTheWrite() throws InterruptedException {
        for (int i = 0; i < 5; i++) {
            try (HeldLock held = mutex.acquire()) {
                assertEquals(0, takeRequests(), "acquire");
                assertEquals(i, held.read().orElseThrow().offset());
                assertEquals(1, takeRequests(), "read");
                assertEquals(i + 1, held.writeIfNext(i + 1, bytes(i)).offset());
                assertEquals(1, takeRequests(), "write");
            }
        }
    }

    @Test
    void laterWritesNeedNoOpenEither() throws InterruptedException {
        try (HeldLock held = mutex.acquire()) {
            final List<CompletableFuture<Receipt>> writes = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                writes.add(held.writeAsync(bytes(i)));
            }
            assertEquals(4, held.write(bytes("last")).offset());
            assertEquals(
                    List.of(1L, 2L, 3L),
                    writes.stream().map(write -> write.join().offset()).toList());
            assertEquals(4, takeRequests());
        }
    }

    @Test
    void theMarkPassesThroughTheQueueAndThroughTenuresWithoutAWrite() throws Exception {
        final Future<HeldLock> waiting;
        try (HeldLock held = other.mutex(name).acquire()) {
            waiting = spawn(mutex::acquire);
            Await.until(() -> !other.leases().waiters(held.name()).isEmpty());
        }
        waiting.get().close();
        mutex.acquire().close();
        assertEquals(0, takeRequests());
    }

    @Test
    void nextOffsetATrimAndADeletionOpenFirst() throws InterruptedException {
        try (HeldLock held = mutex.acquire()) {
            assertEquals(1, held.nextOffset());
            assertEquals(1, takeRequests());
        }
        try (HeldLock held = mutex.acquire()) {
            held.forceTrim(1);
            assertEquals(2, takeRequests());
        }
        try (HeldLock held = mutex.acquire()) {
            held.delete();
            assertEquals(2, takeRequests());
        }
    }

    @Test
    void aLockWithoutARecordOpensSoonSoThatItKeepsItsFence() throws InterruptedException {
        try (HeldLock held = mutex.acquire()) {
            held.delete();
        }
        takeRequests();
        try (HeldLock held = mutex.acquire()) {
            Await.until(() -> takeRequests() == 1);
            assertTrue(held.isHeld());
        }
    }

    @Test
    void aRefusedWriteLeavesTheReleaseUnsettled() throws InterruptedException {
        try (HeldLock held = mutex.acquire()) {
            assertThrows(OffsetMismatchException.class, () -> held.writeIfNext(0, bytes("a")));
        }
        takeRequests();
        mutex.acquire().close();
        assertEquals(1, takeRequests());
    }

    /** An older lease under the connection's ID looks like one whose settled release the sequencer has lost. */
    @Test
    void aLeaseFromBeforeASettledReleaseIsNotUsed() throws InterruptedException {
        try (FencegateClient twin =
                FencegateClient.connect(servers.clientConfig().withClientId(gate.clientId()))) {
            final Grant old = twin.acquire(name, HOUR, Duration.ZERO).grant();
            try (HeldLock later = gate.mutex(name + "-later").acquire()) {
                later.write(bytes("settled"));
            }
            try (HeldLock held = mutex.tryAcquire(Duration.ZERO).orElseThrow()) {
                assertTrue(held.token() > old.token());
            }
        }
    }

    @Test
    void theLockAfterATicketFencesIt() throws InterruptedException {
        try (FencegateClient client = FencegateClient.connect(servers.clientConfig())) {
            final Grant ticket = client.acquire(name, HOUR, Duration.ZERO).grant();
            try (FencedWriter writer = client.open(ticket)) {
                client.release(ticket);
                mutex.acquire().close();
                assertThrows(StaleTokenException.class, () -> writer.write(bytes("late")));
            }
        }
    }

    @Test
    void theLockAfterARevocationFencesAHolderThatNeverOpened() throws InterruptedException {
        try (HeldLock revoked = other.mutex(name, HOUR).acquire()) {
            revokeWithoutFence();
            mutex.acquire().close();
            assertThrows(LockLostException.class, () -> revoked.write(bytes("late")));
        }
    }

    @Test
    void aHolderThatNeverOpenedDoesNotTakeASuccessorsDeletionForAnEmptyResource() throws InterruptedException {
        try (HeldLock revoked = other.mutex(name, HOUR).acquire()) {
            revokeWithoutFence();
            try (HeldLock held = mutex.acquire()) {
                held.delete();
            }
            assertThrows(LockLostException.class, revoked::read);
        }
    }

    @Test
    void anyAcquireMayFollowAnUnlockInTheBackground() throws InterruptedException {
        long token = 0;
        for (int i = 1; i <= 20; i++) {
            try (HeldLock held = i % 4 == 0 ? mutex.tryAcquire(Duration.ZERO).orElseThrow() : mutex.acquire()) {
                assertTrue(held.token() > token);
                token = held.token();
                assertEquals(i, held.write(bytes(i)).offset());
                held.closeInBackground();
                assertFalse(held.isHeld());
            }
        }
        assertEquals(20, takeRequests());
        other.mutex(name).acquire().close();
    }

    @Test
    void anUnlockInTheBackgroundThrowsTheFailureOfAPendingWrite() {
        final FencedLock lock = gate.lock(name);
        lock.lock();
        lock.lock();
        lock.unlockInBackground();
        lock.held().writeIfNextAsync(0, bytes("a"));
        assertThrows(OffsetMismatchException.class, lock::unlockInBackground);
        assertTrue(lock.tryLock());
        lock.unlock();
    }

    @Test
    void anUnlockInTheBackgroundNeedsNoResponse() throws InterruptedException {
        try (EmbeddedFencegate single = EmbeddedFencegate.start();
                LogCapture log = new LogCapture()) {
            final HeldLock held = single.connect().mutex(name, HOUR).acquire();
            single.stopSequencer();
            held.closeInBackground();
            assertEquals(List.of(), log.lines("A release was not confirmed"));
            single.restartSequencer();
            single.connect().mutex(name).acquire().close();
        }
    }

    private void revokeWithoutFence() {
        try (FencegateClient operator = FencegateClient.connect(servers.clientConfig())) {
            operator.revoke(name);
        }
    }

    /** Returns the number of requests that the gateway has responded to since the last call. */
    private long takeRequests() {
        final long before = responses;
        responses = gate.gatewayResponses(name);
        return responses - before;
    }
}

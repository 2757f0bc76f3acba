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

import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.PermitsMismatchException;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The semaphore whose permits are numbered slots. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class FencedSemaphoreTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void callersThatComeAtOnceGetAllSlotsAndNoMore(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final List<Future<Optional<Permit>>> tries = IntStream.range(0, 24)
                .mapToObj(i -> (i % 2 == 0 ? gate : other).semaphore("crowd", 20))
                .<Future<Optional<Permit>>>map(semaphore -> spawn(() -> semaphore.tryAcquire(Duration.ZERO)))
                .toList();
        final List<Integer> slots = new ArrayList<>();
        for (final Future<Optional<Permit>> attempt : tries) {
            attempt.get().ifPresent(permit -> slots.add(permit.slot()));
        }

        assertEquals(
                IntStream.range(0, 20).boxed().toList(), slots.stream().sorted().toList());
        assertEquals(Optional.empty(), gate.semaphore("crowd", 20).tryAcquire(Duration.ofMillis(50)));
        assertEquals(20, gate.leases().list("crowd/~014").size());
        assertEquals(20, gate.heldLocks() + other.heldLocks());
        Reference.reachabilityFence(tries);
    }

    @Test
    void waitersGetTheFirstFreeSlotInOrderAndContinueItsLog(
            final FencegateConnection gate, final FencegateConnection second, final FencegateConnection third)
            throws Exception {
        final Permit zero = gate.semaphore("turns", 2).acquire();
        final Permit one = gate.semaphore("turns", 2).acquire();
        one.lock().write(bytes(41));
        final Future<Permit> early = spawn(() -> second.semaphore("turns", 2).acquire());
        Await.until(() -> gate.leases().holder("turns/queue").isPresent());
        final Future<Permit> late = spawn(() -> third.semaphore("turns", 2).acquire());
        Await.until(() -> gate.leases().waiters("turns/queue").size() == 1);

        one.close();
        assertEquals(Optional.empty(), gate.semaphore("turns", 2).tryAcquire(Duration.ZERO));
        assertEquals(1, early.get().slot());
        assertArrayEquals(bytes(41), early.get().lock().read().orElseThrow().payload());
        assertFalse(late.isDone());

        gate.leases().revoke(gate.leases().holder("turns/0").orElseThrow());
        assertEquals(0, late.get().slot());
        assertThrows(LockLostException.class, () -> zero.lock().write(bytes(1)));
    }

    @Test
    void aRevokedSlotReachesAWaiterOfTheHoldersOwnConnection(
            final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final FencedSemaphore semaphore = gate.semaphore("hung", 1, Duration.ofHours(1));
        final Permit hung = semaphore.acquire();
        final Future<Permit> sibling = spawn(semaphore::acquire);
        Await.until(() -> other.leases().holder("hung/queue").isPresent());

        other.leases().revoke(other.leases().holder("hung/0").orElseThrow());

        assertTrue(sibling.get().lock().isHeld());
        assertFalse(hung.lock().isHeld());
    }

    @Test
    void aTryFindsTheSlotsThatWereAdded(final FencegateConnection gate) throws Exception {
        final FencedSemaphore outdated = gate.semaphore("outdated", 1);
        try (Permit zero = outdated.acquire()) {
            assertTrue(gate.semaphore("outdated", 2).changePermits(LONG)
                    && zero.lock().isHeld());

            assertEquals(1, outdated.tryAcquire(Duration.ZERO).orElseThrow().slot());
            assertEquals(Optional.empty(), outdated.tryAcquire(Duration.ZERO));
            assertTrue(gate.list("outdated/permits").getFirst().isKept());
        }
    }

    @Test
    void anIdleSemaphoreLeavesNothingBehind(final FencegateConnection gate) throws Exception {
        gate.semaphore("idle", 2).acquire().close();
        assertEquals(List.of(), gate.leases().list("idle/"));
        gate.semaphore("idle", 3).acquire().lock().close();
        Await.until(() -> gate.leases().list("idle/").isEmpty());

        assertTrue(gate.list("idle/").stream().allMatch(name -> name.nextOffset() == 0 && !name.isKept()));
    }

    @Test
    void callersThatDisagreeNeverHoldPermitsTogether(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final FencedSemaphore two = gate.semaphore("disputed", 2);
        final FencedSemaphore three = other.semaphore("disputed", 3);
        // Each has now passed its first check, so only the one after its claim can refuse it.
        two.acquire().close();
        three.acquire().close();

        try (Permit _ = two.acquire()) {
            assertEquals(
                    2,
                    assertThrows(PermitsMismatchException.class, three::acquire).permits());
            assertThrows(PermitsMismatchException.class, other.semaphore("disputed", 1)::acquire);
        }
        Await.until(() -> gate.leases().list("disputed/").isEmpty());
    }

    @Test
    void aClaimIsFoundAfterManyOfAnotherNumber(final FencegateConnection gate) throws Exception {
        final List<String> claims = IntStream.range(0, 200)
                .mapToObj(i -> "paged/~0c8%03x".formatted(i))
                .toList();
        try (HeldLockSet _ = gate.lockAll(claims).acquire();
                HeldLock _ = gate.mutex("paged/~0c9000").acquire()) {
            assertEquals(
                    201,
                    assertThrows(PermitsMismatchException.class, gate.semaphore("paged", 200)::acquire)
                            .permits());
        }
    }

    @Test
    void waitersTakeFreeSlotsInOrderWhileTheQueueIsSlow(
            final FencegateConnection gate, final FencegateConnection second, final FencegateConnection third)
            throws Exception {
        final List<Permit> held = new ArrayList<>();
        while (held.size() < 4) {
            held.add(gate.semaphore("backlog", 4).acquire());
        }
        try (HeldLock _ = gate.mutex("backlog/queue").acquire()) {
            final Future<Permit> early = spawn(second.semaphore("backlog", 4)::acquire);
            Await.until(
                    () -> gate.leases().waiters("backlog/queue").stream().anyMatch(first -> first.waitedMs() > 200));
            final List<Future<Permit>> late = List.of(
                    spawn(third.semaphore("backlog", 4)::acquire), spawn(third.semaphore("backlog", 4)::acquire));
            Await.until(() -> gate.leases().waiters("backlog/queue").size() == 2);

            held.subList(0, 2).forEach(Permit::close);
            assertEquals(1, early.get().slot());
            assertTrue(late.stream().noneMatch(Future::isDone));
            held.subList(2, 4).forEach(Permit::close);
            assertEquals(2 + 3, late.get(0).get().slot() + late.get(1).get().slot());
        }
    }

    @Test
    void observersSeeOneAcquireWithTheWholeWait(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final List<String> seen = new CopyOnWriteArrayList<>();
        final Duration wait = Duration.ofMillis(50);
        other.addObserver(new ConnectionObserver() {
            @Override
            public void onAcquire(final String name, final AcquireOutcome outcome, final long durationNs) {
                seen.add(name + " " + outcome
                        + (outcome == AcquireOutcome.NOT_ACQUIRED && durationNs < wait.toNanos() ? " early" : ""));
            }
        });
        try (Permit _ = gate.semaphore("observed", 1).acquire()) {
            assertEquals(Optional.empty(), other.semaphore("observed", 1).tryAcquire(wait));
            assertThrows(PermitsMismatchException.class, other.semaphore("observed", 2)::acquire);
        }
        other.semaphore("observed", 1).acquire().close();

        assertEquals(List.of("observed NOT_ACQUIRED", "observed FAILED", "observed ACQUIRED"), seen);
    }

    @Test
    void anInterruptedWaiterLeavesNoLease(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        try (Permit permit = gate.semaphore("interrupted", 1).acquire()) {
            final FutureTask<Permit> wait =
                    new FutureTask<>(() -> other.semaphore("interrupted", 1).acquire());
            final Thread waiter = new Thread(wait);
            waiter.start();
            Await.until(() -> gate.leases().holder("interrupted/queue").isPresent());
            waiter.interrupt();

            assertInstanceOf(InterruptedException.class, failureOf(wait));
            Await.until(() -> gate.leases().holder("interrupted/queue").isEmpty()
                    && permit.lock().isHeld());
        }
    }

    @Test
    void anIncreaseLetsTheWaitersIn(final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final Permit held = gate.semaphore("grown", 1).acquire();
        final List<Future<Permit>> waits =
                List.of(spawn(other.semaphore("grown", 1)::acquire), spawn(gate.semaphore("grown", 1)::acquire));
        Await.until(() -> gate.leases().waiters("grown/queue").size() == 1);

        assertTrue(gate.semaphore("grown", 3).changePermits(LONG));
        assertEquals(1 + 2, waits.get(0).get().slot() + waits.get(1).get().slot());
        assertEquals(Optional.empty(), other.semaphore("grown", 3).tryAcquire(Duration.ZERO));
        assertThrows(PermitsMismatchException.class, other.semaphore("grown", 4)::acquire);
        assertThrows(PermitsMismatchException.class, other.semaphore("grown", 1)::acquire);
        assertTrue(held.lock().isHeld());
    }

    @Test
    void aCallerThatHasFollowedAnIncreaseGetsNoSlotThatWasRemovedSince(final FencegateConnection gate)
            throws Exception {
        final FencedSemaphore follower = gate.semaphore("undone", 1);
        follower.acquire().close();
        assertTrue(gate.semaphore("undone", 2).changePermits(LONG));
        try (Permit _ = follower.acquire()) {
            assertTrue(gate.semaphore("undone", 1).changePermits(LONG));

            assertEquals(Optional.empty(), follower.tryAcquire(Duration.ZERO));
            assertEquals(Optional.empty(), gate.leases().holder("undone/1"));
        }
    }

    @Test
    void aReductionWaitsForTheRemovedSlotsAndARepeatCompletesIt(
            final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final FencedSemaphore before = gate.semaphore("shrunk", 2);
        final Permit zero = before.acquire();
        final Permit one = before.acquire();
        zero.close();

        assertFalse(other.semaphore("shrunk", 1).changePermits(Duration.ofMillis(50)));
        assertThrows(PermitsMismatchException.class, before::acquire);
        assertEquals(Optional.empty(), gate.leases().holder("shrunk/0"));
        final Future<Boolean> repeat = spawn(() -> other.semaphore("shrunk", 1).changePermits(LONG));
        Await.until(() -> gate.leases().waiters("shrunk/1").size() == 1);
        one.close();
        assertTrue(repeat.get());
        assertEquals(
                "permits=1 slots=1",
                new String(gate.read("shrunk/permits").orElseThrow().payload(), StandardCharsets.US_ASCII));
    }

    @Test
    void theFirstReductionFencesHoldersWhoseLeasesHaveExpired(
            final EmbeddedFencegate kit, final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final FencedSemaphore claimed = gate.semaphore("claimed", 2, Duration.ofHours(1));
        final FencedSemaphore written = gate.semaphore("written", 2, Duration.ofHours(1));
        try (Permit _ = claimed.acquire()) {
            final Permit silent = claimed.acquire();
            final Permit zero = written.acquire();
            final Permit writer = written.acquire();
            writer.lock().write(bytes(1));
            zero.close();
            List.of("claimed/1", "claimed/~002001", "written/1", "written/~002001")
                    .forEach(kit::expireLease);

            assertTrue(other.semaphore("claimed", 1).changePermits(LONG));
            assertTrue(other.semaphore("written", 1).changePermits(LONG));
            assertThrows(LockLostException.class, () -> silent.lock().write(bytes(2)));
            assertThrows(LockLostException.class, () -> writer.lock().write(bytes(2)));
        }
    }

    @Test
    void aPassingClaimOfAnotherNumberOnlyDelaysTheRightCaller(final FencegateConnection gate) throws Exception {
        final FencedSemaphore right = gate.semaphore("passing", 2);
        try (Permit _ = right.acquire();
                HeldLock wrong = gate.mutex("passing/~004003").acquire()) {
            final FutureTask<Permit> second = new FutureTask<>(right::acquire);
            final Thread caller = Thread.ofPlatform().start(second);
            Await.until(() -> Stream.of(caller.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals("check")));
            wrong.closeInBackground();

            assertEquals(1, second.get().slot());
        }
    }

    @Test
    void theLongestNameHasRoomForAnyClaim(final FencegateConnection gate) throws Exception {
        final String name = "n".repeat(120);
        try (HeldLock _ = gate.mutex(name + "/~3e8000").acquire();
                Permit permit = gate.semaphore(name, 1000).acquire()) {
            assertEquals(0, permit.slot());
            assertTrue(gate.leases().holder(name + "/~3e83e8").isPresent());
        }
    }

    @Test
    void badArgumentsAndForeignRecordsAreRefused(final FencegateConnection gate) throws Exception {
        assertThrows(IllegalArgumentException.class, () -> gate.semaphore("bad", 0));
        assertThrows(IllegalArgumentException.class, () -> gate.semaphore("bad", 1001));
        assertThrows(IllegalArgumentException.class, () -> gate.semaphore("n".repeat(121), 1));
        gate.mutex("foreign/permits").write(bytes(7));

        assertThrows(
                IllegalStateException.class, () -> gate.semaphore("foreign", 1).acquire());
        assertThrows(
                IllegalStateException.class, () -> gate.semaphore("foreign", 1).changePermits(LONG));
        assertArrayEquals(bytes(7), gate.read("foreign/permits").orElseThrow().payload());
    }
}

package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static io.fencegate.client.connection.Background.spawn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.error.LockLostException;
import io.fencegate.client.session.lease.LeaseInfo;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Several names at once. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class FencedLockSetTest {
    @Test
    void theOrderIsThatOfUtf8(final FencegateConnection gate) {
        final String emoji = Character.toString(0x1F600);
        final String ligature = Character.toString(0xFB01);

        assertEquals(
                List.of("a", ligature, emoji),
                gate.lockAll(List.of(emoji, "a", ligature, "a")).names());
        assertThrows(IllegalArgumentException.class, () -> gate.lockAll(List.of()));
    }

    @Test
    void oppositeOrdersDoNotDeadlock(final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final Future<Long> backwards = spawn(() -> writeTenTimes(other.lockAll(List.of("both/b", "both/a"))));
        final long last = Math.max(writeTenTimes(gate.lockAll(List.of("both/a", "both/b"))), backwards.get());

        assertEquals(20, last);
    }

    @Test
    void allAreAcquiredOrNone(final FencegateConnection gate, final FencegateConnection other) throws Exception {
        try (HeldLock blocker = other.mutex("some/b").acquire()) {
            assertEquals(
                    Optional.empty(),
                    gate.lockAll(List.of("some/a", "some/b", "some/c")).tryAcquire(Duration.ofMillis(50)));
            assertEquals(
                    List.of(blocker.name()),
                    other.leases().list("some/").stream().map(LeaseInfo::name).toList());
        }
    }

    @Test
    void aLockThatIsLostDuringTheWaitIsAcquiredAgain(final FencegateConnection gate, final FencegateConnection other)
            throws Exception {
        final HeldLock blocker = other.mutex("again/b").acquire();
        final Future<HeldLockSet> set =
                spawn(() -> gate.lockAll(List.of("again/a", "again/b")).acquire());
        Await.until(() -> other.leases().waiters("again/b").size() == 1);
        final LeaseInfo first = other.leases().holder("again/a").orElseThrow();
        other.leases().revoke(first);
        // The connection learns of the revocation from any newer token that it sees.
        other.mutex("again/a").write(bytes(1));
        gate.read("again/a");
        blocker.close();

        assertTrue(set.get().get("again/a").token() > first.token());
    }

    @Test
    void losingOneLosesTheSet(final FencegateConnection gate, final FencegateConnection other) throws Exception {
        final CompletableFuture<LockLostException> loss = new CompletableFuture<>();
        try (HeldLockSet set =
                gate.lockAll(List.of("lost/a", "lost/b")).acquire().onLost(loss::complete)) {
            other.leases().revoke(other.leases().holder("lost/b").orElseThrow());
            assertThrows(LockLostException.class, () -> set.get("lost/b").write(bytes(1)));

            assertEquals("lost/b", loss.get().resource());
            assertFalse(set.isHeld());
            assertThrows(LockLostException.class, () -> set.get("lost/a"));
        }
        assertEquals(List.of(), other.leases().list("lost/"));
    }

    @Test
    void aSetAddsAHoldToTheLocksThatItsThreadHas(final FencegateConnection gate) throws Exception {
        final FencedLockSet both = gate.lockAll(List.of("own/a", "own/b"));
        try (HeldLock outer = gate.lock("own/b").acquire()) {
            try (HeldLockSet inner = both.acquire()) {
                assertEquals(outer.token(), inner.get("own/b").token());
                assertEquals(Optional.empty(), both.tryAcquire(Duration.ZERO));
                assertThrows(IllegalStateException.class, gate.mutex("own/b")::acquire);
            }
            assertEquals(
                    List.of("own/b"),
                    gate.leases().list("own/").stream().map(LeaseInfo::name).toList());
            outer.write(bytes(1));
        }
        assertEquals(List.of(), gate.leases().list("own/"));
    }

    @Test
    void aThreadWaitsForItsOwnSetOnlyIfAnotherThreadUsesThat(final FencegateConnection gate) throws Exception {
        final CompletableFuture<HeldLockSet> handedOver = new CompletableFuture<>();
        final Future<HeldLockSet> dispatcher = spawn(() -> {
            handedOver.complete(gate.lockAll(List.of("handed/a", "handed/b")).acquire());
            return gate.lockAll(List.of("handed/b", "handed/c")).acquire();
        });
        final long token;
        try (HeldLockSet first = handedOver.get();
                HeldLockSet _ = gate.lockAll(List.of("nested/a", "nested/b")).acquire()) {
            token = first.get("handed/b").token();

            final String message = assertThrows(IllegalStateException.class, gate.lockAll(List.of("nested/b"))::acquire)
                    .getMessage();
            assertTrue(message.contains("nested/b"), message);
            assertFalse(dispatcher.isDone());
        }
        assertTrue(dispatcher.get().get("handed/b").token() > token);
    }

    @Test
    void aNestedSetFailsInsteadOfDeadlockingWithOneThatAwaitsItsThread(
            final EmbeddedFencegate kit, final FencegateConnection other) throws Exception {
        final List<String> names = List.of("cycle/a", "cycle/b");
        try (FencegateConnection gate = FencegateConnection.connect(kit.url() + "&timeout=2s")) {
            final Future<HeldLockSet> rival;
            try (HeldLock _ = gate.lock("cycle/b").acquire()) {
                rival = spawn(other.lockAll(names)::acquire);
                Await.until(() -> other.leases().waiters("cycle/b").size() == 1);

                final String message = assertThrows(IllegalStateException.class, gate.lockAll(names)::acquire)
                        .getMessage();
                assertTrue(message.contains("cycle/a") && message.contains("cycle/b"), message);
            }
            assertTrue(rival.get().isHeld());
        }
    }

    /** Returns the next offset, which must be the same for both names whenever the set is held. */
    private static long writeTenTimes(final FencedLockSet locks) throws InterruptedException {
        long next = 0;
        for (int i = 0; i < 10; i++) {
            try (HeldLockSet set = locks.acquire()) {
                next = set.get("both/a").nextOffset();
                set.get("both/a").writeIfNext(next, bytes(i));
                set.get("both/b").writeIfNext(next++, bytes(i));
            }
        }
        return next;
    }
}

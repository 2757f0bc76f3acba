package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencegateClient;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.proxy.backend.AcquireStatus;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.RequestId;
import io.fencegate.proxy.engine.ids.RequestKey;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.Await;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that are sent again, at the same proxy or at another. */
@Tag("system")
class RepeatsTest {
    private static final long WAIT_MS = TestConnection.TTL_MS;
    private static final long TO_END = Long.MAX_VALUE;

    private static EmbeddedFencegate servers;

    private final Backends backends = new Backends();
    private final String name = UUID.randomUUID().toString();
    private final RequestId request = newRequest();
    private final ClientBackend first = backends.start(servers.clientConfig());
    private final TestConnection here = backends.connect(first);
    private final TestConnection there = backends.connect(backends.start(servers.clientConfig()));

    @BeforeAll
    static void start() {
        servers = EmbeddedFencegate.start();
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @AfterEach
    void close() {
        backends.close();
    }

    private static RequestId newRequest() {
        return new RequestId(UUID.randomUUID().toString(), 0);
    }

    private Reply<AcquireStatus> tryLock(final TestConnection connection, final RequestId id) {
        return connection.acquire(name, 0, id, TO_END);
    }

    private int position(final TestConnection connection, final RequestId id) {
        return connection.acquire(name, WAIT_MS, id, 0).value().queuePosition();
    }

    /** Queues {@link #request} first, on a connection that then closes: during the call, or else after its reply. */
    private void queueAndDisconnect(final long blockMs) {
        final TestConnection waiter = backends.connect(first);
        final Reply<AcquireStatus> reply = waiter.acquire(name, WAIT_MS, request, blockMs);
        if (blockMs != TO_END) {
            assertEquals(1, reply.value().queuePosition());
        }
        here.awaitWaiters(name, 1);
        waiter.caller().close();
    }

    /** Queues a second waiter, releases the lock, and returns whether that waiter has got it. */
    private boolean isFirstWaiterSkipped(final String ticket) {
        final RequestId later = newRequest();
        assertEquals(2, position(here, later));
        here.release(ticket).value();
        here.awaitWaiters(name, 1);
        return here.acquire(name, WAIT_MS, later, 0).value().lease() != null;
    }

    @Test
    void anAcquireReturnsItsGrantUntilTheLeaseEnds() {
        final Acquired lease = tryLock(here, request).value().lease();
        assertEquals(lease, tryLock(there, request).value().lease());
        assertEquals(AcquireStatus.TAKEN, tryLock(here, newRequest()).value());

        here.release(lease.ticket()).value();
        assertEquals("LEASE_LOST", tryLock(there, request).verdict());
        assertNull(here.holder(name).value());
        assertTrue(
                tryLock(there, new RequestId(request.id(), 1)).value().lease().token() > lease.token());
    }

    @Test
    void aWaiterKeepsItsPlaceAcrossConnectionsAndProxies() {
        final String ticket = here.lock(name);
        final TestConnection timingOut = backends.connect(first);
        timingOut.acquire(name, WAIT_MS, request, TO_END);
        here.awaitWaiters(name, 1);
        timingOut.caller().close();
        final RequestId later = newRequest();
        assertEquals(2, position(here, later));
        assertEquals(1, position(there, request));

        here.release(ticket).value();
        final Acquired lease = there.acquire(name, WAIT_MS, request, 0).value().lease();
        assertEquals(lease.token(), here.holder(name).value().token());
        assertTrue(here.holder(name).value().remainingMs() > WAIT_MS / 2);
        assertEquals(1, position(here, later));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, TO_END})
    void aDisconnectedWaiterIsSkippedAndKeepsItsPlace(final long blockMs) {
        final String ticket = here.lock(name);
        queueAndDisconnect(blockMs);
        assertTrue(isFirstWaiterSkipped(ticket));
        assertEquals(2, position(here, newRequest()));
        assertEquals(1, position(here, request));
    }

    @Test
    void aRepeatAttachesAWaiterAgain() {
        final String ticket = here.lock(name);
        // After these two, the proxy responds to repeats without the sequencer.
        position(here, request);
        position(here, request);
        queueAndDisconnect(TO_END);
        here.awaitWaiters(name, 1);
        assertEquals(1, position(here, request));
        assertFalse(isFirstWaiterSkipped(ticket));
    }

    @Test
    void aWaiterThatPollsNeedsNoConnection() {
        final String ticket = here.lock(name);
        queueAndDisconnect(0);
        assertFalse(isFirstWaiterSkipped(ticket));
    }

    @Test
    void aConnectedWaiterIsNotDetachedWithAnotherOfItsId() {
        final String ticket = here.lock(name);
        final String other = name + "/other";
        here.lock(other);
        here.acquire(name, WAIT_MS, request, 1).value();
        final TestConnection closing = backends.connect(first);
        closing.acquire(other, WAIT_MS, request, 1).value();
        closing.caller().close();
        assertFalse(isFirstWaiterSkipped(ticket));
    }

    @Test
    void aRepeatOnAnotherConnectionGetsTheReply() {
        final String ticket = there.lock(name);
        final Reply<AcquireStatus> halfOpen = backends.connect(first).acquire(name, WAIT_MS, request, TO_END);
        there.awaitWaiters(name, 1);
        final Reply<AcquireStatus> repeat = here.acquire(name, WAIT_MS, request, TO_END);
        assertEquals("SUPERSEDED", halfOpen.verdict());
        assertFalse(repeat.isDone());
        there.release(ticket).value();
        assertEquals(0, here.append(repeat.value().lease().ticket(), 0, "a").value());
    }

    @Test
    void aWaitThatHasRunOutStaysEnded() {
        final String ticket = here.lock(name);
        assertEquals(
                AcquireStatus.TAKEN, here.acquire(name, 50, request, TO_END).value());
        here.release(ticket).value();
        assertEquals(
                AcquireStatus.TAKEN, there.acquire(name, 50, request, TO_END).value());
    }

    @Test
    void aCancellationEndsAnAcquireAtAnyStage() {
        there.cancel(name, request).value();
        assertEquals("WAIT_CANCELLED", tryLock(here, request).verdict());

        final RequestId granted = newRequest();
        tryLock(here, granted).value();
        final RequestId queued = newRequest();
        assertEquals(1, position(here, queued));
        there.cancel(name, queued).value();
        there.cancel(name, granted).value();
        assertNull(here.holder(name).value());

        final long token =
                tryLock(here, new RequestId(granted.id(), 1)).value().lease().token();
        here.cancel(name, granted).value();
        here.cancel(name, queued).value();
        assertEquals(token, here.holder(name).value().token());
    }

    @Test
    void aCancellationReleasesALeaseWhoseAcquireTheSequencerHasForgotten() {
        final String ticket = tryLock(here, request).value().lease().ticket();
        for (int i = 0; i < 300; i++) {
            here.renew(ticket).value();
        }
        here.cancel(name, request).value();
        assertNull(here.holder(name).value());
    }

    @Test
    void aWaiterThatHasGoneLeavesTheQueueButNoLeaseIsReleased() {
        final String other = name + "/moved";
        final String ticket = here.lock(other);
        final RequestId moved = newRequest();
        assertEquals(1, here.acquire(other, WAIT_MS, moved, 0).value().queuePosition());
        here.release(ticket).value();
        final Acquired lease =
                there.acquire(other, WAIT_MS, moved, TO_END).value().lease();

        here.lock(name);
        assertEquals(1, position(here, request));
        Await.slowlyUntil(() -> here.holder(name).value().waiters() == 0, () -> "an empty queue");
        assertEquals(lease.token(), here.holder(other).value().token());
    }

    @Test
    void aReleaseSucceedsAgainOnAnotherConnection() {
        final String ticket = here.lock(name);
        here.release(ticket).value();
        final String successor = there.lock(name);
        there.release(ticket).value();
        backends.connect(first).release(ticket).value();
        assertEquals("LEASE_LOST", here.release(ticket).verdict());
        here.renew(successor).value();
    }

    @Test
    void aTicketDeletesOnceWhereverThatIsRepeated() {
        final String earlier = here.lock(name);
        here.append(earlier, 0, "a", "b").value();
        here.release(earlier).value();
        final String ticket = here.lock(name);
        there.append(ticket, 2, "c").value();
        here.deleteOnce(ticket).value();
        assertNull(here.get(name).value());
        here.append(ticket, 0, "new").value();
        there.deleteOnce(ticket).value();
        here.deleteOnce(ticket).value();
        assertEquals(List.of("new"), here.texts(name));
    }

    @Test
    void aRepeatedAppendDoesNotUndoItsOwnDeletion() {
        final String ticket = here.lock(name);
        here.append(ticket, 0, "a", "b").value();
        here.append(ticket, 2, "c").value();
        final Reply<Void> deletion = here.deleteOnce(ticket);
        assertEquals("HISTORY_CHANGED", here.append(ticket, 0, "a", "b").verdict());
        deletion.value();
        assertEquals("HISTORY_CHANGED", there.append(ticket, 0, "a", "b").verdict());
        assertNull(there.get(name).value());

        assertEquals(0, there.append(ticket, 0, "a", "new").value());
        assertEquals(0, here.append(ticket, 0, "a", "new").value());
        assertEquals("HISTORY_CHANGED", here.append(ticket, 2, "c").verdict());
        here.delete(ticket).value();
        assertEquals("HISTORY_CHANGED", here.append(ticket, 0, "a", "new").verdict());

        here.release(ticket).value();
        here.append(here.lock(name), 0, "a", "b").value();
        assertEquals(List.of("a", "b"), there.texts(name));
    }

    @Test
    void aProxyDoesNotResendAnAppendAfterItsTicketHasDeletedTheResource() {
        try (Backends paused = new Backends()) {
            final ClientBackend backend = paused.start(servers.clientConfig());
            final TestConnection cutOff = paused.connect(backend);
            final String ticket = cutOff.lock(name);
            final Reply<Long> delayed = cutOff.append(ticket, 0, "deleted");
            backend.ownSession().client.gatewayLink(name).session().lose("test=responses");
            Await.until(() -> there.texts(name).size() == 1);
            assertEquals(0, there.append(ticket, 0, "deleted").value());
            there.deleteOnce(ticket).value();

            assertEquals("IN_DOUBT", delayed.verdict());
            assertEquals(0, cutOff.append(ticket, 0, "new").value());
            assertEquals(List.of("new"), there.texts(name));
        }
    }

    @Test
    void idsThatHaveEndedUseUpNoClients() {
        try (EmbeddedFencegate small = EmbeddedFencegate.start();
                FencegateClient operator = FencegateClient.connect(small.clientConfig());
                Backends proxies = new Backends()) {
            operator.limits().change(operator.limits().now().with(LeaseLimit.CLIENTS, 40));
            final TestConnection proxy = proxies.connect(proxies.start(small.clientConfig()));
            proxy.release(tryLock(proxy, request).value().lease().ticket()).value();
            for (int i = 1; i < 100; i++) {
                proxy.release(tryLock(proxy, newRequest()).value().lease().ticket())
                        .value();
            }
            assertEquals("REQUEST_TOO_OLD", tryLock(proxy, request).verdict());
            assertNull(proxy.holder(name).value());
            for (int serial = 1; serial < 300; serial++) {
                proxy.release(tryLock(proxy, new RequestId(request.id(), serial))
                                .value()
                                .lease()
                                .ticket())
                        .value();
            }
        }
    }

    @Test
    void everyReleaseDerivesTheSameNumbers() {
        assertEquals(
                new RequestKey("orders", 0x4BD7F934586D339FL, 0x2211B10D98B4EF39L),
                RequestKey.of("alice", "orders", new RequestId("0123456789abcdef", 2)));
    }
}

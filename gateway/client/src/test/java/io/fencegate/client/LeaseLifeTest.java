package io.fencegate.client;

import static io.fencegate.client.SequencerResponses.OTHER;
import static io.fencegate.client.SequencerResponses.OTHER_CLIENT;
import static io.fencegate.client.SequencerResponses.TOKEN;
import static io.fencegate.client.SequencerResponses.cancelled;
import static io.fencegate.client.SequencerResponses.described;
import static io.fencegate.client.SequencerResponses.event;
import static io.fencegate.client.SequencerResponses.granted;
import static io.fencegate.client.SequencerResponses.queued;
import static io.fencegate.client.SequencerResponses.refused;
import static io.fencegate.client.SequencerResponses.released;
import static io.fencegate.client.SequencerResponses.renewed;
import static io.fencegate.client.SequencerResponses.revoked;
import static io.fencegate.client.SequencerResponses.watching;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseKeeper;
import io.fencegate.client.lease.LeaseWatch;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.client.lease.PendingRelease;
import io.fencegate.client.lease.Revocation;
import io.fencegate.client.session.lease.LeaseEvent;
import io.fencegate.client.session.lease.LeaseLoss;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.codecs.wire.AcquireDecoder;
import io.fencegate.codecs.wire.CancelWaitDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.ReleaseDecoder;
import io.fencegate.codecs.wire.RenewDecoder;
import io.fencegate.codecs.wire.UnwatchDecoder;
import io.fencegate.codecs.wire.WatchDecoder;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What does not block: waits, kept leases and watches, through ended sessions and restarts of what they stand on. */
@Tag("system")
@Timeout(120)
class LeaseLifeTest {
    private static final Duration TTL = Duration.ofSeconds(20);
    private static final Duration WAIT = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private final Told told = new Told();
    private MediaDriver driver;
    private ScriptedSequencer sequencer;
    private FencegateClient client;

    @BeforeEach
    void start() {
        driver = TestDriver.launch(directory.resolve("aeron"));
        sequencer = new ScriptedSequencer(directory);
        sequencer.law = templateId -> List.of();
        client = FencegateClient.connect(
                TestDriver.hasty(directory.resolve("aeron")).withSequencer(sequencer.ingressEndpoints()));
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(client, sequencer, driver);
    }

    private void pollUntil(final BooleanSupplier condition) {
        Await.until(
                () -> {
                    client.poll();
                    return condition.getAsBoolean();
                },
                () -> "told so far: " + told.lines);
    }

    /** A sequencer that knows this client's lease, and its watch. */
    private static IntFunction<List<ScriptedSequencer.Response>> holding(final long ttlMs, final long revision) {
        return templateId -> switch (templateId) {
            case AcquireDecoder.TEMPLATE_ID -> List.of(queued(1));
            case RenewDecoder.TEMPLATE_ID -> List.of(renewed(ttlMs, revision));
            case WatchDecoder.TEMPLATE_ID -> List.of(watching(revision), event(revision + 1));
            default -> List.of();
        };
    }

    private Lease lease(final long ttlMs) {
        return new Lease(new Grant("orders", TOKEN, client.clientId(), ttlMs, 1), ttlMs, System.nanoTime());
    }

    private long commands(final int templateId) {
        return sequencer.commands.stream()
                .filter(command -> new MessageHeaderDecoder().wrap(command, 0).templateId() == templateId)
                .count();
    }

    @Test
    void aWaitTellsItsPlaceAndEndsWithTheLease() {
        sequencer.script.add(List.of(queued(2)));
        final PendingLease pending = client.offerAcquire("orders", TTL, WAIT);
        assertThrows(IllegalStateException.class, pending::lease);
        pollUntil(() -> pending.place() == 2);
        final long queuedNs = System.nanoTime();
        sequencer.script.add(List.of(queued(1), granted(10_000)));
        sequencer.script.add(List.of(renewed(20_000, 2)));
        pollUntil(pending::isDone);
        final Lease lease = pending.lease();
        assertEquals(new Grant("orders", TOKEN, client.clientId(), 20_000, 2), lease.grant());
        assertEquals(20_000, lease.remainingMs());
        assertTrue(lease.firstSentNs() - queuedNs > 0, "the renewal's, not the acquire's");
        sequencer.law = templateId -> List.of(released());
        final PendingRelease release = client.offerRelease(pending.lease().grant());
        assertThrows(IllegalStateException.class, release::check);
        pollUntil(release::isDone);
        release.check();
    }

    @Test
    void aReleaseThatNobodyPolledForIsSentWithTheFarewell() {
        sequencer.law = templateId -> List.of(templateId == ReleaseDecoder.TEMPLATE_ID ? released() : granted(20_000));
        client.offerRelease(client.acquire("orders", TTL, WAIT).grant());
        client.close();
        Await.until(() -> commands(ReleaseDecoder.TEMPLATE_ID) == 1);
    }

    @Test
    void aWaitIsCancelledAndOneThatNoNodeHeardOfEndsAtOnce() {
        final PendingLease unheard = client.offerAcquire("orders", TTL, WAIT);
        unheard.cancel();
        client.poll();
        assertThrows(WaitCancelledException.class, unheard::lease);
        sequencer.law = templateId -> List.of(templateId == CancelWaitDecoder.TEMPLATE_ID ? cancelled() : queued(1));
        final PendingLease pending = client.offerAcquire("orders", TTL, WAIT);
        pollUntil(() -> pending.place() == 1);
        pending.cancel();
        pollUntil(pending::isDone);
        assertThrows(WaitCancelledException.class, pending::lease);
    }

    /** The retry, or a lease that the client held before, has the same token: a release would end it under its holder. */
    @Test
    void aLeaseThatIsGrantedToAnInterruptedCallIsNotReleased() {
        final Thread caller = Thread.currentThread();
        sequencer.law = unanswered -> {
            caller.interrupt();
            sequencer.law =
                    templateId -> templateId == AcquireDecoder.TEMPLATE_ID ? List.of(granted(20_000)) : List.of();
            return List.of();
        };
        assertThrows(NotReachableException.class, () -> client.acquire("orders", TTL, Duration.ZERO));
        assertTrue(Thread.interrupted());
        final Lease lease = client.acquire("orders", TTL, Duration.ZERO);
        pollUntil(() -> commands(AcquireDecoder.TEMPLATE_ID) > 2);
        // What the answer to the first one sets off is sent before this is answered.
        assertEquals(lease.token(), client.acquire("orders", TTL, Duration.ZERO).token());
        assertEquals(0, commands(ReleaseDecoder.TEMPLATE_ID));
    }

    @Test
    void severalCommandsAreUnderWayAndAClosedClientSaysThatItWaitsNoMore() {
        sequencer.law = holding(20_000, 5);
        final PendingLease first = client.offerAcquire("orders", TTL, WAIT);
        final PendingLease second = client.offerAcquire("orders/2", TTL, WAIT);
        pollUntil(() -> first.place() == 1 && second.place() == 1);
        sequencer.commands.clear();
        client.close();
        Await.until(() -> commands(CancelWaitDecoder.TEMPLATE_ID) >= 2);
        assertEquals(2, commands(CancelWaitDecoder.TEMPLATE_ID));
    }

    @Test
    void everythingUnderWaySurvivesAnEndedSessionAndARestartedSequencer() {
        sequencer.law = holding(3_000, 5);
        final PendingLease pending = client.offerAcquire("orders", TTL, WAIT);
        final LeaseWatch watch = client.watch("", told);
        final LeaseKeeper keeper = client.keep(lease(3_000), told);
        pollUntil(() -> pending.place() == 1 && told.count("renewed") == 1 && told.count("event 6") == 1);
        sequencer.law = holding(3_000, 6);
        sequencer.closeNextSession.set(true);
        pollUntil(() -> told.count("event 7") == 1 && told.count("renewed") >= 2);
        assertEquals(
                List.of("watching 5", "event 6", "gap", "watching 6", "event 7"),
                told.only("watching", "event", "gap"));
        sequencer.close();
        pollUntil(() -> told.count("unconfirmed") == 1);
        assertFalse(keeper.isConfirmed());
        told.lines.clear();
        sequencer = new ScriptedSequencer(directory.resolve("again"), sequencer.ports());
        sequencer.law = holding(3_000, 9);
        pollUntil(() -> told.count("renewed") >= 1 && told.count("event 10") == 1 && keeper.isConfirmed());
        assertEquals(9, keeper.lease().grant().seal(), "the newest seal");
        assertEquals(List.of("gap", "watching 9", "event 10"), told.only("watching", "event", "gap"));
        assertFalse(pending.isDone());
        sequencer.law =
                templateId -> List.of(templateId == AcquireDecoder.TEMPLATE_ID ? granted(20_000) : renewed(20_000, 9));
        pollUntil(pending::isDone);
        assertEquals(TOKEN, pending.lease().token());
        watch.close();
        keeper.close();
        assertFalse(keeper.isKeeping());
        pollUntil(() -> commands(UnwatchDecoder.TEMPLATE_ID) > 0);
    }

    @Test
    void everythingUnderWaySurvivesARestartedDriver() {
        sequencer.law = holding(60_000, 5);
        final LeaseWatch watch = client.watch("", told);
        client.keep(lease(60_000), told);
        pollUntil(() -> told.count("renewed") == 1 && told.count("event 6") == 1);
        told.lines.clear();
        driver.close();
        driver = TestDriver.launch(directory.resolve("aeron"));
        pollUntil(() -> told.count("gap") == 1 && told.count("watching 5") == 1);
        assertTrue(watch.isWatching());
        sequencer.law = templateId -> List.of(described(0));
        assertFalse(client.describe("orders").isHeld());
    }

    @Test
    void aThreadThatWasAwayForLongerThanItsLeaseHearsSoAndWhoHoldsItNow() {
        sequencer.law = holding(500, 5);
        final LeaseKeeper keeper = client.keep(lease(500), told);
        pollUntil(() -> told.count("renewed") >= 2);
        sequencer.law = templateId -> List.of(refused(LeaseVerdict.LEASE_LOST, LeaseEnd.EXPIRED));
        final long awayUntilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(700);
        Await.until(() -> System.nanoTime() - awayUntilNs >= 0);
        told.lines.clear();
        pollUntil(() -> told.loss != null);
        assertEquals(List.of("unconfirmed", "lost"), told.lines);
        assertEquals(new LeaseLoss("orders", TOKEN, LeaseEnd.EXPIRED, OTHER, OTHER_CLIENT), told.loss);
        assertFalse(keeper.isKeeping());
        assertEquals(0, commands(AcquireDecoder.TEMPLATE_ID), "never acquired again");
        final long renewals = commands(RenewDecoder.TEMPLATE_ID);
        client.poll();
        assertEquals(renewals, commands(RenewDecoder.TEMPLATE_ID));
    }

    @Test
    void anOperatorDescribesAndRevokes() {
        sequencer.script.add(List.of(described(OTHER)));
        assertEquals(
                new LeaseState("orders", OTHER_CLIENT, OTHER, 20_000, 10_000, 2, HolderIdentity.UNKNOWN),
                client.describe("orders"));
        sequencer.script.add(List.of(described(OTHER)));
        sequencer.script.add(List.of(revoked()));
        final Revocation revocation = client.revoke("orders");
        assertEquals(OTHER, revocation.revokedToken());
        assertEquals(OTHER_CLIENT, revocation.revokedHolder());
        assertEquals(new Grant("orders", OTHER + 1, client.clientId(), 20_000, 5), revocation.grant());
        sequencer.script.add(List.of(described(0)));
        final LeaseRefusedException nobody = assertThrows(LeaseRefusedException.class, () -> client.revoke("orders"));
        assertEquals(LeaseVerdict.LEASE_LOST, nobody.verdict());
        sequencer.script.add(List.of(described(OTHER)));
        sequencer.script.add(List.of(refused(LeaseVerdict.LEASE_LOST, LeaseEnd.RELEASED)));
        final LeaseLostException meanwhile = assertThrows(LeaseLostException.class, () -> client.revoke("orders"));
        assertEquals(LeaseEnd.RELEASED, meanwhile.end());
    }

    @Test
    void aListenerThatAlwaysThrowsHoldsUpNothing() {
        final int events = 40;
        final AtomicBoolean areSent = new AtomicBoolean();
        final List<ScriptedSequencer.Response> answers = new ArrayList<>(List.of(watching(0)));
        for (int revision = 1; revision <= events; revision++) {
            answers.add(event(revision));
        }
        answers.add((command, answer) -> {
            areSent.set(true);
            return event(events + 1).encode(command, answer);
        });
        sequencer.script.add(answers);
        client.watch("orders", new Told() {
            @Override
            public void onEvent(final LeaseEvent event) {
                told.onEvent(event);
                throw new IllegalStateException("revision=" + event.revision());
            }
        });
        final AtomicInteger thrown = new AtomicInteger();
        Await.until(() -> {
            // They come while nobody polls.
            if (commands(WatchDecoder.TEMPLATE_ID) == 0 || areSent.get()) {
                try {
                    client.poll();
                } catch (final IllegalStateException ofTheHost) {
                    thrown.incrementAndGet();
                }
            }
            return told.lines.size() > events;
        });
        assertTrue(thrown.get() > 0, "who polls hears of it");
        assertTrue(thrown.get() < events / 2, "one event a poll: thrown=" + thrown);
    }

    @Test
    void whatAListenerThrowsDoesNotHideALeaseThatWasGranted() {
        sequencer.script.add(List.of());
        final IllegalStateException bug = new IllegalStateException("of the host");
        client.watch("orders", new Told() {
            @Override
            public void onWatching(final long revision) {
                throw bug;
            }
        });
        pollUntil(() -> commands(WatchDecoder.TEMPLATE_ID) > 0);
        final UnsafeBuffer watch = sequencer.commands.element();
        sequencer.script.add(
                List.of(granted(20_000), (command, answer) -> watching(1).encode(watch, answer)));
        assertEquals(TOKEN, client.acquire("orders", TTL, Duration.ZERO).grant().token());
        assertSame(bug, assertThrows(IllegalStateException.class, () -> pollUntil(() -> false)));
    }

    @Test
    void aRefusedWatchAndTooManyPendingLeasesAreTold() {
        sequencer.law = templateId -> List.of(refused(LeaseVerdict.TOO_MANY_WATCHES, LeaseEnd.UNKNOWN));
        final LeaseWatch watch = client.watch("orders", told);
        pollUntil(() -> told.count("refused TOO_MANY_WATCHES") == 1);
        assertFalse(watch.isWatching());
        assertThrows(LeaseRefusedException.class, () -> client.watch("line\nbreak", told));
        for (int i = 0; i < 256; i++) {
            client.offerAcquire("orders/" + i, TTL, WAIT);
        }
        final IllegalStateException full =
                assertThrows(IllegalStateException.class, () -> client.offerAcquire("orders", TTL, WAIT));
        assertTrue(full.getMessage().contains("limit=256"), full.getMessage());
        assertNotEquals(0, client.clientId());
    }

    @Test
    void aKeeperThatCannotReleaseNowKeepsOn() {
        sequencer.law = holding(20_000, 5);
        final LeaseKeeper keeper = client.keep(lease(20_000), told);
        final Grant other = new Grant("orders/2", TOKEN, client.clientId(), 20_000, 1);
        for (int i = 0; i < 256; i++) {
            client.offerRelease(other);
        }
        final IllegalStateException full = assertThrows(IllegalStateException.class, keeper::release);
        assertTrue(full.getMessage().contains("limit=256"), full.getMessage());
        assertTrue(keeper.isKeeping(), "nobody else would release or renew it");
        pollUntil(() -> told.count("renewed") == 1);
    }

    @Test
    void theLongestWaitThatCanBeSaidIsNotOverAtOnce() {
        sequencer.law = holding(20_000, 5);
        final PendingLease pending = client.offerAcquire("orders", TTL, Duration.ofMillis(Long.MAX_VALUE));
        pollUntil(() -> pending.isDone() || pending.place() == 1);
        assertFalse(pending.isDone());
    }
}

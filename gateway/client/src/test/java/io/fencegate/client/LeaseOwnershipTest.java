package io.fencegate.client;

import static io.fencegate.client.SequencerResponses.describedAsOwn;
import static io.fencegate.client.SequencerResponses.granted;
import static io.fencegate.client.SequencerResponses.released;
import static io.fencegate.client.SequencerResponses.renewed;
import static io.fencegate.client.SequencerResponses.revoked;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseKeeper;
import io.fencegate.client.lease.PendingRelease;
import io.fencegate.codecs.wire.AcquireDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.ReleaseDecoder;
import io.fencegate.codecs.wire.RenewDecoder;
import io.fencegate.codecs.wire.RevokeDecoder;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lease has one holder, its keeper knows what its own client did, and an interrupt leaks none. */
@Tag("system")
class LeaseOwnershipTest {
    private static final Duration TTL = Duration.ofHours(1);

    @TempDir
    static Path directory;

    private static MediaDriver driver;
    private static ScriptedSequencer sequencer;

    private final Told told = new Told();
    private ClientConfig config;
    private FencegateClient client;

    @BeforeAll
    static void start() {
        driver = TestDriver.launch(directory.resolve("aeron"));
        sequencer = new ScriptedSequencer(directory);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(sequencer, driver);
    }

    @BeforeEach
    void connect() {
        sequencer.law = LeaseOwnershipTest::agree;
        config = TestDriver.hasty(directory.resolve("aeron")).withSequencer(sequencer.ingressEndpoints());
        client = FencegateClient.connect(config);
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void clientsOfOneConfigAreDifferentHoldersUnlessTheIdIsExplicit() {
        final ClientConfig explicit = config.withClientId(5).withReconnect(1, 2);
        assertEquals(config.clientId(), client.clientId());
        assertNotEquals(client.clientId(), idOf(config));
        assertNotEquals(client.clientId(), idOf(config.withReconnect(1, 2)));
        assertEquals(List.of(5L, 5L), List.of(idOf(explicit), idOf(explicit)));
    }

    @Test
    void aKeeperLearnsOfANestedReleaseBeforeItIsSent() {
        final LeaseKeeper keeper = client.keep(acquire(), told);
        final Lease nested = acquire();
        assertTrue(keeper.isConfirmed());
        client.offerRelease(nested.grant());
        assertFalse(keeper.isConfirmed());
        pollUntil(() -> !keeper.isKeeping());
        assertEquals(LeaseEnd.RELEASED, keeper.loss().end());
        assertFalse(client.keep(nested, told).isConfirmed(), "a keeper that starts after the release");
    }

    @Test
    void aKeeperLearnsOfARevoke() {
        final LeaseKeeper keeper = client.keep(acquire(), told);
        client.revoke("orders");
        assertEquals(LeaseEnd.REVOKED, keeper.loss().end());
    }

    @Test
    void aKeeperLearnsOfAShorterTtlAndRestoresItsOwn() {
        final LeaseKeeper keeper = client.keep(acquire(), told);
        client.offerAcquire("orders", Duration.ofMillis(50), Duration.ZERO);
        Await.until(() -> !keeper.isConfirmed());
        pollUntil(keeper::isConfirmed);
        assertTrue(count(RenewDecoder.TEMPLATE_ID) >= 2, "the renewal that raced with the acquire confirms nothing");
    }

    @Test
    void anInterruptedThreadReleasesEvenIfItMustReconnect() {
        final Lease lease = acquire();
        sequencer.closeNextSession.set(true);
        Thread.currentThread().interrupt();
        client.release(lease.grant());
        assertTrue(Thread.interrupted());
        assertTrue(count(ReleaseDecoder.TEMPLATE_ID) >= 2);
    }

    @Test
    void closingOnAnInterruptedThreadCompletesAnOfferedRelease() {
        final PendingRelease release = client.offerRelease(acquire().grant());
        Thread.currentThread().interrupt();
        client.close();
        assertTrue(Thread.interrupted());
        release.check();
    }

    @Test
    void aGrantThatArrivesAfterAnInterruptIsReleased() {
        interruptAcquire();
        pollUntil(() -> count(ReleaseDecoder.TEMPLATE_ID) > 0);
    }

    @Test
    void anInterruptedNestedAcquireKeepsTheOuterLease() {
        acquire();
        interruptAcquire();
        client.close();
        assertEquals(0, count(ReleaseDecoder.TEMPLATE_ID));
    }

    private void interruptAcquire() {
        final Thread caller = Thread.currentThread();
        final AtomicBoolean isFirst = new AtomicBoolean(true);
        sequencer.law = templateId -> {
            if (templateId == AcquireDecoder.TEMPLATE_ID && isFirst.getAndSet(false)) {
                caller.interrupt();
            }
            return List.of();
        };
        assertThrows(NotReachableException.class, this::acquire);
        assertTrue(Thread.interrupted());
        sequencer.law = LeaseOwnershipTest::agree;
    }

    private Lease acquire() {
        return client.acquire("orders", TTL, Duration.ZERO);
    }

    private void pollUntil(final BooleanSupplier condition) {
        Await.until(() -> {
            client.poll();
            return condition.getAsBoolean();
        });
    }

    private long count(final int templateId) {
        return sequencer.commands.stream()
                .filter(command -> SequencerResponses.clientId(command) == client.clientId())
                .filter(command -> new MessageHeaderDecoder().wrap(command, 0).templateId() == templateId)
                .count();
    }

    private static long idOf(final ClientConfig settings) {
        try (FencegateClient other = FencegateClient.connect(settings)) {
            return other.clientId();
        }
    }

    private static List<ScriptedSequencer.Response> agree(final int templateId) {
        return List.of(
                switch (templateId) {
                    case AcquireDecoder.TEMPLATE_ID -> granted(TTL.toMillis());
                    case RenewDecoder.TEMPLATE_ID -> renewed(TTL.toMillis(), 1);
                    case ReleaseDecoder.TEMPLATE_ID -> released();
                    case RevokeDecoder.TEMPLATE_ID -> revoked();
                    default -> describedAsOwn(SequencerResponses.TOKEN);
                });
    }
}

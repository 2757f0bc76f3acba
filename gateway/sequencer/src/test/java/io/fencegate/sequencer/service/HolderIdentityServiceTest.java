package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.grant.Token;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Labels and principals in the replicated state machine. Each client starts in the session of its own number. */
class HolderIdentityServiceTest {
    private static final long LEVEL_3_TIMER = (1L << 62) + FeatureLevel.HOLDER_LABELS;
    private static final long NOW = 1000;
    private static final long HOLDER = 1;
    private static final long READER = 2;
    private static final long OTHER = 3;
    private static final long TOKEN = Token.of(0, 1);
    private static final String IDENTITY = "2: Identity holder=1 label=wéb:1 principal=alice";
    private static final byte[] ALICE = "alice".getBytes(StandardCharsets.US_ASCII);

    private final ServiceFixture fixture = held("wéb:1");

    @Test
    void theIdentityPrecedesEveryResponseThatNamesTheHolder() {
        fixture.acquire(READER, NOW, READER, 1, 0);
        assertAnnounced();
        fixture.describe(READER, NOW, READER, 2);
        assertAnnounced();
        fixture.acquire(HOLDER, NOW, HOLDER, 2, 0, "prices");
        fixture.takeSaid();
        fixture.list(READER, NOW, READER, 3, "");
        assertEquals(List.of(IDENTITY, "2: Leases [orders, prices] more=0 last="), fixture.takeSaid());
        fixture.renew(READER, NOW, READER, 4, TOKEN);
        assertAnnounced();
        fixture.revoke(READER, NOW, READER, 5, TOKEN);
        assertAnnounced();
    }

    @Test
    void aWatcherGetsTheLabelWithTheFirstGrant() {
        fixture.watch(READER, NOW, READER, 1, "new");
        fixture.open(OTHER, NOW);
        identify(fixture, OTHER, OTHER, "job");
        fixture.takeSaid();
        fixture.acquire(OTHER, NOW, OTHER, 1, 0, "new");
        assertEquals(
                List.of(
                        "2: Identity holder=3 label=job principal=",
                        "2: Event watch=1 revision=2 GRANTED holder=3 token=2 remaining=1000 name=new"),
                fixture.takeSaid().stream()
                        .filter(line -> line.startsWith("2:"))
                        .toList());
    }

    @Test
    void aSessionWithoutIdentifyGetsOnlyTheResponse() {
        fixture.open(OTHER, NOW);
        fixture.list(OTHER, NOW, OTHER, 1, "");
        assertEquals(List.of("3: Leases [orders] more=0 last="), fixture.takeSaid());
    }

    @Test
    void onlyAnAcquireWithALabelReplacesIt() {
        fixture.close(HOLDER, NOW);
        fixture.open(OTHER, NOW, ALICE);
        identify(fixture, OTHER, HOLDER, "cron:2");
        fixture.renew(OTHER, NOW, HOLDER, 2, TOKEN);
        assertEquals(IDENTITY, described(fixture));

        identify(fixture, OTHER, HOLDER, "");
        fixture.acquire(OTHER, NOW, HOLDER, 3, 0);
        assertEquals(IDENTITY, described(fixture));

        identify(fixture, OTHER, HOLDER, "cron:2");
        fixture.acquire(OTHER, NOW, HOLDER, 4, 0);
        assertEquals("2: Identity holder=1 label=cron:2 principal=alice", described(fixture));
    }

    @Test
    void anotherPrincipalCannotRelabelAClient() {
        fixture.open(OTHER, NOW, "bob".getBytes(StandardCharsets.US_ASCII));
        identify(fixture, OTHER, HOLDER, "not mine");
        fixture.acquire(OTHER, NOW, HOLDER, 2, 0);
        assertEquals(List.of("3: NOT_ALLOWED client=1 token=0 holder=0 end=UNKNOWN"), fixture.takeSaid());
        assertEquals(IDENTITY, described(fixture));
    }

    @Test
    void anInvalidLabelIsRefused() {
        identify(fixture, HOLDER, HOLDER, "a\nb");
        assertEquals(List.of("1: MALFORMED client=1 token=0 holder=0 end=UNKNOWN"), fixture.takeSaid());
        fixture.acquire(HOLDER, NOW, HOLDER, 2, 0);
        assertEquals(IDENTITY, described(fixture));
    }

    @Test
    void labelsSentBeforeLevel3AreInItsSnapshots() {
        fixture.fire(LEVEL_3_TIMER, NOW);
        fixture.service.takeSnapshot((buffer, offset, length) -> {});
        final ServiceFixture restored = restored();
        assertArrayEquals(fixture.snapshot().toArray(), restored.snapshot().toArray());

        restored.term(1, NOW);
        assertEquals(IDENTITY, described(restored));
    }

    @Test
    void belowLevel3SnapshotsDoNotDependOnLabels() {
        assertArrayEquals(held("").snapshot().toArray(), fixture.snapshot().toArray());
    }

    @Test
    void aNodeRestoredBelowLevel3AgreesWithOneThatKeptRunning() {
        fixture.service.takeSnapshot((buffer, offset, length) -> {});
        final ServiceFixture restored = restored();
        for (final ServiceFixture node : List.of(fixture, restored)) {
            node.fire(LEVEL_3_TIMER, NOW);
            identify(node, READER, READER, "");
            assertEquals("2: Identity holder=1 label= principal=alice", described(node));
            identify(node, HOLDER, HOLDER, "wéb:1");
            node.renew(HOLDER, NOW, HOLDER, 2, TOKEN);
            assertEquals(IDENTITY, described(node));
        }
        assertArrayEquals(fixture.snapshot().toArray(), restored.snapshot().toArray());
    }

    @Test
    void aLabelIsForgottenWithItsClient() {
        fixture.release(HOLDER, NOW, HOLDER, 2, TOKEN);
        fixture.close(HOLDER, NOW);
        long now = NOW;
        while (now < NOW + 2 * ServiceFixture.LIMITS.answersKeptMs()) {
            now += ServiceFixture.TICK_MS;
            fixture.describe(READER, now, READER, 1);
        }
        fixture.open(OTHER, now);
        fixture.acquire(OTHER, now, OTHER, 1, 0);
        fixture.takeSaid();
        fixture.list(READER, now, READER, 2, "");
        assertEquals(List.of("2: Leases [orders] more=0 last="), fixture.takeSaid());
    }

    /** The holder identifies itself before the cluster has finished its bootstrap. */
    private static ServiceFixture held(final String label) {
        final ServiceFixture node = new ServiceFixture().start();
        node.termOnly(0, NOW);
        node.open(HOLDER, NOW, ALICE);
        identify(node, HOLDER, HOLDER, label);
        List.copyOf(node.timers.keySet()).forEach(timer -> node.fire(timer, NOW));
        node.open(READER, NOW);
        identify(node, READER, READER, "");
        node.acquire(HOLDER, NOW, HOLDER, 1, 0);
        assertEquals(List.of("1: Granted client=1 request=1 token=1 remaining=1000"), node.takeSaid());
        return node;
    }

    private ServiceFixture restored() {
        final ServiceFixture restored = new ServiceFixture().startFrom(fixture.snapshot(), fixture.logPosition());
        restored.knows(HOLDER, ALICE);
        restored.knows(READER);
        return restored;
    }

    private void assertAnnounced() {
        final List<String> said = fixture.takeSaid();
        assertEquals(2, said.size(), said::toString);
        assertEquals(IDENTITY, said.get(0));
    }

    private static void identify(final ServiceFixture node, final long session, final long client, final String label) {
        node.message(session, NOW, node.commands().identify(client, label));
    }

    private static String described(final ServiceFixture node) {
        node.takeSaid();
        node.describe(READER, NOW, READER, 9);
        return node.takeSaid().get(0);
    }
}

package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.login.SessionPrincipal;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.wire.ChangeJournalsEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.access.Principal;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.sequencer.bootstrap.BootstrapTracker;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restored cluster with a grant delay of 1 s, in which the operator has session 1 and an application session 2. */
class RestoringServiceTest {
    private static final long FLOOR = BoundFloor.above(4L << 56, 42);
    private static final long AFTER_THE_DELAY = 5000;

    private ServiceFixture node = new ServiceFixture().start();
    private long requestId;

    @BeforeEach
    void bootstrap() {
        node.counters.onGrantDelayWanted(BootstrapTracker.RESTORING | 1000);
        node.termOnly(0, 1000);
        node.fire(node.timers.keySet().iterator().next(), 1000);
        node.fire((1L << 62) + FeatureLevel.CHECK_INS, 1000);
        node.open(1, 1000, principal("root"));
        node.open(2, 1000, principal("app"));
    }

    @Test
    void nothingIsGrantedBeforeTheJournalAndTheFloorAlsoOnceTheDelayHasPassed() {
        assertWaiting();
        node.setFloor(1, AFTER_THE_DELAY, ++requestId, 5);
        assertWaiting();
        register();
        node.setFloor(1, AFTER_THE_DELAY, ++requestId, 5);
        node.setFloor(2, AFTER_THE_DELAY, ++requestId, FLOOR);
        assertWaiting();
        restart();
        assertWaiting();

        node.setFloor(1, AFTER_THE_DELAY, ++requestId, FLOOR);
        restart();

        assertFalse(node.counters.isRestoring());
        final String granted = acquire(1, 7, AFTER_THE_DELAY);
        assertTrue(Long.parseLong(granted.replaceAll(".*Granted.* token=(\\d+) .*", "$1")) > FLOOR, granted);
        assertTrue(acquire(2, 8, AFTER_THE_DELAY).contains("NOT_ALLOWED"));
    }

    @Test
    void theDelayOutlastsTheRestore() {
        register();
        node.setFloor(1, 1000, ++requestId, FLOOR);

        assertEquals("1: Denied holder=0 token=0 remaining=1", acquire(1, 7, 1999));
    }

    @Test
    void onlyAnOperatorEndsTheDelay() {
        node.fire((1L << 62) + FeatureLevel.CLOCK_TOKENS, 1000);
        register();
        node.setFloor(1, 1000, ++requestId, FLOOR);
        node.takeSaid();

        node.message(2, 1000, node.commands().setGrantDelay(8, ++requestId, 0));
        assertTrue(node.takeSaid().get(0).startsWith("2: NOT_ALLOWED"));
        assertTrue(acquire(1, 7, 1000).startsWith("1: Denied"));
        node.message(1, 1500, node.commands().setGrantDelay(7, ++requestId, 0));
        assertTrue(node.takeSaid().get(0).contains(" remaining=0 "));
        assertTrue(acquire(1, 7, 1500).startsWith("1: Granted"));
    }

    private void assertWaiting() {
        assertTrue(node.counters.isRestoring());
        assertTrue(acquire(1, 7, AFTER_THE_DELAY).startsWith("1: NOT_FOUNDED"));
        node.describe(2, AFTER_THE_DELAY, 8, ++requestId);
        assertTrue(node.takeSaid().get(0).startsWith("2: NOT_FOUNDED"));
    }

    private String acquire(final long session, final long client, final long timestamp) {
        node.takeSaid();
        node.acquire(session, timestamp, client, ++requestId, 0);
        return String.join("; ", node.takeSaid());
    }

    private void register() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final int length = new ChangeJournalsEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .clientId(7)
                .requestId(++requestId)
                .journalId(5)
                .floor(FLOOR)
                .partitionCount(1)
                .action((short) RegistryAction.ADOPT.code())
                .location("gw")
                .encodedLength();
        SchemaHistory.COMMANDS.stamp(buffer);
        node.bytes(1, 1000, Arrays.copyOf(buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + length));
    }

    private void restart() {
        node = new ServiceFixture().startFrom(node.snapshot(), node.logPosition());
        node.knows(1, principal("root"));
        node.knows(2, principal("app"));
    }

    private static byte[] principal(final String name) {
        return new SessionPrincipal(new Principal(name), new Principal("root")).encode();
    }
}

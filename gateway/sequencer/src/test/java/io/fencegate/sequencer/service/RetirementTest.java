package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.IncompatibleNodeException;
import io.fencegate.core.grant.Token;
import io.fencegate.sequencer.bootstrap.BootstrapConfig;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.snapshot.SnapshotException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A sequencer's log ends for a resize, and a cluster of another size continues from its final state. */
final class RetirementTest {
    private static final long TERM = 6;
    private static final long PLAN = 77;
    private static final long SESSION = 1;
    private static final long HOLDER = 7;

    private final ServiceFixture old = new ServiceFixture().start();

    @Test
    void theFirstEntryCountsAndNothingChangesAfterIt() {
        holdALease(FeatureLevel.SUPPORTED);
        final long timer = propose();
        old.fire(timer, 20);
        final Retirement.Outcome outcome = old.service.retirement().outcome();

        old.fire(timer + 1, 30);
        old.term(TERM + 1, 40);
        old.open(2, 50);
        old.acquire(2, 60, 8, 1, 0, "another");

        assertEquals(List.of(), old.takeSaid());
        assertEquals(PLAN, outcome.plan());
        final ServiceFixture restarted = new ServiceFixture().startFrom(old.snapshot(), old.logPosition());
        assertEquals(PLAN, restarted.service.retirement().outcome().plan());
        assertArrayEquals(
                outcome.state(), restarted.service.retirement().outcome().state());
    }

    @Test
    void theNextEpochKeepsLeasesAndIssuesHigherTokensAlsoAfterASnapshot() {
        holdALease(FeatureLevel.SUPPORTED);
        old.fire(propose(), 20);

        final ServiceFixture next =
                continuing(new BootstrapConfig(3, ServiceFixture.TICK_MS, ServiceFixture.LIMITS), 0);
        next.term(0, 5000);
        next.open(SESSION, 5000);
        next.renew(SESSION, 5001, HOLDER, 5, Token.of(TERM, 1));
        next.acquire(SESSION, 5002, 8, 1, 0, "another");
        final List<String> said = next.takeSaid();
        assertTrue(said.get(0).startsWith("1: Renewed client=7"), said::toString);
        assertTrue(said.get(1).contains(" token=" + Token.of(TERM + 1, 1) + " "), said::toString);

        final ServiceFixture restarted = new ServiceFixture(
                        1, new BootstrapConfig(3, ServiceFixture.TICK_MS, ServiceFixture.LIMITS))
                .startFrom(next.snapshot(), next.logPosition());
        restarted.term(1, 6000);
        restarted.open(2, 6000);
        restarted.acquire(2, 6001, 9, 1, 0, "third");
        assertTrue(restarted.said.get(0).contains(" token=" + Token.of(TERM + 2, 1) + " "), restarted.said::toString);
        assertNull(restarted.service.retirement().outcome());
    }

    @Test
    void otherSettingsAndATruncatedStateAreRefused() {
        holdALease(FeatureLevel.SUPPORTED);
        old.fire(propose(), 20);

        assertThrows(
                IncompatibleNodeException.class,
                () -> continuing(new BootstrapConfig(3, 2 * ServiceFixture.TICK_MS, ServiceFixture.LIMITS), 0));
        assertThrows(
                SnapshotException.class,
                () -> continuing(new BootstrapConfig(3, ServiceFixture.TICK_MS, ServiceFixture.LIMITS), 1));
    }

    @Test
    void aDeposedLeaderWithdrawsItsProposal() {
        holdALease(FeatureLevel.SUPPORTED);
        final long timer = propose();
        assertTrue(old.timers.containsKey(timer));

        old.service.retirement().request(0);
        old.term(TERM + 1, 30);

        assertEquals(List.of(), retirementTimers());
    }

    @Test
    void nothingIsProposedWhileAnEarlierReleaseMayApplyTheLog() {
        holdALease(FeatureLevel.HOST_CHANGES - 1);

        old.service.retirement().request(PLAN);
        old.describe(SESSION, 10, HOLDER, 2);

        assertEquals(List.of(), retirementTimers());
    }

    private void holdALease(final int level) {
        old.counters.onFeatureLevelOfAll(level);
        old.term(TERM, 0);
        old.timers.keySet().stream().filter(FeatureLevel::isTimer).toList().forEach(id -> old.fire(id, 0));
        old.open(SESSION, 0);
        old.acquire(SESSION, 0, HOLDER, 1, 0);
    }

    private long propose() {
        old.service.retirement().request(PLAN);
        old.describe(SESSION, 10, HOLDER, 2);
        old.takeSaid();
        return retirementTimers().get(0);
    }

    private List<Long> retirementTimers() {
        return old.timers.keySet().stream().filter(Retirement::isTimer).toList();
    }

    private ServiceFixture continuing(final BootstrapConfig config, final int missingBytes) {
        final byte[] state = old.service.retirement().outcome().state();
        final ServiceFixture next = new ServiceFixture(1, config);
        next.service.origin(() -> Optional.of(Arrays.copyOf(state, state.length - missingBytes)));
        return next.start();
    }
}

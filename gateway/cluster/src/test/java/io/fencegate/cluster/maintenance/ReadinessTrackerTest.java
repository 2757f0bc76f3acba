package io.fencegate.cluster.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.cluster.config.MaintenanceConfig;
import org.junit.jupiter.api.Test;

/** When a node calls itself ready, lagging or stuck; time is moved by hand. */
class ReadinessTrackerTest {
    private static final MaintenanceConfig CONFIG = new MaintenanceConfig(1 << 20, 1000, 500, 2000, 5000, 0);
    private static final long STEP_MS = 100;

    private final ReadinessTracker tracker = new ReadinessTracker(CONFIG);
    private long nowMs;
    private long beats;

    @Test
    void anElectionIsNotReady() {
        assertEquals(NodeState.JOINING, tracker.onJoining(0));
        assertEquals(NodeState.READY, look(100, 100));
        assertEquals(NodeState.JOINING, tracker.onJoining(nowMs));
    }

    @Test
    void aNodeThatJoinsFarBehindIsNotReadyBeforeItHasCaughtUp() {
        look(100, 100);
        tracker.onJoining(nowMs);
        assertEquals(NodeState.JOINING, look(5000, 101));
        assertEquals(NodeState.READY, look(5000, 4000));
    }

    @Test
    void aServiceWithoutALifeSignIsStuckAfterItsTimeAndNotBefore() {
        look(100, 100);
        for (long silentMs = STEP_MS; silentMs < CONFIG.stuckMs(); silentMs += STEP_MS) {
            assertEquals(NodeState.READY, silent(100, 100), "silentMs=" + silentMs);
        }
        assertEquals(NodeState.STUCK, silent(100, 100));
        assertEquals(NodeState.READY, look(100, 100));
    }

    @Test
    void aServiceThatLivesAndAppliesNothingIsStuckToo() {
        look(100, 100);
        for (long ms = STEP_MS; ms < CONFIG.stuckMs(); ms += STEP_MS) {
            assertEquals(NodeState.READY, look(200, 100));
        }
        assertEquals(NodeState.STUCK, look(200, 100));
        assertEquals(NodeState.READY, look(200, 150));
        assertEquals(NodeState.READY, look(200, 200));
    }

    @Test
    void aServiceThatHasNothingToApplyIsReady() {
        for (int i = 0; i < 1000; i++) {
            assertEquals(NodeState.READY, look(100, 100));
        }
    }

    @Test
    void farBehindForLongIsLaggingAndCatchingUpIsReady() {
        long applied = 0;
        look(applied, applied);
        for (long ms = STEP_MS; ms < CONFIG.lagMs(); ms += STEP_MS) {
            applied++;
            assertEquals(NodeState.READY, look(applied + 1001, applied));
        }
        assertEquals(NodeState.LAGGING, look(applied + 1002, applied + 1));
        assertEquals(NodeState.READY, look(applied + 1001, applied + 1));
        assertEquals(NodeState.READY, look(applied + 2001, applied + 2));
    }

    @Test
    void aProcessThatStoodStillAsAWholeIsNotStuck() {
        look(100, 100);
        nowMs += 3_600_000;
        assertEquals(NodeState.READY, silent(100, 100));
    }

    @Test
    void whatWasSeenBeforeAnElectionDoesNotCount() {
        look(100, 100);
        for (long silentMs = STEP_MS; silentMs < CONFIG.stuckMs(); silentMs += STEP_MS) {
            silent(100, 100);
        }
        tracker.onJoining(nowMs);
        assertEquals(NodeState.READY, silent(100, 100));
    }

    @Test
    void codesAreUniqueAndKnown() {
        for (final NodeState readiness : NodeState.values()) {
            assertEquals(readiness, NodeState.ofCode(readiness.code()));
        }
        assertNull(NodeState.ofCode(0));
    }

    private NodeState look(final long committed, final long applied) {
        beats++;
        return silent(committed, applied);
    }

    private NodeState silent(final long committed, final long applied) {
        nowMs += STEP_MS;
        return tracker.onJoined(nowMs, committed, applied, beats);
    }
}

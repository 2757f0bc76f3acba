package io.fencegate.cluster.aeron.election;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.ElectionState;
import io.fencegate.testsupport.Bytecode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A join counts as stuck only if one duty cycle of it never ends. */
class JoinWatchdogTest {
    private static final long SECOND_MS = 1000;

    private final JoinWatchdog watch = new JoinWatchdog();

    @ParameterizedTest
    @EnumSource(names = {"FOLLOWER_LOG_AWAIT", "FOLLOWER_CATCHUP_AWAIT", "FOLLOWER_REPLAY", "LEADER_REPLAY"})
    void aJoinThatBlocksIsStuckAfterTheTimeout(final ElectionState state) {
        watch.onDutyCycle(state.code());

        assertStuckAfter(JoinWatchdog.TIMEOUT_MS, state, () -> {});
    }

    /** A leader's service that failed to subscribe, or an archive that failed to record, blocks the second. */
    @ParameterizedTest
    @EnumSource(names = {"INIT", "LEADER_INIT"})
    void aStepThatSyncsIsStuckAfterTheLongerTimeout(final ElectionState state) {
        watch.onDutyCycle(ElectionState.CLOSED.code());

        assertStuckAfter(JoinWatchdog.SYNCING_TIMEOUT_MS, state, () -> {});
    }

    @Test
    void aFirstStepThatKeepsFailingIsStuck() {
        watch.onDutyCycle(ElectionState.CLOSED.code());

        assertStuckAfter(
                JoinWatchdog.SYNCING_TIMEOUT_MS,
                ElectionState.INIT,
                () -> watch.onDutyCycle(ElectionState.INIT.code()));
    }

    @Test
    void loadingASnapshotBeforeTheFirstDutyCycleIsNotStuck() {
        for (long nowMs = 0; nowMs < 3 * JoinWatchdog.SYNCING_TIMEOUT_MS; nowMs += SECOND_MS) {
            assertFalse(watch.isStuck(ElectionState.INIT, nowMs));
        }
    }

    @Test
    void aJoinWhoseDutyCyclesGoOnIsNotStuck() {
        for (long nowMs = 0; nowMs < 3 * JoinWatchdog.TIMEOUT_MS; nowMs += SECOND_MS) {
            watch.onDutyCycle(ElectionState.FOLLOWER_LOG_AWAIT.code());
            assertFalse(watch.isStuck(ElectionState.FOLLOWER_LOG_AWAIT, nowMs));
        }
    }

    @Test
    void aLongDutyCycleAfterTheJoinIsNotAStuckJoin() {
        watch.onDutyCycle(ElectionState.FOLLOWER_LOG_AWAIT.code());
        watch.onDutyCycle(ElectionState.CLOSED.code());

        for (long nowMs = 0; nowMs < 3 * JoinWatchdog.TIMEOUT_MS; nowMs += SECOND_MS) {
            assertFalse(watch.isStuck(ElectionState.CLOSED, nowMs));
        }
    }

    @Test
    void aPauseOfTheProcessDoesNotCount() {
        watch.onDutyCycle(ElectionState.FOLLOWER_LOG_AWAIT.code());

        assertFalse(watch.isStuck(ElectionState.FOLLOWER_LOG_AWAIT, 0));
        assertFalse(watch.isStuck(ElectionState.FOLLOWER_LOG_AWAIT, 6 * JoinWatchdog.TIMEOUT_MS));
    }

    @Test
    void aeronWaitsForTheServiceInTheWatchedStatesWithoutATimeout() {
        final String election = "io.aeron.cluster.Election";
        final String agent = "io.aeron.cluster.ConsensusModuleAgent";
        assertTrue(Bytecode.of(election, "followerLogAwait").contains("tryJoinLogAsFollower"));
        assertTrue(Bytecode.of(election, "followerCatchupAwait").contains("tryJoinLogAsFollower"));
        assertTrue(Bytecode.of(agent, "tryJoinLogAsFollower").contains("awaitServicesReady"));
        assertTrue(Bytecode.of(election, "followerReplay").contains("LogReplay.doWork"));
        assertTrue(Bytecode.of(election, "leaderReplay").contains("LogReplay.doWork"));
        assertTrue(Bytecode.of("io.aeron.cluster.LogReplay", "doWork").contains("awaitServicesReady"));
        assertTrue(Bytecode.of(election, "leaderInit").contains("joinLogAsLeader"));
        assertTrue(Bytecode.of(agent, "joinLogAsLeader").contains("awaitServicesReady"));

        final String wait = Bytecode.of(agent, "awaitServicesReady");
        assertTrue(wait.contains("ServiceAck.hasReached"), wait);
        assertFalse(wait.contains("Clock") || wait.contains("Timeout"), wait);
    }

    private void assertStuckAfter(final long timeoutMs, final ElectionState state, final Runnable betweenChecks) {
        for (long nowMs = 0; nowMs < timeoutMs; nowMs += SECOND_MS) {
            assertFalse(watch.isStuck(state, nowMs));
            betweenChecks.run();
        }
        assertTrue(watch.isStuck(state, timeoutMs));
    }
}

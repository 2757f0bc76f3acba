package io.fencegate.cluster.aeron.election;

import static io.aeron.cluster.ElectionFixture.LEADER_TIMEOUT_MS;
import static io.fencegate.cluster.aeron.election.ElectionTimeouts.STALL_MIN_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.ElectionFixture;
import io.aeron.cluster.ElectionState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Aeron's own election, for a member that has a log to replay. */
class ElectionTimeoutsTest {
    private static final long LOG_END = 1 << 20;
    private static final long STEP_MS = 100;

    private ElectionFixture member;
    private ElectionTimeouts timeouts;
    private List<Throwable> errors;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException {
        member = new ElectionFixture(directory);
        errors = member.collectErrors();
        timeouts = new ElectionTimeouts(member.context());
        timeouts.attach(member.module(0));
        member.startElection(LOG_END);
    }

    @AfterEach
    void stop() {
        member.close();
    }

    /** It fails once Aeron has pull request 2272. */
    @Test
    void aeronWaitsForADeadLeadersCommitPositionForever() {
        member.announceLeader(LOG_END);

        assertThrows(AssertionError.class, () -> member.timeIn(ElectionState.FOLLOWER_REPLAY, () -> {}));
        assertEquals(ElectionState.FOLLOWER_REPLAY, member.state());
    }

    @Test
    void aFollowerWithoutACommitPositionStartsAgainAfterTheLeaderTimeout() {
        member.announceLeader(LOG_END);

        assertEquals(LEADER_TIMEOUT_MS, member.timeIn(ElectionState.FOLLOWER_REPLAY, this::endDutyCycle));
        assertRestarted(ElectionState.FOLLOWER_REPLAY);
    }

    @Test
    void theHeartbeatsOfAnotherLeaderDoNotKeepItWaiting() {
        member.announceLeader(LOG_END);

        final long waitedMs = member.timeIn(ElectionState.FOLLOWER_REPLAY, () -> {
            member.receiveCommitPosition(2, LOG_END);
            endDutyCycle();
        });

        assertEquals(LEADER_TIMEOUT_MS, waitedMs);
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "LEADER_LOG_REPLICATION",
                "LEADER_REPLAY",
                "LEADER_READY",
                "FOLLOWER_LOG_REPLICATION",
                "FOLLOWER_REPLAY",
                "FOLLOWER_CATCHUP",
                "FOLLOWER_LOG_INIT"
            })
    void aStateWithoutATimeoutEndsAfterAStall(final ElectionState state) {
        enter(state);

        run(STALL_MIN_MS - STEP_MS, elapsedMs -> {});
        assertEquals(state, member.state());
        run(STEP_MS, elapsedMs -> {});
        assertRestarted(state);
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADER_REPLAY", "FOLLOWER_REPLAY", "FOLLOWER_CATCHUP"})
    void aSlowReplayGoesOn(final ElectionState state) {
        enter(state);

        run(3 * STALL_MIN_MS, everyTenSeconds(member.context().commitPositionCounter()::set));

        assertEquals(state, member.state());
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADER_LOG_REPLICATION", "LEADER_READY"})
    void aWinnerWaitsWhileAFollowerGetsFurther(final ElectionState state) {
        enter(state);

        run(3 * STALL_MIN_MS, everyTenSeconds(member::receiveAppendPosition));
        assertEquals(state, member.state());

        // A follower that repeats the same part of the log is getting nowhere.
        run(STALL_MIN_MS, member::receiveAppendPosition);
        assertRestarted(state);
    }

    @Test
    void aReplicatedLogWaitsOnlyForCommitsWithinIt() {
        member.announceLeader(LOG_END);
        enter(ElectionState.FOLLOWER_LOG_REPLICATION);

        run(3 * STALL_MIN_MS, everyTenSeconds(position -> member.receiveCommitPosition(1, position)));
        assertEquals(ElectionState.FOLLOWER_LOG_REPLICATION, member.state());

        run(STALL_MIN_MS + STEP_MS, elapsedMs -> member.receiveCommitPosition(1, LOG_END + elapsedMs));
        assertRestarted(ElectionState.FOLLOWER_LOG_REPLICATION);
    }

    @Test
    void aCanvassWaitsForAMajority() {
        run(3 * STALL_MIN_MS, elapsedMs -> {});

        assertEquals(ElectionState.CANVASS, member.state());
    }

    @Test
    void aPauseOfTheProcessIsNoStall() {
        enter(ElectionState.LEADER_REPLAY);

        member.advance(3 * STALL_MIN_MS);
        endDutyCycle();

        assertEquals(ElectionState.LEADER_REPLAY, member.state());
    }

    private void enter(final ElectionState state) {
        member.skipTo(state);
        member.pretendToReplay();
        endDutyCycle();
    }

    private static LongConsumer everyTenSeconds(final LongConsumer event) {
        return elapsedMs -> {
            if (elapsedMs % 10_000 == 0) {
                event.accept(elapsedMs);
            }
        };
    }

    private void run(final long durationMs, final LongConsumer inDutyCycle) {
        for (long elapsedMs = STEP_MS; elapsedMs <= durationMs; elapsedMs += STEP_MS) {
            member.advance(STEP_MS);
            inDutyCycle.accept(elapsedMs);
            endDutyCycle();
        }
    }

    private void endDutyCycle() {
        timeouts.onDutyCycle(member.context().clusterClock().timeMillis());
    }

    private void assertRestarted(final ElectionState stalled) {
        assertEquals(ElectionState.INIT, member.state());
        assertEquals(1, errors.size(), errors::toString);
        assertTrue(errors.get(0).getMessage().endsWith("no progress in " + stalled), errors::toString);
    }
}

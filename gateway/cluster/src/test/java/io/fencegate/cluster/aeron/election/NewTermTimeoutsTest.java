package io.fencegate.cluster.aeron.election;

import static io.aeron.cluster.ElectionFixture.LEADER_TIMEOUT_MS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.ElectionFixture;
import io.aeron.cluster.ElectionState;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a leader or follower tolerates silence. */
class NewTermTimeoutsTest {
    private static final int SESSIONS = 10;
    private static final long TERM_START_MS = 10_000 + SESSIONS * 50;
    private static final long SILENCE_MAX_MS = 20_000;

    private ElectionFixture member;
    private NewTermTimeouts timeouts;
    private long syncMs;

    @BeforeEach
    void attach(@TempDir final Path directory) throws IOException {
        member = new ElectionFixture(directory);
        timeouts = new NewTermTimeouts(member.context(), false);
        timeouts.attach(member.module(SESSIONS));
    }

    @AfterEach
    void close() {
        member.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTermsStartMayTakeTenSecondsAndLongerForEachSession(final boolean leads) {
        beginTerm(leads);

        assertEquals(LEADER_TIMEOUT_MS + TERM_START_MS, toleratedSilenceMs());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstCommitEndsTheExtension(final boolean leads) {
        beginTerm(leads);
        member.context().commitPositionCounter().set(64);

        assertEquals(LEADER_TIMEOUT_MS, toleratedSilenceMs());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSlowDiskAddsFourSyncsToEachHeartbeatUntilItRecovers(final boolean leads) {
        syncMs = 300;
        beginTerm(leads);
        assertEquals(
                MILLISECONDS.toNanos(LEADER_TIMEOUT_MS + 1200), member.context().leaderHeartbeatTimeoutNs());
        assertEquals(LEADER_TIMEOUT_MS + TERM_START_MS + 1200, toleratedSilenceMs());

        member.receiveHeartbeats();
        assertEquals(LEADER_TIMEOUT_MS + 1200, toleratedSilenceMs());

        runWithHeartbeats(10_000);
        syncMs = 0;
        assertEquals(LEADER_TIMEOUT_MS, toleratedSilenceMs());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFounderToleratesFourMoreSecondsDuringItsFirstThirty(final boolean leads) {
        timeouts = new NewTermTimeouts(member.context(), true);
        timeouts.attach(member.module(SESSIONS));
        beginTerm(leads);
        member.context().commitPositionCounter().set(64);
        assertEquals(LEADER_TIMEOUT_MS + 4000, toleratedSilenceMs());

        runWithHeartbeats(30_000);
        assertEquals(LEADER_TIMEOUT_MS, toleratedSilenceMs());
    }

    @Test
    void eachFailedJoinDoublesTheTimeoutOfThatElectionUpToEightTimes() {
        member.follow();
        for (final int factor : new int[] {1, 2, 4, 8, 8}) {
            endDutyCycle(ElectionState.CANVASS);
            assertEquals(factor * LEADER_TIMEOUT_MS, electionsTimeoutMs());
            endDutyCycle(ElectionState.FOLLOWER_LOG_REPLICATION);
            endDutyCycle(ElectionState.INIT);
        }

        endDutyCycle(ElectionState.CLOSED);
        assertEquals(LEADER_TIMEOUT_MS, electionsTimeoutMs());
    }

    @Test
    void aCanvassThatNoLeaderRespondsToEndsTheDoubling() {
        endDutyCycle(ElectionState.FOLLOWER_LOG_AWAIT);
        endDutyCycle(ElectionState.INIT);
        endDutyCycle(ElectionState.CANVASS);

        run(ElectionState.CANVASS, LEADER_TIMEOUT_MS - 1);
        assertEquals(2 * LEADER_TIMEOUT_MS, electionsTimeoutMs());

        run(ElectionState.CANVASS, 1);
        assertEquals(LEADER_TIMEOUT_MS, electionsTimeoutMs());
    }

    @ParameterizedTest
    @CsvSource({
        "FOLLOWER_CATCHUP_AWAIT,   INIT,    2",
        "FOLLOWER_CATCHUP,         INIT,    2",
        "FOLLOWER_LOG_AWAIT,       INIT,    2",
        "FOLLOWER_LOG_REPLICATION, CANVASS, 1",
        "FOLLOWER_BALLOT,          INIT,    1",
        "LEADER_READY,             INIT,    1",
        "CLOSED,                   INIT,    1"
    })
    void onlyAFollowersErrorWhileItJoinsIsAFailedJoin(
            final ElectionState from, final ElectionState to, final int factor) {
        endDutyCycle(from);
        endDutyCycle(to);

        assertEquals(factor * LEADER_TIMEOUT_MS, electionsTimeoutMs());
    }

    @ParameterizedTest
    @CsvSource({"199, 0", "200, 400", "450, 900", "600, 1200", "60000, 1200"})
    void aStallAddsTwiceItsLengthUpToTwoTimeouts(final long cycleMs, final long extensionMs) {
        stall(ElectionState.CLOSED, cycleMs);

        assertEquals(LEADER_TIMEOUT_MS + extensionMs, electionsTimeoutMs());
    }

    @Test
    void stallsAddUpToFourSecondsAndDrainInSixTimesAsLong() {
        for (int i = 0; i < 10; i++) {
            stall(ElectionState.CLOSED, 400);
        }
        assertEquals(LEADER_TIMEOUT_MS + 4000, electionsTimeoutMs());

        run(ElectionState.CLOSED, 6 * 3000);
        assertEquals(LEADER_TIMEOUT_MS + 1000, electionsTimeoutMs());

        run(ElectionState.CLOSED, 6 * 1000);
        assertEquals(LEADER_TIMEOUT_MS, electionsTimeoutMs());
    }

    @Test
    void theLongDutyCyclesOfAStartAreNoStalls() {
        stall(ElectionState.FOLLOWER_REPLAY, 2000);
        member.advance(2000);
        endDutyCycle(ElectionState.CLOSED);

        assertEquals(LEADER_TIMEOUT_MS, electionsTimeoutMs());
    }

    @Test
    void aLeaderThatHasStalledToleratesLongerSilence() {
        beginTerm(true);
        commit();
        stall(ElectionState.CLOSED, 400);
        member.receiveHeartbeats();

        // The extension of 800 ms drains meanwhile, to 600 ms.
        assertEquals(LEADER_TIMEOUT_MS + 600, toleratedSilenceMs(), 1);
    }

    @ParameterizedTest
    @CsvSource({"299, 0", "400, 600"})
    void soDoesAFollowerAfterALateHeartbeat(final long gapMs, final long extensionMs) {
        beginTerm(false);
        commit();
        run(ElectionState.CLOSED, gapMs);
        member.receiveHeartbeats();

        assertEquals(LEADER_TIMEOUT_MS + extensionMs, toleratedSilenceMs(), 1);
    }

    @Test
    void aNewLeadersFirstHeartbeatIsNeverLate() {
        beginTerm(false);
        run(ElectionState.CLOSED, 2000);
        member.receiveHeartbeats();
        commit();

        assertEquals(LEADER_TIMEOUT_MS, toleratedSilenceMs());
    }

    @ParameterizedTest
    @EnumSource(names = {"FOLLOWER_LOG_AWAIT", "CANVASS"})
    void aStallAtTheStartOfAnElectionCountsOnlyAfterTheFirstBallot(final ElectionState afterBallot) {
        endDutyCycle(ElectionState.CLOSED);
        member.advance(300);
        endDutyCycle(ElectionState.CANVASS);
        endDutyCycle(ElectionState.NOMINATE);
        endDutyCycle(ElectionState.FOLLOWER_BALLOT);
        assertEquals(LEADER_TIMEOUT_MS, electionsTimeoutMs());
        assertEquals(0, timeouts.overloadNs());

        endDutyCycle(afterBallot);
        assertEquals(LEADER_TIMEOUT_MS + 600, electionsTimeoutMs());
        assertEquals(MILLISECONDS.toNanos(600), timeouts.overloadNs());
    }

    @Test
    void aHeartbeatExactlyOneExtensionLaterIsNoticed() {
        beginTerm(false);
        run(ElectionState.CLOSED, TERM_START_MS);
        member.receiveHeartbeats();
        member.context().commitPositionCounter().set(64);

        assertEquals(LEADER_TIMEOUT_MS, toleratedSilenceMs());
    }

    @Test
    void aLeadersOwnHeartbeatsAreNotPostponed() {
        syncMs = 300;
        beginTerm(true);

        assertEquals(0, member.lastHeartbeatNs());
    }

    private void beginTerm(final boolean leads) {
        if (!leads) {
            member.follow();
        }
        run(ElectionState.CANVASS, 1000);
        member.receiveHeartbeats();
        endDutyCycle(ElectionState.CLOSED);
    }

    private void commit() {
        member.context().commitPositionCounter().set(64);
        endDutyCycle(ElectionState.CLOSED);
    }

    /** Runs a duty cycle every millisecond. */
    private void run(final ElectionState state, final long durationMs) {
        for (long i = 0; i < durationMs; i++) {
            member.advance(1);
            endDutyCycle(state);
        }
    }

    private void runWithHeartbeats(final long durationMs) {
        for (long passedMs = 0; passedMs < durationMs; passedMs += 100) {
            run(ElectionState.CLOSED, 100);
            member.receiveHeartbeats();
        }
        endDutyCycle(ElectionState.CLOSED);
    }

    private void stall(final ElectionState state, final long cycleMs) {
        endDutyCycle(state);
        member.advance(cycleMs);
        endDutyCycle(state);
    }

    private long electionsTimeoutMs() {
        return NANOSECONDS.toMillis(member.context().leaderHeartbeatTimeoutNs());
    }

    private long toleratedSilenceMs() {
        long silenceMs = 0;
        while (!member.hasTimedOut() && silenceMs < SILENCE_MAX_MS) {
            endDutyCycle(ElectionState.CLOSED);
            member.advance(1);
            silenceMs++;
        }
        return silenceMs;
    }

    private void endDutyCycle(final ElectionState state) {
        timeouts.onDutyCycle(
                state.code(),
                MILLISECONDS.toNanos(syncMs),
                member.context().clusterClock().time());
    }
}

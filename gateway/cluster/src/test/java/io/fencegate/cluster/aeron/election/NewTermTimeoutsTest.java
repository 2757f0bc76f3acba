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
import org.junit.jupiter.params.provider.ValueSource;

/** How long a leader or follower tolerates silence. */
class NewTermTimeoutsTest {
    private static final int SESSIONS = 10;
    private static final long SESSIONS_MS = 500;
    private static final long SILENCE_MAX_MS = 10_000;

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
    void theSessionsTimeIsAddedToTheTimeout(final boolean leads) {
        beginTerm(leads);

        assertEquals(LEADER_TIMEOUT_MS + SESSIONS_MS, toleratedSilenceMs());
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
        assertEquals(LEADER_TIMEOUT_MS + SESSIONS_MS + 1200, toleratedSilenceMs());

        member.receiveHeartbeats();
        assertEquals(LEADER_TIMEOUT_MS + 1200, toleratedSilenceMs());

        member.receiveHeartbeats();
        endDutyCycle(ElectionState.CLOSED);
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

        member.advance(30_000);
        member.receiveHeartbeats();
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

        member.advance(LEADER_TIMEOUT_MS - 1);
        endDutyCycle(ElectionState.CANVASS);
        assertEquals(2 * LEADER_TIMEOUT_MS, electionsTimeoutMs());

        member.advance(1);
        endDutyCycle(ElectionState.CANVASS);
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

    @Test
    void aHeartbeatExactlyOneExtensionLaterIsNoticed() {
        beginTerm(false);
        member.advance(SESSIONS_MS);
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
        endDutyCycle(ElectionState.CANVASS);
        member.advance(1000);
        member.receiveHeartbeats();
        endDutyCycle(ElectionState.CLOSED);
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

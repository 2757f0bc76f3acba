package io.fencegate.cluster.aeron.election;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.ElectionFixture;
import io.aeron.cluster.ElectionState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When Aeron's election nominates a member whose log is as long as the others'. */
class CandidacyTest {
    private ElectionFixture member;
    private Candidacy candidacy;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException {
        member = new ElectionFixture(directory);
        member.context()
                .leaderHeartbeatTimeoutNs(TimeUnit.MILLISECONDS.toNanos(500))
                .random(new NominationDelays(0, ElectionFixture.MEMBERS, () -> 0));
        candidacy = new Candidacy(member.context());
    }

    @AfterEach
    void stop() {
        member.close();
    }

    @Test
    void aMemberThatHasRecoveredBeforeTheElectionStandsAtOnce() {
        candidacy.onDutyCycle(ElectionState.CLOSED.code(), true, 0);
        canvass(false);

        assertEquals(ElectionState.NOMINATE, member.state());
    }

    @Test
    void aMemberThatWasSlowStandsOnlyAfterThreeLeaderTimeouts() {
        canvass(true);
        final Runnable recovered = () -> candidacy.onDutyCycle(
                member.state().code(), false, member.context().clusterClock().time());

        assertEquals(1501, member.timeIn(ElectionState.CANVASS, recovered));
        assertEquals(ElectionState.NOMINATE, member.state());
    }

    @Test
    void aSlowMemberStillVotes() {
        canvass(true);
        member.requestVote();

        assertEquals(ElectionState.FOLLOWER_BALLOT, member.state());
    }

    private void canvass(final boolean isSlow) {
        candidacy.onDutyCycle(ElectionState.CLOSED.code(), isSlow, 0);
        member.startElection();
        member.completeCanvass();
    }
}

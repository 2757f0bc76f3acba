package io.fencegate.cluster.aeron.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.ElectionFixture;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How Aeron's consensus module responds to the messages that {@link StepDown} fabricates. */
class StepDownTest {
    private static final long LATER_TERM = 5;

    private ElectionFixture member;
    private StepDown stepDown;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException {
        member = new ElectionFixture(directory);
        stepDown = new StepDown(member.context(), (message, length, nowMs) -> member.receive(message, length));
    }

    @AfterEach
    void stop() {
        member.close();
    }

    @Test
    void aLeaderStepsDownAtItsOwnVoteRequest() {
        assertTrue(member.isLeader());

        final ClusterEvent event = assertThrows(ClusterEvent.class, () -> stepDown.request(0, LATER_TERM, 0));

        assertTrue(event.getMessage().contains("unexpected vote request"), event::getMessage);
        assertFalse(member.isLeader());
    }

    @Test
    void anElectionIgnoresTheRequestAndNominatesAboveTheLaterTerm() {
        member.context().random(new NominationDelays(0, ElectionFixture.MEMBERS, () -> 0));
        member.startElection();

        stepDown.request(0, LATER_TERM, 0);
        assertEquals(ElectionState.CANVASS, member.state());

        member.startElection();
        member.completeCanvass();
        member.timeIn(ElectionState.NOMINATE, () -> {});
        assertEquals(
                LATER_TERM + 1, member.context().nodeStateFile().candidateTerm().candidateTermId());
    }

    @Test
    void aLeaderThatHandsOverCanVoteInTheNextTerm() {
        assertThrows(ClusterEvent.class, () -> stepDown.handOver(0, 0));
        assertFalse(member.isLeader());

        member.startElection();
        member.requestVote();
        assertEquals(ElectionState.FOLLOWER_BALLOT, member.state());
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADER_LOG_REPLICATION", "LEADER_READY"})
    void aWaitingWinnerAbandonsItsElection(final ElectionState waiting) {
        member.startElection();
        member.skipTo(waiting);

        final ClusterEvent event = assertThrows(ClusterEvent.class, () -> stepDown.abandonElection(1, LATER_TERM, 0));

        assertTrue(event.getMessage().contains("potential new election"), event::getMessage);
    }
}

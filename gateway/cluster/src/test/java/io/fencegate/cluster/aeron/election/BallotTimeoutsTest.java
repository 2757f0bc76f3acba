package io.fencegate.cluster.aeron.election;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionFixture;
import io.aeron.cluster.ElectionState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The timeout that the consensus module reads in each state of an election. */
class BallotTimeoutsTest {
    @Test
    void onlyAVoterWaitsLonger(@TempDir final Path directory) throws IOException {
        try (ElectionFixture member = new ElectionFixture(directory)) {
            final ConsensusModule.Context consensus = member.context().electionTimeoutNs(250);
            final BallotTimeouts ballots = new BallotTimeouts(consensus);
            for (final ElectionState state : ElectionState.values()) {
                ballots.onDutyCycle(state.code(), 0, 0);
                ballots.onDutyCycle(state.code(), 0, 0);
                assertEquals(
                        state == ElectionState.FOLLOWER_BALLOT ? 500 : 250, consensus.electionTimeoutNs(), state::name);
            }
        }
    }

    @Test
    void aeronsVoterWaitsTwiceTheElectionTimeout(@TempDir final Path directory) throws IOException {
        try (ElectionFixture member = new ElectionFixture(directory)) {
            final Runnable adjustment = adjustmentOf(member);
            member.startElection();
            member.requestVote();

            assertEquals(500, member.timeIn(ElectionState.FOLLOWER_BALLOT, adjustment));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a second vote restarts the wait, 1, 64, 500",
        "a candidate with a shorter log does not, 1, 32, 400",
        "only three later votes count, 5, 64, 300"
    })
    void aeronsVoterWaitsFromItsLastVote(
            final String rule,
            final int laterRequests,
            final long logPosition,
            final long expectedMs,
            @TempDir final Path directory)
            throws IOException {
        try (ElectionFixture member = new ElectionFixture(directory)) {
            final Runnable adjustment = adjustmentOf(member);
            member.startElection();
            member.requestVote(1, 64);
            for (int later = 1; later <= laterRequests; later++) {
                adjustment.run();
                member.advance(100);
                member.requestVote(1 + later, logPosition);
            }
            assertEquals(expectedMs, member.timeIn(ElectionState.FOLLOWER_BALLOT, adjustment), rule);

            member.requestVote(10, 64);
            assertEquals(500, member.timeIn(ElectionState.FOLLOWER_BALLOT, adjustment), "the next ballot");
        }
    }

    @Test
    void aeronsCandidateWaitsOneElectionTimeout(@TempDir final Path directory) throws IOException {
        try (ElectionFixture member = new ElectionFixture(directory)) {
            final Runnable adjustment = adjustmentOf(member);
            member.context().random(new NominationDelays(0, ElectionFixture.MEMBERS, () -> 0));
            member.startElection();
            member.completeCanvass();
            member.timeIn(ElectionState.NOMINATE, adjustment);

            assertEquals(250, member.timeIn(ElectionState.CANDIDATE_BALLOT, adjustment));
        }
    }

    @Test
    void withoutTheAdjustmentAeronsVoterGivesUpAsEarlyAsItsCandidate(@TempDir final Path directory) throws IOException {
        try (ElectionFixture member = new ElectionFixture(directory)) {
            member.startElection();
            member.requestVote();

            assertEquals(250, member.timeIn(ElectionState.FOLLOWER_BALLOT, () -> {}));
        }
    }

    @Test
    void aBallotHasTimeForSlowSyncs() {
        final ConsensusModule.Context consensus = new ConsensusModule.Context().electionTimeoutNs(250);

        new BallotTimeouts(consensus).onDutyCycle(ElectionState.CANDIDATE_BALLOT.code(), 700, 0);

        assertEquals(2350, consensus.electionTimeoutNs());
    }

    @ParameterizedTest
    @EnumSource(names = {"CANVASS", "CANDIDATE_BALLOT"})
    void anOverloadLengthensBallotsAndNominationSlots(final ElectionState state) {
        final ConsensusModule.Context consensus = new ConsensusModule.Context().electionTimeoutNs(250);

        new BallotTimeouts(consensus).onDutyCycle(state.code(), 0, 4200);

        assertEquals(250 + 700, consensus.electionTimeoutNs());
    }

    @ParameterizedTest
    @CsvSource({"false, 950", "true, 250"})
    void anOverloadedCandidateWaitsLongerOnlyForAMajority(
            final boolean hasMajority, final long expectedMs, @TempDir final Path directory) throws IOException {
        try (ElectionFixture member = new ElectionFixture(directory)) {
            final BallotTimeouts ballots = new BallotTimeouts(member.context());
            ballots.attach(member.module(0));
            member.context().random(new NominationDelays(0, ElectionFixture.MEMBERS, () -> 0));
            member.startElection();
            member.completeCanvass();
            member.timeIn(ElectionState.NOMINATE, () -> {});
            if (hasMajority) {
                member.receiveVote();
            }

            ballots.onDutyCycle(member.state().code(), 0, TimeUnit.MILLISECONDS.toNanos(4200));

            assertEquals(
                    TimeUnit.MILLISECONDS.toNanos(expectedMs), member.context().electionTimeoutNs());
        }
    }

    @Test
    void ballotsThatKeepFailingGetLongerUntilTheElectionEnds() {
        final ConsensusModule.Context consensus = new ConsensusModule.Context().electionTimeoutNs(250);
        final BallotTimeouts ballots = new BallotTimeouts(consensus);
        for (final long expected : new long[] {250, 250, 500, 1000, 2000, 4000, 4000}) {
            ballots.onDutyCycle(ElectionState.CANVASS.code(), 0, 0);
            ballots.onDutyCycle(ElectionState.CANDIDATE_BALLOT.code(), 0, 0);
            assertEquals(expected, consensus.electionTimeoutNs());
        }

        ballots.onDutyCycle(ElectionState.CLOSED.code(), 0, 0);
        ballots.onDutyCycle(ElectionState.CANDIDATE_BALLOT.code(), 0, 0);
        assertEquals(250, consensus.electionTimeoutNs());
    }

    @Test
    void aVoterOutlastsItsCandidateHoweverManyBallotsHaveFailed(@TempDir final Path directory) throws IOException {
        try (ElectionFixture member = new ElectionFixture(directory)) {
            final ConsensusModule.Context consensus = member.context().electionTimeoutNs(250);
            final BallotTimeouts ballots = new BallotTimeouts(consensus);
            for (int failed = 0; failed < 8; failed++) {
                ballots.onDutyCycle(ElectionState.CANDIDATE_BALLOT.code(), 0, 0);
                final long ofCandidateNs = consensus.electionTimeoutNs();
                ballots.onDutyCycle(ElectionState.FOLLOWER_BALLOT.code(), 0, 0);
                assertEquals(2 * ofCandidateNs, consensus.electionTimeoutNs(), "failed=" + failed);
            }
        }
    }

    private static Runnable adjustmentOf(final ElectionFixture member) {
        final BallotTimeouts ballots = new BallotTimeouts(member.context());
        return () -> ballots.onDutyCycle(member.state().code(), 0, 0);
    }
}

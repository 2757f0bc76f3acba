package io.fencegate.cluster.aeron.election;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.cluster.ElectionFixture;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.fencegate.cluster.rules.QuorumTracker;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which leaders Aeron's election joins after the member has voted, with and without the filter. */
class StaleLeaderFilterTest {
    private static final long VOTE_TERM = 5;
    private static final int LEADER = 1;
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + NewLeadershipTermEncoder.BLOCK_LENGTH;

    private ElectionFixture member;
    private StaleLeaderFilter filter;

    @BeforeEach
    void vote(@TempDir final Path directory) throws IOException {
        member = new ElectionFixture(directory);
        member.context().nodeStateFile().updateCandidateTermId(VOTE_TERM, 0, 0);
        member.startElection();
        filter = new StaleLeaderFilter(member.context(), ElectionFixture.MEMBERS);
    }

    @AfterEach
    void stop() {
        member.close();
    }

    @Test
    void withoutTheFilterAeronJoinsALeaderBelowItsVote() {
        member.receive(announcement(VOTE_TERM - 1), LENGTH);

        assertEquals(ElectionState.FOLLOWER_REPLAY, member.state());
    }

    @Test
    void aeronSkipsTheFilteredAnnouncementOfThatLeader() {
        receiveFiltered(announcement(VOTE_TERM - 1));

        assertEquals(ElectionState.CANVASS, member.state());
        assertEquals(VOTE_TERM - 1, filter.takeRefusedTerm(LEADER));
        assertEquals(QuorumTracker.NO_TERM, filter.takeRefusedTerm(LEADER));
    }

    @Test
    void anAnnouncementThatIsReadOnlyAfterAWholeBallotIsRefused() {
        final UnsafeBuffer unread = announcement(VOTE_TERM);
        member.requestVote(VOTE_TERM + 1, 0);
        member.timeIn(ElectionState.FOLLOWER_BALLOT, () -> {});

        receiveFiltered(unread);

        assertEquals(ElectionState.CANVASS, member.state());
        assertEquals(VOTE_TERM, filter.takeRefusedTerm(LEADER));
    }

    @Test
    void aeronJoinsTheLeaderOfItsVote() {
        receiveFiltered(announcement(VOTE_TERM));

        assertEquals(ElectionState.FOLLOWER_REPLAY, member.state());
    }

    /** The message is the first that the module reads, before the end of its first duty cycle. */
    private void receiveFiltered(final UnsafeBuffer message) {
        filter.install();
        member.createThread();
        member.receive(message, LENGTH);
    }

    private UnsafeBuffer announcement(final long term) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[LENGTH]);
        new NewLeadershipTermEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .nextTermBaseLogPosition(Aeron.NULL_VALUE)
                .leadershipTermId(term)
                .leaderMemberId(LEADER)
                .appVersion(member.context().appVersion())
                .isStartup(BooleanType.FALSE);
        return message;
    }
}

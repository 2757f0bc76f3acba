package io.fencegate.cluster.aeron.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.ElectionFixture;
import io.aeron.cluster.ElectionState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The delays that Aeron computes from {@link NominationDelays}, with the default election timeout of 250 ms. */
class NominationDelaysTest {
    private static final double HALF_TIMEOUT_MS = 125;

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void membersNominateOneAfterAnotherAndEachComesFirstInSomeTerm(final int members) {
        final Set<Integer> firsts = new HashSet<>();
        for (long term = -1; term < 100; term++) {
            final double[] delaysMs = delaysMs(members, term);
            IntStream.range(0, members).filter(member -> delaysMs[member] < 13).forEach(firsts::add);
            Arrays.sort(delaysMs);
            assertTrue(delaysMs[0] >= 0 && delaysMs[members - 1] < 250, Arrays.toString(delaysMs));
            for (int i = 1; i < members; i++) {
                assertTrue(delaysMs[i] - delaysMs[i - 1] > 37, Arrays.toString(delaysMs));
            }
        }
        assertEquals(members, firsts.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aeronNominatesInTheMembersSlot(final int slot, @TempDir final Path directory) throws IOException {
        try (ElectionFixture member = new ElectionFixture(directory)) {
            member.context().random(new NominationDelays(0, ElectionFixture.MEMBERS, () -> slot));
            member.startElection();
            member.completeCanvass();

            final long delayMs = member.timeIn(ElectionState.NOMINATE, () -> {});

            assertEquals(ElectionState.CANDIDATE_BALLOT, member.state());
            assertTrue(delayMs >= 50 * slot && delayMs <= 50 * slot + 13, "delayMs=" + delayMs);
        }
    }

    private static double[] delaysMs(final int members, final long term) {
        return IntStream.range(0, members)
                .mapToDouble(member -> new NominationDelays(member, members, () -> term).nextDouble() * HALF_TIMEOUT_MS)
                .toArray();
    }
}

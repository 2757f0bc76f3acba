package io.fencegate.core.checkin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.Progress;
import io.fencegate.core.registry.RegistryOutcome;
import io.fencegate.core.registry.Standing;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a floor is bound, and how it follows the clock. */
class FloorPlanTest {
    private static final long STEP = TokenSequence.TERM_OFFSET_STEP;
    private static final long SURVIVING = Token.of(2, 40);
    private static final Standing REBUILT = standing(null, Token.of(0, 1));
    private static final long BACKUP_MS = TokenClock.START_MS + 70_000_000_000L;
    private static final FloorEvidence BACKUP = new FloorEvidence(SURVIVING, 0, 0, BACKUP_MS, BACKUP_MS);

    @Test
    void anIntactSequencerIssuesTheFloor() {
        assertEquals(
                new FloorPlan(SURVIVING, 0, 0, false),
                FloorPlan.of(standing(entry(0), SURVIVING + 1), BACKUP, true, 7));
    }

    @Test
    void anEstimateIsBoundOnlyIfGrantsAreSealed() {
        assertEquals(
                TokenClock.at(BACKUP_MS + 1) | 0xF_B007,
                FloorPlan.of(REBUILT, BACKUP, true, 7).bound());
        assertEquals(0, FloorPlan.of(REBUILT, BACKUP, false, 7).bound());
    }

    @Test
    void furtherPartitionsAndLaterReplacementsAreBoundToo() {
        final long first = FloorPlan.of(REBUILT, BACKUP, true, 7).bound();
        for (final JournalEntry known : new JournalEntry[] {null, entry(first)}) {
            final FloorPlan plan = FloorPlan.of(standing(known, first + 1), BACKUP, true, 7);

            assertTrue(BoundFloor.is(plan.bound()) && plan.bound() > first + 1);
            assertEquals(plan.bound(), plan.raise());
        }
    }

    @Test
    void theBoundFloorOfAnEarlierReleaseStaysBound() {
        assertTrue(BoundFloor.is(0x03FF_FFB0_0000_0007L));
        assertFalse(BoundFloor.is(Token.of(4 * STEP, 0xF_B007)));
    }

    @Test
    void aRecordedRestoreCountsIfTheClockWasSetBack() {
        final long recorded = BoundFloor.above(TokenClock.at(BACKUP_MS + 3_600_000), 7);
        final FloorEvidence evidence = new FloorEvidence(SURVIVING, 0, recorded, BACKUP_MS, BACKUP_MS + 1000);

        final FloorPlan plan = FloorPlan.of(standing(entry(0), SURVIVING + 1), evidence, true, 7);

        assertTrue(plan.isEstimate() && plan.bound() > recorded);
    }

    /** The backup's token is of a new deployment, of one that 0.5.0 has restored, or far ahead of the clock. */
    @ParameterizedTest
    @CsvSource({"2, true", "2, false", "655360, true", "6000000, true"})
    void eachRestoreOfOneArchiveIsAboveAllThatTheLastOneHasGranted(final long term, final boolean isSealed) {
        final SplittableRandom random = new SplittableRandom(term);
        long nowMs = BACKUP_MS;
        long granted = Token.of(term, 40);
        for (int restore = 0; restore < 10_000; restore++) {
            nowMs += 1000;
            final FloorEvidence evidence = new FloorEvidence(Token.of(term, 40), 0, 0, BACKUP_MS, nowMs);
            final FloorPlan plan = FloorPlan.of(REBUILT, evidence, isSealed, random.nextLong());
            assertTrue(plan.raise() > granted, "restore=" + restore);

            final TokenSequence tokens = new TokenSequence();
            tokens.enableClockRange();
            tokens.onTerm(0);
            tokens.onClock(nowMs);
            tokens.raiseAbove(plan.raise());
            for (int elections = random.nextInt(20); elections > 0; elections--) {
                tokens.onTerm(tokens.leadershipTermId() + 1);
                nowMs += 300;
            }
            granted = tokens.next();
        }
        assertTrue(granted < TokenClock.END);
    }

    @ParameterizedTest
    @CsvSource({"-PT1H", "PT30S", "PT1H"})
    void theFloorsOfOneArchiveKeepPaceWhileTheClockPassesItsTokens(final Duration lead) {
        final long token = TokenClock.at(BACKUP_MS + lead.toMillis());
        for (long nowMs = BACKUP_MS; nowMs < BACKUP_MS + 7_200_000; nowMs += 10_000) {
            assertEquals(
                    TokenClock.at(nowMs + Math.max(0, lead.toMillis())),
                    new FloorEvidence(token, 0, 0, BACKUP_MS, nowMs, token).estimate());
        }
    }

    @ParameterizedTest
    @CsvSource({"PT0S, false", "-PT59S, false", "-PT61S, true", "P3650D, false", "P3660D, true", "-P20000D, true"})
    void aClockIsWrongIfItIsBeforeTheBackupOrManyYearsAfterIt(final Duration age, final boolean isWrong) {
        assertEquals(isWrong, new FloorEvidence(SURVIVING, 0, 0, BACKUP_MS, BACKUP_MS + age.toMillis()).isClockWrong());
    }

    @Test
    void aClockOutsideTheRangeIsWrongAlsoWithoutABackupsTime() {
        assertTrue(new FloorEvidence(SURVIVING, 0, 0, 0, TokenClock.START_MS - 1).isClockWrong());
        assertFalse(new FloorEvidence(SURVIVING, 0, 0, 0, BACKUP_MS).isClockWrong());
    }

    @Test
    void eachNameIsBoundToItsOwnPartitionsFloorAfterASnapshot() {
        final long[] floors = {BoundFloor.above(0, 1), SURVIVING, BoundFloor.above(0, 1), BoundFloor.above(0, 2)};
        final JournalRegistry registry = new JournalRegistry();
        for (final Partition partition : List.of(new Partition(0, 2), new Partition(1, 4), new Partition(3, 4))) {
            registry.restore(new JournalEntry(partition, 1, floors[partition.index()], 0, ""));
        }

        for (byte letter = 'a'; letter <= 'z'; letter++) {
            final int index = Partition.indexOf(Character.toString(letter), 4);
            assertEquals(
                    index == 1 ? 0 : floors[index], registry.boundFloorOf(new UnsafeBuffer(new byte[] {letter}), 0, 1));
        }
    }

    @Test
    void aMemberThatCopiedItsJournalReportsTheBoundFloorToARebuiltSequencer() {
        final long floor = BoundFloor.above(0, 1);
        final Server member = new Server(Server.Role.MEMBER, 1, entry(0), floor, 1, false);

        assertEquals(
                floor,
                CheckInRules.entryOf(member, CheckInState.initial(1), null).floor());
    }

    private static JournalEntry entry(final long floor) {
        return new JournalEntry(Partition.WHOLE, 1, floor, 0, "");
    }

    private static Standing standing(final JournalEntry known, final long token) {
        return new Standing(RegistryOutcome.UNCHANGED, known, Progress.NONE, token, 1, false);
    }
}

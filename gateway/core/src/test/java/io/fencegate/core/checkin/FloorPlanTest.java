package io.fencegate.core.checkin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Token;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.Progress;
import io.fencegate.core.registry.RegistryOutcome;
import io.fencegate.core.registry.Standing;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a floor is bound, and how many term steps restores take. */
class FloorPlanTest {
    private static final long STEP = TokenSequence.TERM_OFFSET_STEP;
    private static final long SURVIVING = Token.of(2, 40);
    private static final Standing REBUILT = standing(null, Token.of(0, 1));
    private static final FloorEvidence BACKUP = new FloorEvidence(SURVIVING, 0, 0, 0);

    @Test
    void anIntactSequencerIssuesTheFloor() {
        assertEquals(
                new FloorPlan(SURVIVING, 0, 0, false),
                FloorPlan.of(standing(entry(0), SURVIVING + 1), BACKUP, true, 7));
    }

    @Test
    void anEstimateIsBoundOnlyIfGrantsAreSealed() {
        assertEquals(
                0x03FF_FFB0_0000_0007L, FloorPlan.of(REBUILT, BACKUP, true, 7).bound());
        assertEquals(0, FloorPlan.of(REBUILT, BACKUP, false, 7).bound());
    }

    @Test
    void furtherPartitionsAndLaterReplacementsAreBoundWithoutARaise() {
        final long first = FloorPlan.of(REBUILT, BACKUP, true, 7).bound();
        for (final JournalEntry known : new JournalEntry[] {null, entry(first)}) {
            final FloorPlan plan = FloorPlan.of(standing(known, Token.of(4 * STEP, 1)), BACKUP, true, 8);

            assertEquals(0x04FF_FFB0_0000_0008L, plan.bound());
            assertEquals(0, plan.raise());
        }
    }

    @Test
    void eachAttemptAtRestoringABoundPartitionTakesOneStep() {
        final JournalEntry known = entry(BoundFloor.above(Token.of(3 * STEP, 1), 7));
        final TokenSequence tokens = new TokenSequence();
        tokens.onTerm(0);
        tokens.raiseAbove(known.floor());
        long recorded = known.floor();
        for (int attempt = 1; attempt <= 5; attempt++) {
            final FloorEvidence evidence = new FloorEvidence(SURVIVING, 0, recorded, TimeUnit.DAYS.toMillis(7));
            final FloorPlan plan = FloorPlan.of(standing(known, tokens.peek()), evidence, true, attempt);
            tokens.raiseAbove(plan.raise());
            recorded = plan.bound();

            assertEquals(4 + attempt, stepAfter(recorded));
        }
    }

    @Test
    void aRecordFromALaterStepIsNoRetry() {
        final Standing outdated = standing(entry(BoundFloor.above(0, 7)), Token.of(STEP, 1));
        final FloorEvidence evidence = new FloorEvidence(SURVIVING, 0, BoundFloor.above(Token.of(2 * STEP, 1), 8), 0);

        assertEquals(7, stepAfter(FloorPlan.of(outdated, evidence, true, 9).bound()));
    }

    @Test
    void aRecordedRestoreShowsThatASequencerIsOutdated() {
        final long recorded = FloorPlan.of(REBUILT, BACKUP, true, 7).bound();
        final FloorEvidence evidence = new FloorEvidence(SURVIVING, 0, recorded, 0);

        assertEquals(
                8,
                stepAfter(FloorPlan.of(standing(entry(0), SURVIVING + 1), evidence, true, 8)
                        .bound()));
    }

    @ParameterizedTest
    @CsvSource({"-5, 4", "0, 4", "1, 5", "2, 6", "3, 6", "24, 9", "168, 12", "2048, 16", "1000000, 16"})
    void anOlderBackupGetsAHigherFloor(final long hours, final long step) {
        final FloorEvidence evidence = new FloorEvidence(SURVIVING, 0, 0, TimeUnit.HOURS.toMillis(hours));

        assertEquals(step, stepAfter(FloorPlan.of(REBUILT, evidence, true, 7).bound()));
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 79", "false, 24, 39"})
    void tokensRiseForAsManyRestoresAsTheManualSays(final boolean isSameBackup, final long hours, final int expected) {
        long granted = SURVIVING;
        long floor = 0;
        int restores = 0;
        while (true) {
            final FloorEvidence evidence = isSameBackup
                    ? new FloorEvidence(SURVIVING, 0, floor, 0)
                    : new FloorEvidence(granted, floor, 0, TimeUnit.HOURS.toMillis(hours));
            floor = FloorPlan.of(REBUILT, evidence, true, restores).bound();
            if (floor == TokenFloors.UNREACHABLE) {
                break;
            }
            assertTrue(floor > granted, "restores=" + restores);
            final TokenSequence tokens = new TokenSequence();
            tokens.onTerm(0);
            tokens.raiseAbove(floor);
            granted = tokens.next();
            assertTrue(granted > floor, "restores=" + restores);
            restores++;
        }

        assertEquals(expected, restores);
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

    private static long stepAfter(final long floor) {
        return Token.term(floor) / STEP + 1;
    }

    private static JournalEntry entry(final long floor) {
        return new JournalEntry(Partition.WHOLE, 1, floor, 0, "");
    }

    private static Standing standing(final JournalEntry known, final long token) {
        return new Standing(RegistryOutcome.UNCHANGED, known, Progress.NONE, token, 1, false);
    }
}

package io.fencegate.core.registry;

import static io.fencegate.core.registry.CheckIn.Kind.REPLACE;
import static io.fencegate.core.registry.CheckIn.Kind.REPORT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Partition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** How the registry decides check-ins, and what it keeps of them. */
class RegistryCheckInTest {
    private static final JournalEntry KNOWN = entry(0, 2, 1, 5);
    private static final long TOKEN_HIGHEST = 40;
    private static final long NOW_MS = 1000;

    private final JournalRegistry registry = new JournalRegistry();

    @BeforeEach
    void register() {
        registry.enableCheckIns();
        registry.change(new JournalChange(RegistryAction.CREATE, KNOWN.withFloor(0)), true);
        registry.change(new JournalChange(RegistryAction.ADOPT, KNOWN), true);
    }

    /** The registered journal is 0/2, with ID 1 and floor 5. Its member 0 has reported stamp 3. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a look,                          LOOK,    0, 2, 1, 5, 0, 0, UNCHANGED, 3",
        "a look of a successor,           LOOK,    0, 2, 2, 6, 0, 0, UNCHANGED, 3",
        "a look of another journal,       FLOOR,   0, 2, 2, 5, 0, 0, TAKEN,     3",
        "the next report,                 REPORT,  0, 2, 1, 5, 3, 4, CHANGED,   4",
        "a repeat,                        REPORT,  0, 2, 1, 5, 2, 3, CHANGED,   3",
        "a heartbeat,                     REPORT,  0, 2, 1, 5, 3, 3, CHANGED,   3",
        "an old copy,                     REPORT,  0, 2, 1, 5, 1, 2, OUTDATED,  3",
        "an old copy that would replace,  REPLACE, 0, 2, 1, 5, 0, 1, OUTDATED,  3",
        "a server ahead of the registry,  REPORT,  0, 2, 1, 5, 4, 5, OUTDATED,  3",
        "a higher floor,                  REPORT,  0, 2, 1, 6, 3, 4, TAKEN,     3",
        "a restored backup,               REPLACE, 0, 2, 1, 6, 0, 1, CHANGED,   1",
        "a new journal,                   REPLACE, 0, 2, 2, 6, 0, 1, CHANGED,   1",
        "another with the same floor,     REPLACE, 0, 2, 2, 5, 0, 1, TAKEN,     3",
        "a replaced journal,              REPLACE, 0, 2, 1, 4, 3, 4, TAKEN,     3",
        "all names,                       REPLACE, 0, 1, 2, 6, 0, 1, OVERLAP,   3",
        "a child,                         REPORT,  2, 4, 1, 5, 3, 4, CHANGED,   4",
        "a child of an old copy,          REPORT,  2, 4, 1, 5, 1, 2, OUTDATED,  3",
        "the other partition,             REPORT,  1, 2, 2, 0, 0, 1, CHANGED,   1",
        "one that the registry has lost,  REPORT,  1, 2, 2, 0, 7, 8, OUTDATED,  0"
    })
    void decides(final ArgumentsAccessor row) {
        report(REPORT, KNOWN, 0, 3);
        final JournalEntry journal = entry(row.getInteger(2), row.getInteger(3), row.getLong(4), row.getLong(5));

        final Standing standing = report(row.get(1, CheckIn.Kind.class), journal, row.getLong(6), row.getLong(7));

        assertEquals(row.get(8, RegistryOutcome.class), standing.outcome());
        assertEquals(stamp(row.getLong(9)), standing.progress().reports().get(0).stamp());
        if (standing.outcome() == RegistryOutcome.CHANGED) {
            assertEquals(journal, standing.known());
        }
    }

    @Test
    void aCopyWithTheSameCountHasAnotherNonce() {
        report(REPORT, KNOWN, 0, 3);
        final CheckIn copy = new CheckIn(REPORT, KNOWN, 0, new Stamp(3, 99), stamp(4), 7, 8, 0, 0, false);

        assertEquals(RegistryOutcome.OUTDATED, registry.checkIn(copy, 0, NOW_MS).outcome());
    }

    @Test
    void membersReportSeparatelyWithoutChangingTheRevision() {
        final long revision = registry.revision();
        report(REPORT, KNOWN, 0, 3);
        final CheckIn stop = new CheckIn(REPORT, KNOWN, 4, Stamp.NONE, stamp(1), 9, 10, 0, 0, true);

        final Progress progress = registry.checkIn(stop, 0, NOW_MS).progress();

        assertEquals(new Report(stamp(3), 7, 8, NOW_MS), progress.reports().get(0));
        assertEquals(new Report(stamp(1), 9, 10, 0), progress.reports().get(4));
        assertEquals(TOKEN_HIGHEST, progress.tokenHighest());
        assertEquals(revision, registry.revision());
    }

    @Test
    void aReplacementDropsTheReportsAndKeepsTheHighestToken() {
        report(REPORT, KNOWN, 0, 3);
        final JournalEntry successor = entry(0, 2, 2, 6);

        registry.change(new JournalChange(RegistryAction.DECLARE, successor), true);

        assertEquals(new Progress(Progress.NONE.reports(), TOKEN_HIGHEST), registry.progressOf(successor));
    }

    @Test
    void aMoveKeepsTheProgressAndLeavesNoGap() {
        final Progress before = report(REPORT, KNOWN, 0, 3).progress();

        assertEquals(before, report(REPORT, KNOWN.withLocation("other"), 3, 3).progress());
        registry.change(new JournalChange(RegistryAction.ADOPT, KNOWN), true);
        assertEquals(before, registry.progressOf(KNOWN));
        assertFalse(registry.hasGaps());
    }

    @Test
    void theOtherPartOfASplitHasTheStampOfAStoppedParent() {
        report(REPORT, KNOWN, 0, 3);
        report(REPORT, entry(2, 4, 1, 5), 3, 4);

        final Progress other = registry.progressOf(entry(0, 4, 1, 5));

        assertEquals(new Report(stamp(3), 7, 8, 0), other.reports().get(0));
        assertEquals(0, other.tokenHighest());
    }

    @Test
    void aJournalThatRegistersByItsReportIsAGap() {
        final JournalEntry other = entry(1, 2, 2, 0);
        registry.checkIn(CheckIn.look(other), 0, NOW_MS);
        assertFalse(registry.hasGaps());

        report(REPORT, other, 0, 1);
        assertTrue(registry.hasGaps());
    }

    @Test
    void forgettingDropsTheProgressAndIsRemembered() {
        assertFalse(report(REPORT, KNOWN, 0, 3).hasForgotten());

        registry.change(new JournalChange(RegistryAction.FORGET, KNOWN), true);

        assertEquals(
                new Standing(RegistryOutcome.UNCHANGED, null, Progress.NONE, 6, NOW_MS, true),
                registry.checkIn(CheckIn.look(KNOWN), 6, NOW_MS));
        assertEquals(Progress.NONE, registry.progressOf(KNOWN));
    }

    @ParameterizedTest(name = "floor={0} reported={1}")
    @CsvSource({"5, false, CHANGED", "5, true, TAKEN", "4, false, TAKEN"})
    void aClusterChoosesAnotherJournalOnlyBeforeItsFirstReport(
            final long floor, final boolean hasReported, final RegistryOutcome outcome) {
        final JournalEntry cluster = new JournalEntry(KNOWN.partition(), 1, 5, 7, "gw");
        registry.change(new JournalChange(RegistryAction.ADOPT, cluster), true);
        if (hasReported) {
            report(REPORT, cluster, 0, 1);
        }
        final JournalEntry chosen = new JournalEntry(KNOWN.partition(), 2, floor, 7, "gw");

        assertEquals(RegistryOutcome.TAKEN, report(REPORT, chosen, 0, 1).outcome());
        assertEquals(outcome, report(REPLACE, chosen, 0, 1).outcome());
    }

    private Standing report(final CheckIn.Kind kind, final JournalEntry journal, final long expected, final long next) {
        return registry.checkIn(
                new CheckIn(kind, journal, 0, stamp(expected), stamp(next), 7, 8, TOKEN_HIGHEST, 0, false), 0, NOW_MS);
    }

    private static Stamp stamp(final long count) {
        return new Stamp(count, -count);
    }

    private static JournalEntry entry(final int index, final int count, final long id, final long floor) {
        return new JournalEntry(new Partition(index, count), id, floor, 0, "gw");
    }
}

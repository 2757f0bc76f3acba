package io.fencegate.core.registry;

import static io.fencegate.core.registry.RegistryAction.ADOPT;
import static io.fencegate.core.registry.RegistryAction.CREATE;
import static io.fencegate.core.registry.RegistryAction.FORGET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Partition;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Which journal the registry accepts for a partition. */
class JournalRegistryTest {
    /** A multiple of every partition count up to 6, so that the hashes below it stand for all names. */
    private static final int HASHES = 60;

    private final JournalRegistry registry = new JournalRegistry();

    /** The registered journal is 0/2, with ID 1 and floor 5. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a repeat,                              0, DECLARE, 0/2, 1, 5, 0, UNCHANGED",
        "a repeat that forgot its floor,        0, CREATE,  0/2, 1, 0, 0, TAKEN",
        "a restart,                             0, ADOPT,   0/2, 1, 5, 0, UNCHANGED",
        "a lost journal,                        0, CREATE,  0/2, 2, 0, 0, TAKEN",
        "a second gateway with floor 0,         0, DECLARE, 0/2, 2, 0, 0, TAKEN",
        "a second gateway that exists,          0, ADOPT,   0/2, 2, 0, 0, TAKEN",
        "a replacement with the old floor,      0, DECLARE, 0/2, 2, 5, 0, TAKEN",
        "a replacement,                         0, DECLARE, 0/2, 2, 6, 0, CHANGED",
        "a restored backup,                     0, ADOPT,   0/2, 1, 6, 0, CHANGED",
        "the original of a restored backup,     0, ADOPT,   0/2, 1, 4, 0, TAKEN",
        "an import,                             0, ADOPT,   0/2, 1, 5, 7, CHANGED",
        "a cluster that was restored elsewhere, 8, ADOPT,   0/2, 1, 0, 7, TAKEN",
        "a member's copy,                       7, ADOPT,   0/2, 1, 0, 7, UNCHANGED",
        "the cluster's own journal,             7, ADOPT,   0/2, 2, 0, 7, CHANGED",
        "an empty member,                       7, CREATE,  0/2, 2, 0, 7, TAKEN",
        "a second cluster,                      7, ADOPT,   0/2, 2, 0, 8, TAKEN",
        "the other partition,                   0, CREATE,  1/2, 2, 0, 0, CHANGED",
        "a part of the other partition,         0, CREATE,  3/4, 2, 0, 0, CHANGED",
        "all names,                             0, DECLARE, 0/1, 2, 6, 0, OVERLAP",
        "an unrelated count,                    0, ADOPT,   1/3, 1, 5, 0, OVERLAP",
        "a new journal for a part,              0, DECLARE, 2/4, 2, 6, 0, OVERLAP",
        "another journal for a part,            0, ADOPT,   2/4, 2, 6, 0, OVERLAP",
        "a child of the replaced journal,       0, ADOPT,   2/4, 1, 4, 0, OVERLAP",
        "a child,                               0, ADOPT,   2/4, 1, 5, 0, CHANGED",
        "forgetting another journal,            0, FORGET,  0/2, 2, 0, 0, TAKEN",
        "forgetting another partition,          0, FORGET,  0/1, 1, 0, 0, UNCHANGED",
        "forgetting it,                         0, FORGET,  0/2, 1, 0, 0, CHANGED"
    })
    void decides(final ArgumentsAccessor row) {
        final JournalEntry known = entry("0/2", 1, 5, row.getLong(1));
        registry.restore(known);
        final RegistryOutcome expected = row.get(7, RegistryOutcome.class);

        final RegistryOutcome outcome = change(
                row.get(2, RegistryAction.class),
                entry(row.getString(3), row.getLong(4), row.getLong(5), row.getLong(6)));

        assertEquals(expected, outcome);
        assertEquals(expected != RegistryOutcome.CHANGED, List.of(known).equals(registry.entries()));
    }

    @Test
    void aSplitRegistersEveryChildAndRetiresTheParent() {
        change(CREATE, entry("1/2", 1, 0, 0));

        assertEquals(RegistryOutcome.CHANGED, change(ADOPT, entry("3/6", 1, 0, 0)));

        assertEquals(
                List.of("1/6", "3/6", "5/6"),
                registry.entries().stream()
                        .map(entry -> entry.partition().toString())
                        .toList());
        assertEquals(RegistryOutcome.TAKEN, change(CREATE, entry("5/6", 2, 0, 0)));
        assertEquals(RegistryOutcome.OVERLAP, change(ADOPT, entry("1/2", 1, 0, 0)));
        assertFalse(change(ADOPT, entry("5/6", 1, 0, 0)).isRefusal());
        assertFalse(registry.hasGaps());
    }

    @Test
    void anUnknownJournalShowsThatOthersMayBeUnknown() {
        change(ADOPT, entry("0/2", 1, 0, 0));

        assertEquals(RegistryOutcome.UNPROVEN, change(CREATE, entry("1/2", 2, 0, 0)));
        assertEquals(RegistryOutcome.CHANGED, change(RegistryAction.DECLARE, entry("1/2", 2, 0, 0)));
    }

    @Test
    void withoutRightsNothingChangesButAJournalIsStillChecked() {
        final JournalEntry known = entry("0/2", 1, 0, 0);
        change(CREATE, known);

        assertEquals(
                RegistryOutcome.UNCHANGED,
                registry.change(new JournalChange(ADOPT, known.withLocation("moved")), false)
                        .outcome());
        assertEquals(
                RegistryOutcome.TAKEN,
                registry.change(new JournalChange(ADOPT, entry("0/2", 2, 0, 0)), false)
                        .outcome());
        assertNull(registry.change(new JournalChange(ADOPT, entry("0/2", 2, 9, 0)), false));
        assertNull(registry.change(new JournalChange(ADOPT, entry("1/2", 2, 0, 0)), false));
        assertNull(registry.change(new JournalChange(FORGET, known), false));
        assertEquals(List.of(known), registry.entries());
        assertFalse(registry.hasGaps());
    }

    @Test
    void aSnapshotWithOverlappingEntriesIsRefused() {
        registry.restore(entry("0/2", 1, 0, 0));

        assertThrows(IllegalStateException.class, () -> registry.restore(entry("0/3", 2, 0, 0)));
    }

    @Test
    void noNameEverHasTwoJournalsOrLosesItsOneUnlessThatIsForgotten() {
        final SplittableRandom random = new SplittableRandom(41);
        for (int step = 0; step < 20_000; step++) {
            final int count = random.nextInt(1, 7);
            final RegistryAction action = RegistryAction.values()[random.nextInt(4)];
            final JournalEntry journal =
                    entry(random.nextInt(count) + "/" + count, random.nextInt(2), random.nextInt(2), random.nextInt(2));
            final List<Long> before = journalsPerHash();

            final RegistryOutcome outcome = change(action, journal);

            final List<Long> after = journalsPerHash();
            for (int hash = 0; hash < HASHES; hash++) {
                assertTrue(after.get(hash) <= 1, "step=" + step);
                assertTrue(action == FORGET || after.get(hash) >= before.get(hash), "step=" + step);
            }
            assertEquals(
                    outcome.isRefusal() ? outcome : RegistryOutcome.UNCHANGED, change(action, journal), "step=" + step);
        }
    }

    private List<Long> journalsPerHash() {
        return IntStream.range(0, HASHES)
                .mapToObj(hash -> registry.entries().stream()
                        .filter(entry -> hash % entry.partition().count()
                                == entry.partition().index())
                        .count())
                .toList();
    }

    private RegistryOutcome change(final RegistryAction action, final JournalEntry journal) {
        return registry.change(new JournalChange(action, journal), true).outcome();
    }

    private static JournalEntry entry(final String partition, final long id, final long floor, final long members) {
        return new JournalEntry(Partition.parse(partition), id, floor, members, "");
    }
}

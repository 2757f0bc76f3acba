package io.fencegate.verification.floods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.app.cli.CommandException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.TestForm;
import io.fencegate.verification.harness.host.Installation;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The short form of {@code chaos floods}: verdicts, journal and memory, and a neighbour that is not starved. It runs behind all
 * other tests, and alone: what they begin or end between two blocks would be taken for the flood's doing.
 */
@Tag("system")
@ExtendWith(SharedClassData.class)
class FloodsIT {
    private static final List<Flood> FLOODS = TestForm.IS_FULL ? List.of(Flood.values()) : List.of(Flood.GARBAGE);

    private static final long BLOCK_NS = TimeUnit.MILLISECONDS.toNanos(400);

    /** Opens of what a flood needs, and in each of a few seconds as many refusals as are journaled of all resources. */
    private static final int JOURNALED_MAX = 1_000;

    /** Each new name is journaled once, until the fence table is full. */
    private static final int NAMES_MAX = FloodedGateway.FENCES_MAX;

    private static final long MEMORY_MAX = 256L << 20;

    /** Beside a flood the neighbour writes at least one record where it writes so many without. */
    private static final int SLOWER_MAX = 50;

    @Test
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void aFloodIsRefusedByNameAndLeavesTheNeighbourItsWritesAndTheJournalItsSpace() {
        final Map<Flood, FloodRow> rows = new EnumMap<>(Flood.class);
        final Optional<String> refusal;
        try (FloodedGateway gateway = new FloodedGateway(Installation.Kind.QUICK_LINKED)) {
            refusal = prioritiseGateway(gateway);
            gateway.warmUp(FLOODS);
            for (final Flood flood : FLOODS) {
                rows.put(flood, gateway.measure(flood, 1, BLOCK_NS));
            }
        }

        rows.forEach((flood, row) -> {
            assertTrue(row.sent() > 0, () -> row.line().line(false));
            assertTrue(row.memoryBytes() < MEMORY_MAX, () -> row.line().line(false));
            assertTrue(
                    row.journaled() < JOURNALED_MAX + (flood == Flood.NAMES ? NAMES_MAX : 0),
                    () -> row.line().line(false));
        });
        assertRefused(Verdict.MALFORMED, rows.get(Flood.GARBAGE));
        if (TestForm.IS_FULL) {
            assertRefused(Verdict.BAD_SEAL, rows.get(Flood.FORGERIES));
            assertRefused(Verdict.STALE_TOKEN, rows.get(Flood.HANDLES));
            assertRefused(Verdict.STALE_TOKEN, rows.get(Flood.STALE));
            assertRefused(Verdict.SEQUENCE_GAP, rows.get(Flood.GAPS));
        }

        assumeTrue(refusal.isEmpty(), () -> "SKIPPED, what the neighbour feels: " + refusal.get());
        rows.values().forEach(FloodsIT::assertUnharmed);
    }

    private static void assertUnharmed(final FloodRow row) {
        final long beside = row.roundTrips().subjects().get(0).getTotalCount();
        final long alone = row.roundTrips().baselines().get(0).getTotalCount();
        assertTrue(
                beside * SLOWER_MAX > alone,
                () -> "beside=" + beside + " alone=" + alone + " " + row.line().line(false));
    }

    /** Without this the neighbour would wait for a core behind the flood, whatever the gateway does. */
    private static Optional<String> prioritiseGateway(final FloodedGateway gateway) {
        try {
            gateway.prioritiseGateway();
            return Optional.empty();
        } catch (final CommandException refused) {
            return Optional.of(refused.getMessage());
        }
    }

    private static void assertRefused(final Verdict verdict, final FloodRow row) {
        final Set<Verdict> others = Set.of(verdict, Verdict.OVERLOADED);
        assertTrue(row.refused().getOrDefault(verdict, 0L) > 0, () -> row.line().line(false));
        assertEquals(
                Set.of(),
                difference(row.refused().keySet(), others),
                () -> row.line().line(false));
    }

    private static Set<Verdict> difference(final Set<Verdict> found, final Set<Verdict> expected) {
        final Set<Verdict> rest = new TreeSet<>(found);
        rest.removeAll(expected);
        return rest;
    }
}

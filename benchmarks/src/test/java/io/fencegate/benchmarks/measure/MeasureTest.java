package io.fencegate.benchmarks.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.harness.Paired;
import io.fencegate.harness.Spread;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How rows are judged. */
class MeasureTest {
    @Test
    void theRatioIsTheMedianOfTheRatiosOfNeighbours() {
        // Neighbours 10/5, 30/10, 40/40: the ratio of the medians would be 3.
        final Measure row = ratio(Goal.atMost(2), new Paired<>(List.of(10, 30, 40), List.of(5, 10, 40), 3));
        assertEquals(new Spread(2, 1, 3), row.figures().get(0).spread());
        assertEquals(new Spread(30, 10, 40), row.figures().get(1).spread());
        assertEquals(new Spread(10, 5, 40), row.figures().get(2).spread());
        assertEquals(Outcome.MET, row.outcome());
    }

    @Test
    void aGoalIsJudgedByTheMedian() {
        final Paired<Integer> pairs = new Paired<>(List.of(10, 30, 40), List.of(5, 10, 40), 3);
        assertEquals(Outcome.NOT_MET, ratio(Goal.atMost(1.99), pairs).outcome());
        assertEquals(Outcome.MET, ratio(Goal.atLeast(2), pairs).outcome());
        assertEquals(Outcome.NOT_MET, ratio(Goal.atLeast(2.01), pairs).outcome());
        assertEquals(Outcome.REPORTED, ratio(Goal.reported(), pairs).outcome());
    }

    @Test
    void nobodyJudgesWhatWasStopped() {
        final Measure some = ratio(Goal.atMost(100), new Paired<>(List.of(10), List.of(5), 3));
        assertEquals(Outcome.PARTIAL, some.outcome());
        assertEquals(List.of("stopped after blocks=1 of 3"), some.notes());
        final Measure none = ratio(Goal.atMost(100), new Paired<>(List.of(), List.of(), 3));
        assertEquals(Outcome.PARTIAL, none.outcome());
        assertEquals(List.of(), none.figures());
    }

    @Test
    void blocksThatDoNotPairAreNoMeasure() {
        assertThrows(IllegalArgumentException.class, () -> new Paired<>(List.of(1), List.of(), 1));
        assertThrows(IllegalArgumentException.class, Spread::of);
    }

    @Test
    void pairsAreLeftOutAsPairs() {
        final Paired<Integer> pairs = new Paired<>(List.of(10, 99, 40, 50), List.of(5, 10, 99, 25), 4);
        assertEquals(new Paired<>(List.of(10, 50), List.of(5, 25), 2), pairs.where(block -> block < 99));
        final Paired<Integer> stopped = new Paired<>(List.of(10), List.of(5), 4);
        assertEquals(stopped, stopped.where(block -> true));
    }

    @Test
    void theSystemTellsWhatWasStolen() {
        assertEquals(375_650, StolenTime.stolenMs("cpu  3045363 42405 1092472 1100870 54228 0 11739 37565 0 0"));
        assertEquals(0, StolenTime.stolenMs("cpu  3045363 42405 1092472 1100870 54228 0 11739"));
        assertTrue(StolenTime.totalMs() >= 0);
    }

    private static Measure ratio(final Goal goal, final Paired<Integer> pairs) {
        return Measure.ratio("P1", "round trip", goal, pairs, Integer::doubleValue, Names.GATEWAY_AND_BASELINE, "ns");
    }
}

package io.fencegate.benchmarks.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.harness.Paired;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@link Rounds}: who is measured when. */
class RoundsTest {
    private final List<String> order = new ArrayList<>();
    private boolean isStopped;

    @Test
    void whoBeginsChangesFromBlockToBlockAndWarmupsDoNotCount() throws Exception {
        final Paired<Integer> pairs = new Rounds(1, 3, () -> false).compare(() -> note("s"), () -> note("f"));
        assertEquals(List.of("s", "f", "f", "s", "s", "f", "f", "s"), order);
        // The numbers are the places in that order: 0 and 1 were the warm-up.
        assertEquals(List.of(3, 4, 7), pairs.subjects());
        assertEquals(List.of(2, 5, 6), pairs.baselines());
        assertTrue(pairs.isComplete());
    }

    @Test
    void endsWithWholePairsWhenItIsStopped() throws Exception {
        final Paired<Integer> pairs = new Rounds(0, 5, () -> isStopped).compare(() -> note("s"), () -> {
            isStopped = order.size() == 4;
            return note("f");
        });
        assertEquals(List.of("f", "s", "s", "f", "f"), order);
        assertEquals(2, pairs.subjects().size());
        assertFalse(pairs.isComplete());
    }

    @Test
    void aBlockThatThrowsVoidsTheRun() {
        final WrongResponseException wrong = new WrongResponseException("number=1");
        assertEquals(
                wrong,
                assertThrows(
                        WrongResponseException.class,
                        () -> new Rounds(0, 2, () -> false).compare(() -> note("s"), () -> {
                            throw wrong;
                        })));
    }

    @Test
    void eachOfSeveralSystemsBeginsARoundInTurn() throws Exception {
        final List<List<Integer>> blocks = new Rounds(0, 3, () -> false).run(List.of("a", "b", "c"), this::note);

        assertEquals(List.of("a", "b", "c", "b", "c", "a", "c", "a", "b"), order);
        assertEquals(List.of(List.of(0, 5, 7), List.of(1, 3, 8), List.of(2, 4, 6)), blocks);
    }

    private int note(final String name) {
        order.add(name);
        return order.size() - 1;
    }
}

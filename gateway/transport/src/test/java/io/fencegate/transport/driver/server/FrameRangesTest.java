package io.fencegate.transport.driver.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Datagrams that arrive in any order, over terms whose IDs wrap around. */
class FrameRangesTest {
    private static final int LENGTH = 64;
    private static final int PER_TERM = 200;
    private static final int FIRST_TERM_ID = Integer.MAX_VALUE - 5;

    @Test
    void everyGapCanBeFilledOnceAndNothingOverlaps() {
        final Random random = new Random(1);
        final FrameRanges ranges = new FrameRanges(FIRST_TERM_ID);
        for (int term = 0; term < 100; term++) {
            final int termId = FIRST_TERM_ID + term;
            final List<Integer> missing =
                    new ArrayList<>(IntStream.range(0, PER_TERM).boxed().toList());
            Collections.shuffle(missing, random);
            missing.removeIf(index -> tryAdd(ranges, termId, index));
            // Aeron asks for the first gap.
            missing.stream().sorted().forEach(index -> assertTrue(tryAdd(ranges, termId, index)));

            assertFalse(ranges.isFree(termId, random.nextInt(2 * PER_TERM) * LENGTH / 2, LENGTH));
            assertFalse(term >= 5 && ranges.isFree(termId - 5, 0, LENGTH));
        }
    }

    private static boolean tryAdd(final FrameRanges ranges, final int termId, final int index) {
        final boolean isFree = ranges.isFree(termId, index * LENGTH, LENGTH);
        if (isFree) {
            ranges.add(termId, index * LENGTH, LENGTH);
        }
        return isFree;
    }
}

package io.fencegate.tuning.cpu;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The meter against a clock with known gaps. */
class CpuJitterTest {
    @Test
    void countsEachGapUnderEveryThresholdThatItReaches() {
        final Iterator<Long> readings =
                List.of(0L, 999L, 1_999L, 2_000L, 152_000L, 20_152_000L).iterator();

        assertEquals(
                new CpuJitter(20_152_000, 20_151_000, 20_000_000, List.of(3L, 2L, 2L, 1L, 1L)),
                CpuJitter.measure(readings::next, 1_000_000));
    }
}

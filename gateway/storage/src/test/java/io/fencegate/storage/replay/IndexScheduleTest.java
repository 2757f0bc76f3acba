package io.fencegate.storage.replay;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** When the journal is indexed while nobody reads. */
class IndexScheduleTest {
    private static final int BURST = 100_000;

    private final IndexSchedule schedule = new IndexSchedule(0, 0);
    private long nowNs;
    private long position;

    @Test
    void slowWritesAreIndexedInEachInterval() {
        assertFalse(schedule.isDue(IndexSchedule.INTERVAL_NS - 1, 1));
        assertTrue(isDueAfter(1_000));
        assertTrue(isDueAfter(1_000));
    }

    @Test
    void aBurstIsIndexedWhenItEnds() {
        assertFalse(isDueAfter(BURST));
        assertFalse(isDueAfter(BURST));
        assertTrue(isDueAfter(0));
    }

    @Test
    void aLongBurstIsIndexedWhileItLasts() {
        while (nowNs < IndexSchedule.BURST_MAX_NS) {
            assertFalse(isDueAfter(BURST));
        }
        assertTrue(isDueAfter(BURST));
        assertTrue(isDueAfter(BURST));
    }

    private boolean isDueAfter(final int records) {
        nowNs += IndexSchedule.INTERVAL_NS;
        position += records;
        return schedule.isDue(nowNs, position);
    }
}

package io.fencegate.cluster.aeron.idle;

import static io.fencegate.cluster.aeron.idle.ElectionSleep.BRIEF_MS;
import static io.fencegate.cluster.aeron.idle.ElectionSleep.CANVASS_USUAL_NS;
import static io.fencegate.cluster.aeron.idle.ElectionSleep.WITHOUT_MAJORITY_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** When a node in an election stops polling every millisecond. */
class ElectionSleepTest {
    private static final long LATE_NS = 2 * CANVASS_USUAL_NS;

    private final ElectionSleep sleep = new ElectionSleep();

    @Test
    void onlyALongCanvassSleepsLonger() {
        assertEquals(BRIEF_MS, sleep.sleepMs(true, 0));
        assertEquals(BRIEF_MS, sleep.sleepMs(true, CANVASS_USUAL_NS));
        assertEquals(WITHOUT_MAJORITY_MS, sleep.sleepMs(true, LATE_NS));
        assertEquals(BRIEF_MS, sleep.sleepMs(false, LATE_NS));
        assertEquals(BRIEF_MS, sleep.sleepMs(true, LATE_NS));
    }

    @Test
    void eachElectionStartsWithBriefSleeps() {
        sleep.sleepMs(true, 0);
        sleep.onEnded();

        assertEquals(BRIEF_MS, sleep.sleepMs(true, LATE_NS));
    }
}

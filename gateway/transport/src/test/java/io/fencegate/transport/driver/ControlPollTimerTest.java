package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** When a sending socket is read. */
class ControlPollTimerTest {
    private final ControlPollTimer timer = new ControlPollTimer();

    @Test
    void anEmptySocketRestsAndOneWithDatagramsIsDrained() {
        assertTrue(timer.isDue(0));
        timer.onRead(null);
        assertFalse(timer.isDue(ControlPollTimer.QUIET_INTERVAL_NS - 1));

        assertTrue(timer.isDue(ControlPollTimer.QUIET_INTERVAL_NS));
        timer.onRead("source");
        assertTrue(timer.isDue(ControlPollTimer.QUIET_INTERVAL_NS));
    }

    @Test
    void aSenderThatMayRunOutOfWindowReadsOftenUntilAReportArrives() {
        assertTrue(timer.isDue(0));
        timer.onRead(null);
        timer.onSent(ControlPollTimer.QUIET_LENGTH_MAX);
        assertFalse(timer.isDue(ControlPollTimer.INTERVAL_NS));

        timer.onSent(1);
        assertFalse(timer.isDue(ControlPollTimer.INTERVAL_NS - 1));
        assertTrue(timer.isDue(ControlPollTimer.INTERVAL_NS));

        timer.onRead("source");
        timer.onRead(null);
        assertFalse(timer.isDue(2 * ControlPollTimer.INTERVAL_NS));
    }
}

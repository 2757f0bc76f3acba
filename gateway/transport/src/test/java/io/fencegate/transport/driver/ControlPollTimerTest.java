package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** When a sending socket is read. */
class ControlPollTimerTest {
    @Test
    void anEmptySocketRestsAndOneWithDatagramsIsDrained() {
        final ControlPollTimer timer = new ControlPollTimer();
        assertTrue(timer.isDue(0));
        timer.onRead(null);
        assertFalse(timer.isDue(ControlPollTimer.INTERVAL_NS - 1));

        assertTrue(timer.isDue(ControlPollTimer.INTERVAL_NS));
        timer.onRead("source");
        assertTrue(timer.isDue(ControlPollTimer.INTERVAL_NS));
    }
}

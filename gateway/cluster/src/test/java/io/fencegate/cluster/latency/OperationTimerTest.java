package io.fencegate.cluster.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** What a reader sees during and after an operation. */
class OperationTimerTest {
    @Test
    void anOperationShowsOnceItTakesLongerThanTheLast() {
        final OperationTimer timer = new OperationTimer();
        assertEquals(0, timer.durationNs(100));

        timer.start(100);
        timer.stop(130);
        assertEquals(30, timer.durationNs(200));
        assertEquals(0, timer.pendingNs(200));

        timer.start(200);
        assertEquals(30, timer.durationNs(210));
        assertEquals(10, timer.pendingNs(210));
        assertEquals(700, timer.durationNs(900));

        timer.cancel();
        assertEquals(30, timer.durationNs(900));
    }
}

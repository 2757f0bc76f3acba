package io.fencegate.transport.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The clock steps with the driver's heartbeat, and runs on without it. */
class DriverClockTest {
    private long heartbeatMs;
    private long elapsedMs;
    private final DriverClock clock = new DriverClock(100_000, () -> heartbeatMs, () -> elapsedMs * 1_000_000);

    @Test
    void followsStepsInBothDirections() {
        assertEquals(100_500, after(500, 99_900));
        assertEquals(101_000, after(500, 100_900));
        assertEquals(131_400, after(500, 131_400));
        assertEquals(50_500, after(500, 50_000));
    }

    @Test
    void runsOnSoThatADeadOrClosedDriverTimesOut() {
        assertEquals(100_000, after(0, 95_000));
        assertEquals(120_000, after(20_000, 95_000));
        assertEquals(120_500, after(500, -1));
    }

    private long after(final long ms, final long heartbeat) {
        elapsedMs += ms;
        heartbeatMs = heartbeat;
        return clock.time();
    }
}

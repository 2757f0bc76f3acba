package io.fencegate.app.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long before the end of a lease a program gets SIGTERM and SIGKILL. */
class StopTimesTest {
    @ParameterizedTest
    @CsvSource({"30000, 5000, 7500, 2500", "30000, 60000, 7500, 2500", "30000, 0, 2500, 2500", "500, 5000, 125, 100"})
    void bothSignalsFitIntoTheLastQuarterOfTheTtl(
            final long ttlMs, final long graceMs, final long termMs, final long killMs) {
        final StopTimes times = StopTimes.of(Duration.ofMillis(ttlMs), Duration.ofMillis(graceMs));

        assertEquals(Duration.ofMillis(termMs), Duration.ofNanos(times.leadNs() + times.marginNs()));
        assertEquals(Duration.ofMillis(killMs), Duration.ofNanos(times.marginNs()));
        assertEquals(Duration.ofMillis(graceMs), Duration.ofNanos(times.graceNs()));
    }
}

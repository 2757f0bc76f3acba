package io.fencegate.client.connection.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How often a client asks the hosts during an outage. */
class HostTrackerTest {
    @ParameterizedTest
    @CsvSource({"1, 250", "3, 250", "4, 500", "12, 1000", "28, 2000", "60, 2000"})
    void thePauseGrowsWithTheOutage(final int rounds, final long pauseMs) {
        assertEquals(pauseMs, TimeUnit.NANOSECONDS.toMillis(HostTracker.hurriedPauseNs(rounds)));
    }
}

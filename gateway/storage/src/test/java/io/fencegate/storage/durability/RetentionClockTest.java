package io.fencegate.storage.durability;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A wall clock that somebody sets, beside one that only rises. */
class RetentionClockTest {
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);
    private static final long YEAR = TimeUnit.DAYS.toNanos(365);
    private static final long BEGAN = 50 * YEAR;

    private final RetentionClock time = new RetentionClock(BEGAN, 7, 30 * 24 * HOUR);

    private long at(final long elapsed, final long setAhead) {
        return time.at(BEGAN + elapsed + setAhead, 7 + elapsed) - BEGAN;
    }

    @Test
    void aClockThatRunsIsBelieved() {
        assertEquals(HOUR, at(HOUR, 0));
        assertEquals(2 * HOUR + 1_000, at(2 * HOUR, 1_000));
    }

    @Test
    void aYearAheadForSomeHoursChangesNothing() {
        assertEquals(HOUR, at(HOUR, YEAR));
        assertEquals(9 * HOUR, at(9 * HOUR, YEAR));
        assertEquals(10 * HOUR, at(10 * HOUR, 0));
        assertEquals(30 * HOUR, at(30 * HOUR, YEAR), "it counts from anew");
    }

    @Test
    void whatLastsForADayIsBelieved() {
        assertEquals(HOUR, at(HOUR, YEAR));
        assertEquals(25 * HOUR + YEAR, at(25 * HOUR, YEAR));
    }

    @Test
    void aClockThatIsSetBackIsBelievedAtOnce() {
        assertEquals(HOUR - YEAR, at(HOUR, -YEAR));
    }
}

package io.fencegate.verification.simulator.sequencer;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.LeaseEventKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is still checked of a lease after a leader without the auditor's watch has applied entries. */
class LeaseTimesTest {
    private static final long TOKEN = 7;
    private static final long TICK_MS = 100;

    private final LeaseTimes times = new LeaseTimes();
    private int position;

    @BeforeEach
    void grantAndMissTheWatch() {
        times.onWatching();
        tick(1, false);
        times.onRuns("orders", TOKEN, 10 * TICK_MS);
        tick(1, true);
    }

    @Test
    void itMayHaveBeenRenewed() {
        tick(50, false);
        assertNull(times.violation());
    }

    @Test
    void itMustNotExpireEarly() {
        times.onEnded("orders", TOKEN, LeaseEventKind.EXPIRED);
        assertTrue(times.violation().startsWith("a lease expires before its time"), times::violation);
    }

    @Test
    void itMustExpireAfterItsNextReportedRenewal() {
        times.onRuns("orders", TOKEN, 10 * TICK_MS);
        tick(50, false);
        assertTrue(times.violation().startsWith("a lease outlives its time"), times::violation);
    }

    private void tick(final int count, final boolean isWatchMissing) {
        for (int i = 0; i < count; i++) {
            position++;
            times.onDelivered(position, LogEntry.of(LogEntry.Kind.TIMER, 1, position * TICK_MS, 0), isWatchMissing);
        }
    }
}

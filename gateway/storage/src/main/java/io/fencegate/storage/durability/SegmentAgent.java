package io.fencegate.storage.durability;

import io.fencegate.journal.Journal;
import io.fencegate.journal.disk.Background;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Allocates the next segment while the current one is written, pre-touches pages ahead of the event loop, and publishes
 * the journal's counters. A full disk is not an error here.
 *
 * <p>Has its own thread.
 */
public final class SegmentAgent implements Agent {
    public static final String ROLE_NAME = "gate-segments";

    /** The shortest pause between idle duty cycles. */
    public static final long IDLE_MS = 1;

    private static final long REST_US = 100;

    private final Journal journal;
    private final JournalCounters counters;
    private final NanoClock clock;
    private volatile long positionSeen;
    private volatile long syncedPositionSeen;

    public SegmentAgent(final Journal journal, final JournalCounters counters, final NanoClock clock) {
        this.journal = journal;
        this.counters = counters;
        this.clock = clock;
    }

    @Override
    public void onStart() {
        Background.enter(REST_US, journal::isSegmentUrgent);
    }

    /** Returns whether the journal has advanced since the last duty cycle, or is short of space. Any thread. */
    public boolean hasWork() {
        return journal.position() != positionSeen
                || journal.syncedPosition() != syncedPositionSeen
                || journal.isSegmentUrgent()
                || journal.isDiskFull();
    }

    @Override
    public int doWork() {
        positionSeen = journal.position();
        syncedPositionSeen = journal.syncedPosition();
        final int work = journal.tend(clock.nanoTime());
        counters.journal(
                journal.position(),
                journal.syncedPosition(),
                journal.segment(),
                journal.reserveLength(),
                journal.isDiskFull());
        return work;
    }

    @Override
    public String roleName() {
        return ROLE_NAME;
    }
}

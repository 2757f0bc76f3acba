package io.fencegate.storage.durability;

import io.fencegate.journal.Journal;
import io.fencegate.journal.disk.Background;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Keeps the journal's space ahead of the line: prepares the next segment while the current one is written, and touches pages
 * before the line does. A full disk is no error here.
 *
 * <p>Always has a thread of its own.
 */
public final class SegmentAgent implements Agent {
    /** Name of the agent that prepares segments and its thread. */
    public static final String ROLE_NAME = "gate-segments";

    /** How long its thread sleeps when there is nothing to do, in milliseconds. */
    public static final long IDLE_MS = 1;

    private static final long REST_US = 100;

    private final Journal journal;
    private final JournalTally tally;
    private final NanoClock clock;
    private volatile long positionTended;
    private volatile long syncedPositionTold;

    /**
     * Tends one journal.
     *
     * @param journal whose segments are this agent's from now on
     * @param tally of the journal
     * @param clock that only rises
     */
    public SegmentAgent(final Journal journal, final JournalTally tally, final NanoClock clock) {
        this.journal = journal;
        this.tally = tally;
        this.clock = clock;
    }

    @Override
    public void onStart() {
        Background.enter(REST_US, journal::isSegmentUrgent);
    }

    /** Whether the journal has moved since the last duty cycle, or soon lacks space. Any thread. @return false if it is at rest */
    public boolean hasWork() {
        return journal.position() != positionTended
                || journal.syncedPosition() != syncedPositionTold
                || journal.isSegmentUrgent()
                || journal.isDiskFull();
    }

    @Override
    public int doWork() {
        positionTended = journal.position();
        syncedPositionTold = journal.syncedPosition();
        final int work = journal.tend(clock.nanoTime());
        tally.journal(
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

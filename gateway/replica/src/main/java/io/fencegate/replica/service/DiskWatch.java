package io.fencegate.replica.service;

import io.fencegate.journal.JournalConfig;
import java.io.File;
import org.agrona.concurrent.Agent;

/**
 * Notices that a member's disk is nearly full, early enough for the leader to refuse writes before members have to
 * stop. Has its own thread; any thread may read the result.
 */
public final class DiskWatch implements Agent {
    static final long INTERVAL_MS = 50;

    private final File directory;
    private final long freeMin;
    private volatile boolean isLow;

    /** Creates the agent for the journal settings as the operator configured them. */
    public DiskWatch(final JournalConfig journal) {
        directory = journal.directory().toFile();
        freeMin = journal.freeFloorBytes() + journal.segmentLength();
    }

    /** The journal itself may use half of the reserve, for records that were accepted before the leader knew. */
    static JournalConfig withLowerReserve(final JournalConfig journal) {
        return new JournalConfig(
                        journal.directory(),
                        journal.segmentLength(),
                        journal.freeFloorBytes() / 2,
                        journal.fenceLogReserveLength())
                .withRetained(journal.retainedBytes(), journal.retainedNs());
    }

    /** {@return whether a further segment would use part of the disk reserve} */
    public boolean isLow() {
        return isLow;
    }

    @Override
    public int doWork() {
        isLow = directory.getUsableSpace() < freeMin;
        return 0;
    }

    @Override
    public String roleName() {
        return "gate-disk";
    }
}

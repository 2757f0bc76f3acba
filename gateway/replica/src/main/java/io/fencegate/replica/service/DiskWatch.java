package io.fencegate.replica.service;

import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.segment.DiskReserve;
import java.io.File;
import java.util.function.LongSupplier;
import org.agrona.concurrent.Agent;

/**
 * Notices that a member's disk is nearly full, early enough for the leader to refuse writes before members have to
 * stop. Has its own thread; any thread may read the result.
 */
public final class DiskWatch implements Agent {
    static final long INTERVAL_MS = 50;

    private final File directory;
    private final DiskReserve reserve;
    private LongSupplier preallocatedLength = () -> 0;
    private LongSupplier position = () -> 0;
    private volatile long positionSeen;
    private volatile boolean isLow;
    private volatile long spareLength;

    /** Creates the agent for the journal settings as the operator configured them. */
    public DiskWatch(final JournalConfig journal) {
        directory = journal.directory().toFile();
        reserve = new DiskReserve(journal.freeFloorBytes(), journal.segmentLength());
    }

    /** Sets the journal that is on the disk. Call it before the agent starts. */
    void watch(final Journal journal) {
        preallocatedLength = journal::reserveLength;
        position = journal::position;
    }

    /** Returns whether the journal has grown since the last check, or writes wait for space. */
    boolean isNeeded() {
        return isLow || position.getAsLong() != positionSeen;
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

    /** {@return the bytes of snapshot chunks that this member can still store while it is low on space} */
    public long spareLength() {
        return spareLength;
    }

    @Override
    public int doWork() {
        positionSeen = position.getAsLong();
        final long free = directory.getUsableSpace();
        // The journal will preallocate what it has used of two segments, and the Raft log stores each chunk once more.
        final long committed = 2 * reserve.segmentLength() - preallocatedLength.getAsLong();
        spareLength = Math.max(0, free - committed - reserve.snapshotFloor()) / 2;
        isLow = free < reserve.writeFloor();
        return 0;
    }

    @Override
    public String roleName() {
        return "gate-disk";
    }
}

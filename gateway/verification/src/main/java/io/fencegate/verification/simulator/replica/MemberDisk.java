package io.fencegate.verification.simulator.replica;

import io.fencegate.journal.recovery.RecordView;
import io.fencegate.replica.state.ReplicaJournal;
import io.fencegate.replica.state.UnfitMemberException;
import io.fencegate.verification.simulator.disk.ProcessDiedException;

/** What outlives a member's process: its Raft directory, its journal, and the faults of their disk. One thread. */
final class MemberDisk implements ReplicaJournal {
    private final MemberContext context;
    private RaftLog log = new RaftLog();
    private SimulatedJournal journal = new SimulatedJournal();
    private long fullFromNs;
    private long lowUntilNs;
    private int appendsToLive = Integer.MAX_VALUE;

    MemberDisk(final MemberContext context) {
        this.context = context;
    }

    /** The Raft directory, or null if it is lost or set aside. */
    RaftLog log() {
        return log;
    }

    void log(final RaftLog replacement) {
        log = replacement;
    }

    /** The journal, or null if it is lost or set aside. */
    SimulatedJournal journal() {
        return journal;
    }

    void journal(final SimulatedJournal replacement) {
        journal = replacement;
    }

    /** Makes the disk low on space from now on, and full after a delay. */
    void fill(final long delayNs, final long durationNs) {
        fullFromNs = context.agenda().nowNs() + delayNs;
        lowUntilNs = context.agenda().nowNs() + durationNs;
    }

    boolean isLowOnSpace() {
        return context.agenda().nowNs() < lowUntilNs;
    }

    boolean isFull() {
        return isLowOnSpace() && context.agenda().nowNs() >= fullFromNs;
    }

    void dieAfter(final int appends) {
        appendsToLive = appends;
    }

    @Override
    public long generation() {
        return SimulatedJournal.GENERATION;
    }

    @Override
    public long append(final RecordView record) {
        if (isFull()) {
            throw new UnfitMemberException("the disk is full: position=" + record.position());
        }
        if (appendsToLive-- == 0) {
            appendsToLive = Integer.MAX_VALUE;
            throw new ProcessDiedException();
        }
        journal.append(record);
        return record.position();
    }
}

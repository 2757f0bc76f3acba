package io.fencegate.verification.simulator.replica;

import io.fencegate.cluster.rules.Progress;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.replica.state.ReplicaJournal;
import io.fencegate.replica.state.UnfitMemberException;
import io.fencegate.verification.simulator.disk.ProcessDiedException;

/** What outlives a member's process: its Raft directory, its journal, and the faults of their disk. One thread. */
final class MemberDisk implements ReplicaJournal {
    private static final int INCOMPLETE_HISTORY_PERCENT = 70;
    private static final int PROVISIONAL_OFFSET_MAX = 20;

    /** Enough for one snapshot and a part of the next. */
    private static final int SPARE_LENGTH = 500;

    private static final long QUICK_SYNC_NS = 1_000_000;
    private static final long SLOW_SYNC_NS = 1_000_000_000;

    private final MemberContext context;
    private RaftLog log;
    private SimulatedJournal journal = new SimulatedJournal();
    private Progress progress;
    private long incarnations;
    private boolean isPutBack;
    private boolean isMarked;
    private boolean isLogRejected;
    private boolean isJournalRejected;
    private boolean isNumberedAtStart = true;
    private boolean isUpgraded = true;
    private long fullFromNs;
    private long lowUntilNs;
    private long slowUntilNs;
    private int appendsToLive = Integer.MAX_VALUE;

    MemberDisk(final MemberContext context) {
        this.context = context;
        log(new RaftLog());
    }

    /** The Raft directory, or null if it is lost or set aside. */
    RaftLog log() {
        return log;
    }

    void log(final RaftLog replacement) {
        log = replacement;
        progress = Progress.initial(++incarnations, context.settings().members());
        isPutBack = false;
        isMarked = false;
        isLogRejected = false;
    }

    Progress progress() {
        return progress;
    }

    void progress(final Progress updated) {
        progress = updated;
    }

    void attach(final VolumeSnapshot snapshot, final boolean isOutdated) {
        snapshot.copyTo(this);
        isPutBack = isOutdated;
    }

    /** Whether the log is a snapshot's. Only the simulator knows that. */
    boolean isPutBack() {
        return isPutBack;
    }

    /** Rejects the log, also for later processes. */
    void markRolledBack() {
        if (!isPutBack) {
            throw new IllegalStateException("an intact log was marked as rolled back: " + progress);
        }
        isMarked = true;
    }

    boolean isMarked() {
        return isMarked;
    }

    /** The journal, or null if it is lost or set aside. */
    SimulatedJournal journal() {
        return journal;
    }

    void journal(final SimulatedJournal replacement) {
        journal = replacement;
        isJournalRejected = false;
    }

    /** Marks the log as wrong. It stays on the disk until the member may give it up. */
    void rejectLog() {
        isLogRejected = true;
    }

    boolean isLogRejected() {
        return isLogRejected || isMarked;
    }

    /** Marks the journal as wrong. It stays on the disk until a copy replaces it. */
    void rejectJournal() {
        isJournalRejected = true;
    }

    boolean isJournalRejected() {
        return isJournalRejected;
    }

    /** Only the process knows what it has rejected, so the next one has to find out again. */
    void forgetRejections() {
        isLogRejected = false;
        isJournalRejected = false;
    }

    /** Whether the cluster was created by a release that has offsets. */
    boolean isNumberedAtStart() {
        return isNumberedAtStart;
    }

    boolean isUpgraded() {
        return isUpgraded;
    }

    void startUnnumbered() {
        isNumberedAtStart = false;
        isUpgraded = false;
    }

    /** Most members have lost the start of their history to retention by the time that they count offsets. */
    void upgrade() {
        isUpgraded = true;
        if (journal != null && context.random().once(INCOMPLETE_HISTORY_PERCENT)) {
            final long position = context.random().between(SimulatedJournal.START.position(), journal.position());
            journal.startHistoryAt(position, context.random().between(1, PROVISIONAL_OFFSET_MAX));
        }
    }

    /** Makes the disk low on space from now on, and full after a delay. */
    void fill(final long delayNs, final long durationNs) {
        fullFromNs = context.scheduler().nowNs() + delayNs;
        lowUntilNs = context.scheduler().nowNs() + durationNs;
    }

    void slowDown(final long durationNs) {
        slowUntilNs = context.scheduler().nowNs() + durationNs;
    }

    long syncNs() {
        return context.scheduler().nowNs() < slowUntilNs ? SLOW_SYNC_NS : QUICK_SYNC_NS;
    }

    boolean isLowOnSpace() {
        return context.scheduler().nowNs() < lowUntilNs;
    }

    /** What a leader may spend on snapshots while a majority is low on space. */
    long spareLength() {
        return isFull() ? 0 : SPARE_LENGTH;
    }

    boolean isFull() {
        return isLowOnSpace() && context.scheduler().nowNs() >= fullFromNs;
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

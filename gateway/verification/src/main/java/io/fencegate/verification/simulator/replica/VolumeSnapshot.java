package io.fencegate.verification.simulator.replica;

import io.fencegate.cluster.rules.Progress;

/** A copy of a member's disk, which may be put back once. One thread. */
public final class VolumeSnapshot {
    private final RaftLog log;
    private final SimulatedJournal journal;
    private final Progress progress;

    VolumeSnapshot(final MemberDisk disk) {
        log = disk.log() == null ? null : disk.log().duplicate();
        journal = disk.journal() == null ? null : disk.journal().copy();
        progress = disk.progress();
    }

    /** Whether a peer has seen the member get further. It does not use the rule that is under test. */
    boolean isOlderThan(final Progress.Memory memory) {
        return memory.incarnation() == progress.incarnation() && memory.count() > progress.count();
    }

    void copyTo(final MemberDisk disk) {
        disk.log(log);
        disk.journal(journal);
        disk.progress(progress);
    }
}

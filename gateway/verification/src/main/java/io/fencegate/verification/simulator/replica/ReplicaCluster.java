package io.fencegate.verification.simulator.replica;

import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.GatewaySettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The members of a replicated gateway, and what can be seen only by looking at all of them. One thread. */
public final class ReplicaCluster {
    private final List<SimulatedMember> members = new ArrayList<>();
    private final MemberContext context;

    /**
     * Creates members that are not started, with empty logs and copies of one new journal.
     *
     * @param scheduler virtual time
     * @param network between all processes
     * @param settings of replication
     * @param gateway the settings of each member's event loop
     * @param random of timeouts and faults
     * @param counters counts faults and rare schedules
     * @param history takes the acknowledged records
     */
    public ReplicaCluster(
            final Scheduler scheduler,
            final Network network,
            final ReplicaSettings settings,
            final GatewaySettings gateway,
            final SeededRandom random,
            final FaultCounters counters,
            final History history) {
        final MemberLinks links = new MemberLinks(scheduler, network, random, counters, members);
        context = new MemberContext(
                scheduler,
                settings,
                gateway,
                links,
                random,
                counters,
                new AcknowledgedRecords(scheduler, history, counters));
        for (int id = 0; id < settings.members(); id++) {
            members.add(new SimulatedMember(context, id, members));
        }
    }

    /** {@return the members, by ID} */
    public List<SimulatedMember> members() {
        return members;
    }

    /** {@return the network between the members} */
    public MemberLinks links() {
        return context.links();
    }

    /** {@return the leader of the highest term, or member 0 if nobody leads} */
    public SimulatedMember newestLeader() {
        return members.stream()
                .filter(SimulatedMember::isLeader)
                .max(Comparator.comparingLong(member -> member.disk().log().term()))
                .orElse(members.get(0));
    }

    /** Has the leader request a snapshot, and purges what a connected majority no longer needs. */
    public void snapshotAndPurge() {
        final SimulatedMember leader = newestLeader();
        leader.takeSnapshot();
        final List<RaftLog> logs = members.stream()
                .filter(member -> member.isOpen() && links().connects(leader.id(), member.id()))
                .map(member -> member.disk().log())
                .toList();
        if (logs.size() >= context.settings().majority()) {
            final int limit = logs.stream().mapToInt(RaftLog::purgeLimit).min().orElseThrow();
            for (final RaftLog log : logs) {
                if (log.purge(limit)) {
                    context.counters().count(FaultKind.LOG_PURGED);
                }
            }
        }
    }

    /**
     * Returns whether the fault model allows a member's disk to be lost.
     *
     * @param lost the member
     * @return true if a majority remains that has a journal, and a log that the purges have not left behind
     */
    public boolean mayLose(final SimulatedMember lost) {
        if (members.stream().anyMatch(member -> member.disk().isPutBack())) {
            return false;
        }
        final List<MemberDisk> disks = members.stream()
                .map(SimulatedMember::disk)
                .filter(disk -> disk.log() != null && !disk.isLogRejected())
                .toList();
        final int purged =
                disks.stream().mapToInt(disk -> disk.log().start()).max().orElse(0);
        final long intact = disks.stream()
                .filter(disk -> disk != lost.disk() && disk.journal() != null && !disk.isJournalRejected())
                .filter(disk -> reaches(disk.log(), purged, disks))
                .count();
        return intact >= context.settings().majority();
    }

    /** Gives all members an empty log, and a copy of one's journal. They must be down. */
    public void startOver(final SimulatedMember source) {
        final SimulatedJournal journal = source.disk().journal();
        for (final SimulatedMember member : members) {
            member.disk().log(new RaftLog());
            member.disk().journal(journal.copy());
        }
        links().startOver();
        context.acknowledged().startOver();
    }

    /** {@return the highest token whose open a leader has acknowledged, or 0} */
    public long fenceAcknowledged() {
        return context.acknowledged().fenceHighest();
    }

    /** Copies a member's disk. */
    public VolumeSnapshot snapshotVolume(final SimulatedMember member) {
        members.forEach(each -> each.progress().awaitMajorityAtStart());
        return new VolumeSnapshot(member.disk());
    }

    /** Returns whether the fault model allows a rollback: the disk may be lost, and every peer has seen it get further. */
    public boolean mayPutBack(final SimulatedMember member, final VolumeSnapshot snapshot) {
        return !links().isHealed()
                && mayLose(member)
                && members.stream()
                        .filter(peer -> peer != member)
                        .allMatch(peer -> snapshot.isOlderThan(
                                peer.disk().progress().memories().get(member.id())));
    }

    /** {@return why the members are not all up with one leader, equal journals and final offsets, or null if they are} */
    public String disagreement() {
        final SimulatedMember leader = newestLeader();
        if (!leader.hasAcknowledgedAll()) {
            return "no leader has a journal that a majority has confirmed: " + members;
        }
        final SimulatedJournal expected = leader.disk().journal();
        final String digest = expected.digest();
        for (final SimulatedMember member : members) {
            if (!member.isOpen()) {
                return "a member has not rejoined: member=" + member.id();
            }
            final SimulatedJournal journal = member.disk().journal();
            if (!journal.digest().equals(digest)) {
                return "a member's journal has another digest than the leader's: member=" + member.id() + " position="
                        + journal.position() + " positionOfLeader=" + expected.position();
            }
            if (member.offsets() == null || !member.offsets().equals(leader.offsets())) {
                return "a member has not adopted the leader's offsets: member=" + member.id() + " offsets="
                        + member.offsets() + " offsetsOfLeader=" + leader.offsets();
            }
        }
        return null;
    }

    /** A log that is long enough only by a tail that will be truncated does not count. */
    private static boolean reaches(final RaftLog log, final int position, final List<MemberDisk> disks) {
        return position == 0
                || log.end() >= position
                        && disks.stream()
                                .map(MemberDisk::log)
                                .filter(other -> other.start() == position)
                                .allMatch(other -> other.entries().get(position - 1)
                                        == log.entries().get(position - 1));
    }
}

package io.fencegate.verification.simulator.replica;

import io.fencegate.cluster.rules.SetAsideRule;
import io.fencegate.verification.simulator.environment.FaultKind;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** A model of how a member replaces a missing log or journal by a peer's. Copying takes no time. One thread. */
final class Seeding {
    private final MemberContext context;
    private final int memberId;
    private final MemberDisk disk;
    private final List<SimulatedMember> members;

    Seeding(
            final MemberContext context,
            final int memberId,
            final MemberDisk disk,
            final List<SimulatedMember> members) {
        this.context = context;
        this.memberId = memberId;
        this.disk = disk;
        this.members = members;
    }

    /** Copies what is missing. Returns whether the member has a log, and a journal that reaches its snapshot. */
    boolean tryComplete() {
        if (disk.isLogRejected()) {
            final long running =
                    reachablePeers().stream().filter(SimulatedMember::isOpen).count();
            if (!SetAsideRule.mayGiveUpLog(running, members.size())) {
                return false;
            }
            disk.log(null);
        }
        if (disk.log() == null && !tryCopyLog()) {
            return false;
        }
        final long positionMin = MemberService.snapshotOf(disk.log()).point().position();
        final boolean hasJournal = disk.journal() != null && !disk.isJournalRejected();
        return hasJournal && disk.journal().position() >= positionMin || tryCopyJournal(positionMin);
    }

    /** The copy must be as new as every other member's log, and forbids votes in the terms that they know. */
    private boolean tryCopyLog() {
        final List<SimulatedMember> peers = reachablePeers();
        if (peers.size() < members.size() - 1) {
            return false;
        }
        final List<RaftLog> logs = peers.stream()
                .map(peer -> peer.disk().log())
                .filter(Objects::nonNull)
                .toList();
        for (final SimulatedMember peer : peers) {
            final RaftLog source = peer.disk().log();
            if (peer.isLeader()
                    && logs.size() >= context.settings().majority()
                    && logs.stream().noneMatch(log -> log.isNewerThan(source.term(), peer.committed()))) {
                final long voteTerm =
                        logs.stream().mapToLong(RaftLog::voteTerm).max().orElseThrow();
                disk.log(source.copy(peer.committed(), voteTerm));
                context.counters().count(FaultKind.LOG_COPIED);
                return true;
            }
        }
        return false;
    }

    private boolean tryCopyJournal(final long positionMin) {
        final SimulatedMember donor = reachablePeers().stream()
                .filter(peer -> peer.isOpen() && peer.disk().journal().position() >= positionMin)
                .max(Comparator.comparing(SimulatedMember::isServing)
                        .thenComparingLong(peer -> peer.disk().journal().position()))
                .orElse(null);
        if (donor == null) {
            return false;
        }
        disk.journal(donor.disk().journal().copy());
        context.counters().count(FaultKind.JOURNAL_COPIED);
        return true;
    }

    private List<SimulatedMember> reachablePeers() {
        return members.stream()
                .filter(peer -> peer.id() != memberId && context.links().connects(memberId, peer.id()))
                .toList();
    }
}

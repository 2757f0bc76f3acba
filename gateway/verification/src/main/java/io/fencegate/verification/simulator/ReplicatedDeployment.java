package io.fencegate.verification.simulator;

import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Fault;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.Request;
import io.fencegate.verification.simulator.plan.Stimulus;
import io.fencegate.verification.simulator.plan.StimulusKind;
import io.fencegate.verification.simulator.replica.ReplicaCluster;
import io.fencegate.verification.simulator.replica.SimulatedMember;
import io.fencegate.verification.simulator.replica.VolumeSnapshot;
import java.util.List;

/**
 * Injects faults into a replicated gateway. The history shows them as kills, even where power or a disk is lost, so the
 * checkers excuse no loss.
 *
 * <p>One thread.
 */
record ReplicatedDeployment(
        ReplicaCluster cluster, Scheduler scheduler, SeededRandom random, FaultCounters counters, History history)
        implements Deployment {
    private static final long SUCCESSOR_SERVES_MAX_NS = 1_500_000_000L;
    private static final long LAG_AFTER_NS = 1_500_000_000L;
    private static final long LAG_NS = 1_200_000_000L;

    @Override
    public List<? extends Actor> processes() {
        return cluster.members();
    }

    /** Half of the faults hit the leader. */
    @Override
    public SimulatedMember target(final Stimulus stimulus) {
        final List<SimulatedMember> members = cluster.members();
        return stimulus.who() % 2 == 0 ? cluster.newestLeader() : members.get(stimulus.who() / 2 % members.size());
    }

    @Override
    public void inject(final Stimulus stimulus) {
        final SimulatedMember member = target(stimulus);
        final SimulatedMember leader = cluster.newestLeader();
        final long amount = stimulus.amount();
        final boolean isVariant = stimulus.resource() % 2 == 0;
        switch (stimulus.kind()) {
            case KILL_GATEWAY, POWER_LOSS -> kill(member, stimulus.kind() == StimulusKind.POWER_LOSS, amount);
            case KILL_GATEWAY_MIDWAY -> member.dieAfter((int) amount);
            case KILL_MEMBERS -> killAll(isVariant, amount);
            case LOSE_DIRECTORY -> wipe(member, amount);
            case ROLL_BACK_MEMBER -> rollBackLater(leader, amount);
            case ISOLATE_LEADER -> cluster.links().isolate(leader.id(), amount);
            case MUTE_LEADER -> cluster.links().mute(leader.id(), amount);
            case MUTE_SUCCESSOR ->
                cluster.links().muteNextLeader(isVariant ? 0 : random.between(1, SUCCESSOR_SERVES_MAX_NS), amount);
            case SPLIT_MEMBERS -> cluster.links().split(amount);
            case SNAPSHOT_MEMBERS -> cluster.snapshotAndPurge();
            case STALL_LOG -> leader.stallLog(amount);
            case SLOW_DISK -> (isVariant ? List.of(leader) : cluster.members()).forEach(slow -> slow.slowDisk(amount));
            case LOSE_LOG_SESSION -> leader.loseLogSession();
            case FILL_DISK -> fillDisks(isVariant ? List.of(member) : cluster.members(), amount);
            case UPGRADE_MEMBERS -> {
                killAll(false, amount);
                cluster.members().forEach(SimulatedMember::upgrade);
            }
            default -> throw new IllegalStateException("kind=" + stimulus.kind());
        }
    }

    @Override
    public List<Request> overheard() {
        return cluster.newestLeader().overheard();
    }

    @Override
    public void lookForKeys() {
        cluster.members().forEach(SimulatedMember::lookForKeys);
    }

    @Override
    public void heal() {
        cluster.links().heal();
        cluster.members().forEach(SimulatedMember::heal);
    }

    @Override
    public String unsettled() {
        return cluster.disagreement();
    }

    @Override
    public String failure() {
        // Whatever must never happen to a member is an exception, which ends the run.
        return null;
    }

    @Override
    public void readJournal(final RecordHandler handler) {
        cluster.newestLeader().readJournal(handler);
    }

    void kill(final SimulatedMember member, final boolean isPowerLost, final long downNs) {
        if (member.isUp()) {
            counters.count(isPowerLost ? FaultKind.GATEWAY_POWER_LOST : FaultKind.GATEWAY_KILLED);
            history.add(
                    Event.at(scheduler.nowNs(), member.name(), EventKind.FAULT).word(Fault.KILLED));
            member.kill();
            if (isPowerLost) {
                member.losePower();
            }
            scheduler.after(downNs, member::start);
        }
    }

    private void killAll(final boolean isPowerLost, final long downMaxNs) {
        counters.count(FaultKind.ALL_MEMBERS_KILLED);
        cluster.members().forEach(member -> kill(member, isPowerLost, random.between(0, downMaxNs)));
    }

    private void wipe(final SimulatedMember member, final long downNs) {
        if (cluster.mayLose(member)) {
            counters.count(FaultKind.MEMBER_WIPED);
            kill(member, false, downNs);
            member.wipe();
        }
    }

    /** With the leader down, the rolled-back member and one that has lagged would elect a leader that lacks entries. */
    private void rollBackLater(final SimulatedMember leader, final long leaderDownNs) {
        final List<SimulatedMember> members = cluster.members();
        final SimulatedMember member = members.get((leader.id() + 1) % members.size());
        final VolumeSnapshot snapshot = cluster.snapshotVolume(member);
        scheduler.after(LAG_AFTER_NS, () -> cluster.links().isolate((leader.id() + 2) % members.size(), LAG_NS));
        scheduler.after(LAG_AFTER_NS + LAG_NS, () -> {
            if (cluster.mayPutBack(member, snapshot)) {
                counters.count(FaultKind.MEMBER_ROLLED_BACK);
                kill(leader, false, leaderDownNs);
                kill(member, false, 0);
                member.attach(snapshot, true);
            }
        });
    }

    /** One disk runs out at once. If all fill up, they are low on space first. */
    private void fillDisks(final List<SimulatedMember> members, final long durationNs) {
        members.forEach(member -> member.fillDisk(members.size() == 1 ? 0 : durationNs / 2, durationNs));
    }
}

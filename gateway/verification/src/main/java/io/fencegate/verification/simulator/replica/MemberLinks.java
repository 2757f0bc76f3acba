package io.fencegate.verification.simulator.replica;

import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The network between members. On top of the faults of the whole network it has one partition at a time, which clients
 * do not notice. Messages may be reordered, and are lost while a link is cut.
 *
 * <p>One thread.
 */
public final class MemberLinks {
    private static final int CUT_PERCENT = 45;

    private final Scheduler scheduler;
    private final Network network;
    private final SeededRandom random;
    private final FaultCounters counters;
    private final List<? extends Actor> members;
    private final boolean[][] isCut = new boolean[ReplicaSettings.MEMBERS_MAX][ReplicaSettings.MEMBERS_MAX];
    private long cutUntilNs;
    private long successorDelayNs;
    private long successorMutedNs;
    private boolean isHealed;
    private int clusterId;

    MemberLinks(
            final Scheduler scheduler,
            final Network network,
            final SeededRandom random,
            final FaultCounters counters,
            final List<? extends Actor> members) {
        this.scheduler = scheduler;
        this.network = network;
        this.random = random;
        this.counters = counters;
        this.members = members;
    }

    /** Cuts a member off from the others. @param member its ID @param durationNs from now */
    public void isolate(final int member, final long durationNs) {
        partition(FaultKind.LEADER_ISOLATED, durationNs, (from, to) -> from == member || to == member);
    }

    /** Lets a member receive but not send. @param member its ID @param durationNs from now */
    public void mute(final int member, final long durationNs) {
        partition(FaultKind.LEADER_MUTED, durationNs, (from, to) -> from == member);
    }

    /** Mutes the winner of the next election. @param delayNs after the election @param durationNs positive */
    public void muteNextLeader(final long delayNs, final long durationNs) {
        successorDelayNs = delayNs;
        successorMutedNs = durationNs;
    }

    /** Cuts random links, each in one direction. @param durationNs from now */
    public void split(final long durationNs) {
        partition(FaultKind.MEMBERS_SPLIT, durationNs, (from, to) -> random.once(CUT_PERCENT));
    }

    /** Ends the partition, and allows no further one. */
    public void heal() {
        isHealed = true;
        cutUntilNs = 0;
    }

    boolean isHealed() {
        return isHealed;
    }

    /** A new cluster ignores the messages of its predecessor. */
    void startOver() {
        clusterId++;
    }

    void onElected(final int member) {
        final long durationNs = successorMutedNs;
        successorMutedNs = 0;
        if (durationNs > 0) {
            scheduler.after(successorDelayNs, () -> mute(member, durationNs));
        }
    }

    /** Whether two members can exchange messages now. */
    boolean connects(final int one, final int other) {
        return members.get(one).isRunning()
                && members.get(other).isRunning()
                && isOpen(one, other)
                && isOpen(other, one);
    }

    void send(final int from, final int to, final MemberMessage message) {
        final int ofCluster = clusterId;
        scheduler.after(network.delayNs(members.get(from), members.get(to)), () -> {
            if (isOpen(from, to) && ofCluster == clusterId) {
                members.get(to).deliver(message);
            }
        });
    }

    void broadcast(final int from, final MemberMessage message) {
        for (int to = 0; to < members.size(); to++) {
            if (to != from) {
                send(from, to, message);
            }
        }
    }

    private boolean isOpen(final int from, final int to) {
        return isHealed
                || !(isCut[from][to] && scheduler.nowNs() < cutUntilNs)
                        && network.isOpen(members.get(from), members.get(to));
    }

    private void partition(final FaultKind kind, final long durationNs, final BiPredicate<Integer, Integer> cuts) {
        if (isHealed) {
            return;
        }
        counters.count(kind);
        cutUntilNs = scheduler.nowNs() + durationNs;
        for (int from = 0; from < members.size(); from++) {
            for (int to = 0; to < members.size(); to++) {
                isCut[from][to] = from != to && cuts.test(from, to);
            }
        }
    }
}

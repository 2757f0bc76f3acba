package io.fencegate.cluster.maintenance;

import io.aeron.cluster.ClusterControl.ToggleState;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * Reads the counters of this node's consensus module. It uses the mapping of the maintenance agent's own Aeron client,
 * so a module that terminates cannot unmap memory that is being read.
 *
 * <p>Runs on the maintenance thread.
 */
final class ConsensusCounters {
    private final CountersReader counters;
    private final int stateId;
    private final int electionId;
    private final int roleId;
    private final int committedId;
    private final AtomicCounter toggle;

    ConsensusCounters(final CountersReader counters, final ConsensusModule.Context module) {
        this.counters = counters;
        stateId = module.moduleStateCounter().id();
        electionId = module.electionStateCounter().id();
        roleId = module.clusterNodeRoleCounter().id();
        committedId = module.commitPositionCounter().id();
        toggle = new AtomicCounter(
                counters.valuesBuffer(), module.controlToggleCounter().id());
    }

    /** Returns whether the node is a leader or follower, and not in an election. */
    boolean isJoined() {
        final long state = counters.getCounterValue(stateId);
        return counters.getCounterValue(electionId) == ElectionState.CLOSED.code()
                && (state == ConsensusModule.State.ACTIVE.code() || state == ConsensusModule.State.SNAPSHOT.code());
    }

    boolean isLeader() {
        return counters.getCounterValue(roleId) == Cluster.Role.LEADER.code();
    }

    /** Returns this node's commit position. */
    long committed() {
        return counters.getCounterValue(committedId);
    }

    /** Requests a snapshot on all nodes. Returns false if the module's control toggle is busy. */
    boolean trySnapshot() {
        return ToggleState.SNAPSHOT.toggle(toggle);
    }

    /** Returns whether the control toggle is neutral, which means that no request is in progress. */
    boolean isNeutral() {
        return toggle.get() == ToggleState.NEUTRAL.code();
    }
}

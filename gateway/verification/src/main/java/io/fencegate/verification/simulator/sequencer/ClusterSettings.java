package io.fencegate.verification.simulator.sequencer;

import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;

/**
 * How the sequencer is set up, in one simulation. Frozen.
 *
 * @param nodes of the cluster: 1 or 3
 * @param limits of the lease table
 * @param keys that every node finds; none for none
 * @param tickMs of the service's timer
 * @param electionNs how long a cluster without a leader waits, before half of it by chance
 * @param sessionTimeoutNs how long a silent session lasts
 * @param egressRefusedPercent of answers that a client's session does not take
 * @param hasCheckIns whether every term reaches the newest feature level, and the gateway checks in
 * @param hasResizes whether every term reaches that level, and the number of nodes may change
 */
public record ClusterSettings(
        int nodes,
        LeaseLimits limits,
        SealKey.Source keys,
        long tickMs,
        long electionNs,
        long sessionTimeoutNs,
        int egressRefusedPercent,
        boolean hasCheckIns,
        boolean hasResizes) {
    private static final int NODES_MAX = 5;

    /** Creates the settings of a sequencer with which no gateway checks in. */
    public ClusterSettings(
            final int nodes,
            final LeaseLimits limits,
            final SealKey.Source keys,
            final long tickMs,
            final long electionNs,
            final long sessionTimeoutNs,
            final int egressRefusedPercent) {
        this(nodes, limits, keys, tickMs, electionNs, sessionTimeoutNs, egressRefusedPercent, false, false);
    }

    /** Returns a copy with check-ins, and with a number of nodes. */
    public ClusterSettings withCheckIns(final int count) {
        return new ClusterSettings(
                count, limits, keys, tickMs, electionNs, sessionTimeoutNs, egressRefusedPercent, true, hasResizes);
    }

    /** Returns a copy that does or does not allow resizes. */
    public ClusterSettings withResizes(final boolean isAllowed) {
        return new ClusterSettings(
                nodes,
                limits,
                keys,
                tickMs,
                electionNs,
                sessionTimeoutNs,
                egressRefusedPercent,
                hasCheckIns,
                isAllowed);
    }

    /** Returns the number of nodes that clients know, including those that only a resize makes members. */
    public int addresses() {
        return hasResizes ? NODES_MAX : nodes;
    }

    /** The same with other keys. @param other source of keys @return a copy */
    public ClusterSettings with(final SealKey.Source other) {
        return new ClusterSettings(
                nodes,
                limits,
                other,
                tickMs,
                electionNs,
                sessionTimeoutNs,
                egressRefusedPercent,
                hasCheckIns,
                hasResizes);
    }
}

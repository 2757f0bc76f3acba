package io.fencegate.verification.simulator.replica;

import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.GatewaySettings;

/**
 * What the members of one cluster share.
 *
 * @param scheduler virtual time
 * @param settings of replication
 * @param gateway the settings of each member's event loop
 * @param links between the members
 * @param random of timeouts and faults
 * @param counters counts faults and rare schedules
 * @param acknowledged writes the cluster's events into the history
 */
record MemberContext(
        Scheduler scheduler,
        ReplicaSettings settings,
        GatewaySettings gateway,
        MemberLinks links,
        SeededRandom random,
        FaultCounters counters,
        AcknowledgedRecords acknowledged) {}

package io.fencegate.verification.simulator.replica;

import io.fencegate.verification.simulator.gateway.GatewaySettings;
import io.fencegate.verification.simulator.world.Agenda;
import io.fencegate.verification.simulator.world.Chance;
import io.fencegate.verification.simulator.world.FaultTally;

/**
 * What the members of one cluster share.
 *
 * @param agenda virtual time
 * @param settings of replication
 * @param gateway the settings of each member's event loop
 * @param links between the members
 * @param chance of timeouts and faults
 * @param tally counts faults and rare schedules
 * @param acknowledged writes the cluster's events into the history
 */
record MemberContext(
        Agenda agenda,
        ReplicaSettings settings,
        GatewaySettings gateway,
        MemberLinks links,
        Chance chance,
        FaultTally tally,
        AcknowledgedRecords acknowledged) {}

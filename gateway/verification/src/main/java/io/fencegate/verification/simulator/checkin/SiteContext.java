package io.fencegate.verification.simulator.checkin;

import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.plan.WorldSettings;
import io.fencegate.verification.simulator.world.Actor;
import io.fencegate.verification.simulator.world.Agenda;
import io.fencegate.verification.simulator.world.FaultTally;
import io.fencegate.verification.simulator.world.Network;
import java.util.List;
import java.util.function.Supplier;

/**
 * What the sites of a run share.
 *
 * @param agenda of the run
 * @param network of the run
 * @param nodes returns the sequencer's nodes, once the run has begun
 * @param settings of the run
 * @param checker of all check-ins
 * @param tally of faults
 * @param history of the run
 */
public record SiteContext(
        Agenda agenda,
        Network network,
        Supplier<List<Actor>> nodes,
        WorldSettings settings,
        CheckInChecker checker,
        FaultTally tally,
        History history) {}

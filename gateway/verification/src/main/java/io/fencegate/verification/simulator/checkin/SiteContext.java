package io.fencegate.verification.simulator.checkin;

import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.Partition;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.plan.RunSettings;
import java.util.List;
import java.util.function.Supplier;

/**
 * What the sites of a partition share.
 *
 * @param scheduler of the run
 * @param network of the run
 * @param nodes returns the sequencer's nodes, once the run has begun
 * @param settings of the run
 * @param partition that the sites serve
 * @param checker of its check-ins
 * @param counters of faults
 * @param history of the run
 */
public record SiteContext(
        Scheduler scheduler,
        Network network,
        Supplier<List<Actor>> nodes,
        RunSettings settings,
        Partition partition,
        CheckInChecker checker,
        FaultCounters counters,
        History history) {
    /** Returns the scope of every site's gateway. */
    GatewayScope scope() {
        return new GatewayScope(IssuerRule.SEQUENCER, partition, true);
    }
}

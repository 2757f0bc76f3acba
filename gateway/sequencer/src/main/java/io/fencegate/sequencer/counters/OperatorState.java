package io.fencegate.sequencer.counters;

import io.fencegate.core.access.AccessRule;
import io.fencegate.core.lease.command.LeaseLimits;
import java.util.List;

/**
 * What operators have set in a node's state machine, for threads other than the service thread. Immutable.
 *
 * @param accessRevision the number of changes to the access rules
 * @param hasReadRight whether the rules were last changed at feature level 8 or higher
 * @param limitsRevision the number of changes to the limits
 */
public record OperatorState(
        long accessRevision, List<AccessRule> rules, boolean hasReadRight, long limitsRevision, LeaseLimits limits) {}

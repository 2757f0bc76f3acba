package io.fencegate.verification.simulator.plan;

import io.fencegate.verification.simulator.environment.FaultKind;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongFunction;

/** The kinds of simulation that {@code verify} selects with its options. */
public enum SimulationMode {
    /** A single gateway. */
    SINGLE(false, false, Plan::of),
    /** A replicated gateway. */
    REPLICATED(true, false, ReplicatedPlans::of),
    /** A single gateway that checks in. */
    ROLLBACKS(false, true, RollbackPlans::of),
    /** A replicated gateway whose members check in. */
    REPLICATED_ROLLBACKS(true, true, MemberRollbackPlans::of),
    /** A single or a replicated gateway, whose sequencer is resized. */
    RESIZES(false, false, ResizePlans::of),
    /** Any kind of gateway, with many short tenures whose releases are settled. */
    SETTLED(false, false, SettledPlans::of);

    private final boolean isReplicated;
    private final boolean hasRollbacks;
    private final LongFunction<Plan> plans;

    SimulationMode(final boolean isReplicated, final boolean hasRollbacks, final LongFunction<Plan> plans) {
        this.isReplicated = isReplicated;
        this.hasRollbacks = hasRollbacks;
        this.plans = plans;
    }

    /** {@return the mode of these options} */
    public static SimulationMode of(final boolean isReplicated, final boolean hasRollbacks) {
        if (hasRollbacks) {
            return isReplicated ? REPLICATED_ROLLBACKS : ROLLBACKS;
        }
        return isReplicated ? REPLICATED : SINGLE;
    }

    /** {@return the plan of a seed} */
    public Plan plan(final long seed) {
        return plans.apply(seed);
    }

    /** {@return a new set of the faults that {@code verify} reports in this mode} */
    public Set<FaultKind> faultKinds() {
        if (this == SETTLED) {
            return EnumSet.of(
                    FaultKind.OPEN_SKIPPED,
                    FaultKind.UNLOCKED_IN_DOUBT,
                    FaultKind.WRITTEN_WITH_OPEN,
                    FaultKind.TICKET_SHARED,
                    FaultKind.ZOMBIE_WROTE,
                    FaultKind.GATEWAY_KILLED,
                    FaultKind.TERM_CHANGED,
                    FaultKind.SUFFIX_LOST);
        }
        if (this == RESIZES) {
            return EnumSet.of(
                    FaultKind.SEQUENCER_RESIZED,
                    FaultKind.SEQUENCER_MOVED,
                    FaultKind.NODE_KILLED,
                    FaultKind.TERM_CHANGED,
                    FaultKind.TERM_CHANGED_IN_CLOCK_RANGE,
                    FaultKind.SUFFIX_LOST_IN_CLOCK_RANGE,
                    FaultKind.RESIZED_IN_CLOCK_RANGE);
        }
        return hasRollbacks ? FaultKind.ofRollbacks(isReplicated) : FaultKind.of(isReplicated);
    }
}

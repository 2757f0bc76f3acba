package io.fencegate.sequencer;

import java.util.function.Supplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * What a node's threads do when there is nothing to do.
 *
 * <p>Immutable; any thread.
 */
public enum IdleMode {
    /** Sleep a millisecond: next to no processor time, and some milliseconds more for every answer. */
    SLEEP(() -> new SleepingMillisIdleStrategy(1)),
    /** Spin, yield, then sleep ever longer, up to a millisecond. */
    BACKOFF(BackoffIdleStrategy::new),

    /** Sleep until a datagram or another thread brings work. Backs off where Aeron's settings name other receive endpoints. */
    WAKE(BackoffIdleStrategy::new),

    /** Yield and never sleep: keeps four cores busy. */
    YIELD(YieldingIdleStrategy::new),

    /** Never give the core away: driver, archive, consensus module and service need a core each. */
    SPIN(BusySpinIdleStrategy::new);

    private final Supplier<IdleStrategy> strategies;

    IdleMode(final Supplier<IdleStrategy> strategies) {
        this.strategies = strategies;
    }

    /** A strategy for each thread. @return the supplier of new ones */
    Supplier<IdleStrategy> strategies() {
        return strategies;
    }
}

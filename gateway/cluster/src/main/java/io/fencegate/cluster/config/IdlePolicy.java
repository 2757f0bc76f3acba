package io.fencegate.cluster.config;

import java.util.function.Supplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** How a cluster node's threads wait when they have no work. */
public enum IdlePolicy {
    /** Sleeps for 1 ms. Uses little CPU time, but adds several milliseconds to each response. */
    SLEEP(() -> new SleepingMillisIdleStrategy(1)),
    /** Spins, yields, then sleeps for increasing periods of up to 1 ms. */
    BACKOFF(BackoffIdleStrategy::new),

    /**
     * Sleeps until a datagram or another thread brings work. Falls back to {@link #BACKOFF} if Aeron is configured with
     * custom receive endpoints.
     */
    WAKE(BackoffIdleStrategy::new),

    /** Yields without sleeping, which keeps four cores busy. */
    YIELD(YieldingIdleStrategy::new),

    /** Busy-spins. The media driver, archive, consensus module and service each need a core. */
    SPIN(BusySpinIdleStrategy::new);

    private final Supplier<IdleStrategy> strategies;

    IdlePolicy(final Supplier<IdleStrategy> strategies) {
        this.strategies = strategies;
    }

    /** Returns a supplier that creates a new strategy for each thread. */
    public Supplier<IdleStrategy> strategies() {
        return strategies;
    }
}

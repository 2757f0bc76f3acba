package io.fencegate.assembly.config;

import io.fencegate.client.ClientConfig;
import java.util.function.Supplier;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** The values of {@code client.idle}: how a command waits for a response. */
enum ClientIdle {
    /** Spins and yields briefly, then sleeps. */
    BACKOFF(ClientConfig.IDLE_STRATEGIES_DEFAULT),
    /** Sleeps a millisecond between polls. */
    SLEEP(SleepingMillisIdleStrategy::new),
    /** Yields the core, and never sleeps. */
    YIELD(YieldingIdleStrategy::new),
    /** Busy-spins. */
    SPIN(BusySpinIdleStrategy::new);

    private final Supplier<IdleStrategy> strategies;

    ClientIdle(final Supplier<IdleStrategy> strategies) {
        this.strategies = strategies;
    }

    /** Returns a supplier that creates a new strategy on each call. */
    Supplier<IdleStrategy> strategies() {
        return strategies;
    }
}

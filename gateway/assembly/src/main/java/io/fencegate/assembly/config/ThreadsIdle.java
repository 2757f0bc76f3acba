package io.fencegate.assembly.config;

import java.util.function.Supplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** The values of {@code threads.idle}: the idle strategy of the gateway's event loop. */
public enum ThreadsIdle {
    /** Spins briefly, yields, then sleeps for up to a millisecond. */
    BACKOFF(BackoffIdleStrategy::new),
    /** Yields the core, and never sleeps. */
    YIELD(YieldingIdleStrategy::new),
    /** Busy-spins. */
    SPIN(BusySpinIdleStrategy::new),
    /** Spins briefly, then sleeps until it is woken. Falls back to backoff if wake-ups are unavailable. */
    WAKE(BackoffIdleStrategy::new);

    private final Supplier<IdleStrategy> supplier;

    ThreadsIdle(final Supplier<IdleStrategy> supplier) {
        this.supplier = supplier;
    }

    /** Creates a strategy. Each thread needs its own. */
    public IdleStrategy newStrategy() {
        return supplier.get();
    }
}

package io.fencegate.sequencer;

import io.fencegate.cluster.config.IdlePolicy;

/** How a sequencer node's threads wait when they have no work. */
public enum IdleMode {
    /** Sleeps for 1 ms. Uses little CPU time, but adds several milliseconds to each response. */
    SLEEP(IdlePolicy.SLEEP),
    /** Spins, yields, then sleeps for increasing periods of up to 1 ms. */
    BACKOFF(IdlePolicy.BACKOFF),

    /**
     * Sleeps until a datagram or another thread brings work. Falls back to {@link #BACKOFF} if Aeron is configured with
     * custom receive endpoints.
     */
    WAKE(IdlePolicy.WAKE),

    /** Yields without sleeping, which keeps four cores busy. */
    YIELD(IdlePolicy.YIELD),

    /** Busy-spins. The media driver, archive, consensus module and service each need a core. */
    SPIN(IdlePolicy.SPIN);

    private final IdlePolicy policy;

    IdleMode(final IdlePolicy policy) {
        this.policy = policy;
    }

    IdlePolicy policy() {
        return policy;
    }
}

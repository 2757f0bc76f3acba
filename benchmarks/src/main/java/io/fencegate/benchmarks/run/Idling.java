package io.fencegate.benchmarks.run;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** How both threads of a round trip wait. The system under test and its baseline use the same. */
public enum Idling {
    /** Never gives the core away; for two threads on two cores or more. */
    SPIN,
    /** Yields in each duty cycle without work. */
    YIELD,
    /** Sleeps for up to a millisecond, and so mostly measures the scheduler. */
    BACKOFF;

    /** Returns a strategy for one thread. */
    public IdleStrategy strategy() {
        return switch (this) {
            case SPIN -> BusySpinIdleStrategy.INSTANCE;
            case YIELD -> YieldingIdleStrategy.INSTANCE;
            case BACKOFF -> new BackoffIdleStrategy();
        };
    }

    /** Returns what suits this machine: two threads spin if each has a core. */
    public static Idling fitting() {
        return Runtime.getRuntime().availableProcessors() >= 2 ? SPIN : YIELD;
    }
}

package io.fencegate.benchmarks.run;

import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.driver.SystemUnderTest;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** How both threads of a round trip wait. The system under test and its baseline use the same. */
public enum Idling {
    /** Never gives the core away; for two threads on two cores or more. */
    SPIN,
    /** Yields in each duty cycle without work. */
    YIELD;

    /** Returns a strategy for one thread. */
    public IdleStrategy strategy() {
        return this == SPIN ? BusySpinIdleStrategy.INSTANCE : YieldingIdleStrategy.INSTANCE;
    }

    /** Returns a load driver that waits in this way. */
    public LoadDriver driver(final SystemUnderTest system, final Pace pace, final BooleanSupplier stopped) {
        return new LoadDriver(system, pace, strategy()::idle, stopped);
    }

    /** Returns this strategy if so many busy threads each have a core, and otherwise one that yields. */
    public Idling forThreads(final int threads) {
        return Runtime.getRuntime().availableProcessors() < threads ? YIELD : this;
    }

    /** Returns what suits this machine: two threads spin if each has a core. */
    public static Idling fitting() {
        return SPIN.forThreads(2);
    }
}

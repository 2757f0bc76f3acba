package io.fencegate.verification.simulator.seeds;

import io.fencegate.verification.simulator.plan.SimulationMode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Runs and checks consecutive seeds on several threads, until all have passed or one fails. Thread-safe. */
public final class SeedRun {
    private final SeedTotals totals = new SeedTotals();
    private final AtomicLong next;
    private final AtomicReference<CheckedRun> broken = new AtomicReference<>();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final List<Thread> threads = new ArrayList<>();
    private final long end;
    private final SimulationMode mode;

    /** Prepares {@code seeds} runs, starting with the seed {@code from}. */
    public SeedRun(final SimulationMode mode, final long from, final long seeds) {
        this.mode = mode;
        next = new AtomicLong(from);
        end = from + seeds;
    }

    /** Starts the threads, each of which runs one seed at a time. */
    public void start(final int threadCount) {
        for (int i = 0; i < threadCount; i++) {
            final Thread thread = new Thread(this::runSeeds, "seeds-" + i);
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    private void runSeeds() {
        try {
            long seed = next.getAndIncrement();
            while (seed < end && broken.get() == null && failure.get() == null) {
                final CheckedRun checked = CheckedRun.of(mode.plan(seed));
                totals.add(checked);
                if (checked.failure() != null) {
                    // The lower of two failed seeds is reported, so the result does not depend on the threads.
                    broken.accumulateAndGet(
                            checked,
                            (a, b) -> a == null
                                            || b.outcome().plan().seed()
                                                    < a.outcome().plan().seed()
                                    ? b
                                    : a);
                }
                seed = next.getAndIncrement();
            }
        } catch (final Throwable cause) {
            failure.set(cause);
        }
    }

    /** Waits up to a positive time for each thread, and returns whether all have ended. */
    public boolean await(final long timeMs) throws InterruptedException {
        for (final Thread thread : threads) {
            thread.join(timeMs);
            if (thread.isAlive()) {
                return false;
            }
        }
        if (failure.get() != null) {
            throw new IllegalStateException("internal error in the simulator", failure.get());
        }
        return true;
    }

    /** {@return the failed run with the lowest seed, or null} */
    public CheckedRun broken() {
        return broken.get();
    }

    /** {@return the sums over the finished runs} */
    public SeedTotals totals() {
        return totals;
    }
}

package io.fencegate.transport.idle;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Yields the core while that is cheap. Next to a thread that never blocks, a yield costs a whole time slice; after a
 * few such yields this class declines to yield for a while.
 *
 * <p>Not thread-safe; does not allocate.
 */
final class YieldBudget {
    /** A yield that takes longer has let another thread run. */
    static final long SWITCH_NS = TimeUnit.MICROSECONDS.toNanos(3);

    /** A yield that takes longer has cost a time slice. */
    static final long SLOW_YIELD_NS = TimeUnit.MICROSECONDS.toNanos(500);

    /**
     * This many fast yields make up for a slow one, which JIT compilation or garbage collection occasionally causes.
     */
    static final int SLOW_YIELD_DEBT = 32;

    static final int DEBT_MAX = 3 * SLOW_YIELD_DEBT;

    /**
     * Yields are tried again after this time, at the risk of one time slice. A JIT compiler often leaves the core that
     * soon. The time doubles until the slow yields are made up for.
     */
    static final long SUSPENSION_MIN_NS = TimeUnit.MILLISECONDS.toNanos(8);

    static final long SUSPENSION_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NanoClock clock;
    private final Runnable yielding;
    private long yieldAgainNs;
    private long suspensionNs = SUSPENSION_MIN_NS;
    private int debt;
    private boolean isCoreShared;

    YieldBudget(final NanoClock clock, final Runnable yielding) {
        this.clock = clock;
        this.yielding = yielding;
        yieldAgainNs = clock.nanoTime();
    }

    /** Returns whether another thread was waiting for this core at the last yield. */
    boolean isCoreShared() {
        return isCoreShared;
    }

    /** Returns false, without yielding, while yields are too slow. */
    boolean tryYield() {
        final long startNs = clock.nanoTime();
        if (startNs - yieldAgainNs < 0) {
            return false;
        }
        yielding.run();
        final long nowNs = clock.nanoTime();
        isCoreShared = nowNs - startNs > SWITCH_NS;
        debt = nowNs - startNs > SLOW_YIELD_NS ? Math.min(debt + SLOW_YIELD_DEBT, DEBT_MAX) : Math.max(debt - 1, 0);
        if (debt == DEBT_MAX) {
            yieldAgainNs = nowNs + suspensionNs;
            suspensionNs = Math.min(2 * suspensionNs, SUSPENSION_MAX_NS);
        } else if (debt == 0) {
            suspensionNs = SUSPENSION_MIN_NS;
        }
        return true;
    }
}

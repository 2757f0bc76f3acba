package io.fencegate.transport.idle;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * An idle strategy for a client or server that shares its core: it spins briefly, yields, and then parks for longer and
 * longer. It skips the yields while they prove slow.
 *
 * <p>A yield is the quickest way to a response if the peer is waiting for this core. But next to a thread that never
 * blocks, each yield gives away a whole time slice, whereas a parked thread is scheduled as soon as it wakes.
 *
 * <p>Not thread-safe; does not allocate.
 */
public final class AdaptiveBackoffIdleStrategy implements IdleStrategy {
    static final int SPINS_MAX = 10;
    static final int YIELDS_MAX = 20;

    /** The spins that replace the yields: about as long as those take on a free core. */
    static final int SPINS_WITHOUT_YIELDS_MAX = 100;

    private static final long PARK_MIN_NS = TimeUnit.MICROSECONDS.toNanos(1);

    private final YieldBudget budget;
    private final IdleStrategy parking;

    private int spins;
    private int yields;

    /**
     * Creates a strategy that starts with yields enabled.
     *
     * @param parkMaxNs the longest park, in nanoseconds, from 1,000
     */
    public AdaptiveBackoffIdleStrategy(final long parkMaxNs) {
        this(SystemNanoClock.INSTANCE, Thread::yield, new BackoffIdleStrategy(0, 0, PARK_MIN_NS, parkMaxNs));
    }

    AdaptiveBackoffIdleStrategy(final NanoClock clock, final Runnable yielding, final IdleStrategy parking) {
        budget = new YieldBudget(clock, yielding);
        this.parking = parking;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        if (spins >= SPINS_WITHOUT_YIELDS_MAX || yields >= YIELDS_MAX) {
            parking.idle();
        } else if (spins < SPINS_MAX || !tryYield()) {
            spins++;
            Thread.onSpinWait();
        }
    }

    @Override
    public void reset() {
        spins = 0;
        yields = 0;
        parking.reset();
    }

    private boolean tryYield() {
        if (!budget.tryYield()) {
            return false;
        }
        yields++;
        return true;
    }
}

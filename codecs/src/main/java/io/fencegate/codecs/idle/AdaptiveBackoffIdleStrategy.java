package io.fencegate.codecs.idle;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * How either end of the wire waits for the other one on a core that it shares: it spins shortly, yields, then sleeps longer and
 * longer; but it leaves out the yields while they turn out dear.
 *
 * <p>A yield is the quickest way to an answer where the other end waits for this very core. Where a thread does that never
 * rests, a yield hands it a whole time slice, milliseconds for every message, while a sleeper is let in when it wakes.
 *
 * <p>One thread; does not allocate.
 */
public final class AdaptiveBackoffIdleStrategy implements IdleStrategy {
    static final int SPINS_MAX = 10;
    static final int YIELDS_MAX = 20;

    /** Spins in the place of the yields: about as long as those take on a free core. */
    static final int SPINS_WITHOUT_YIELDS_MAX = 100;

    private static final long PARK_MIN_NS = TimeUnit.MICROSECONDS.toNanos(1);

    private final YieldBudget budget;
    private final IdleStrategy parking;

    private int spins;
    private int yields;

    /**
     * Begins by yielding.
     *
     * @param parkMaxNs longest sleep, in nanoseconds, from 1,000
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

package io.fencegate.transport.idle;

import org.agrona.concurrent.SystemNanoClock;

/**
 * The first part of a wait, in which a thread keeps its core: it spins for a few microseconds and then yields. It
 * yields at once while another thread waits for the core, because that may be the one that it waits for.
 *
 * <p>Not thread-safe; does not allocate.
 */
public final class SpinPhase {
    /** About two round trips over IPC between two cores. */
    private static final long SPIN_NS = 4_000;

    /**
     * The length of the phase while yields are too slow. It is short, because the peer may be waiting for this core.
     */
    private static final long SPIN_WITHOUT_YIELDS_NS = 20_000;

    private final YieldBudget budget = new YieldBudget(SystemNanoClock.INSTANCE, Thread::yield);
    private final long lengthNs;

    /** Creates a phase that lasts for {@code lengthNs}. */
    public SpinPhase(final long lengthNs) {
        this.lengthNs = lengthNs;
    }

    /** Returns whether another thread was waiting for this core at the last yield. */
    boolean isCoreShared() {
        return budget.isCoreShared();
    }

    /** Spins or yields once. Returns false, without waiting, if a wait of this age should sleep instead. */
    public boolean tryWait(final long waitedNs) {
        if (waitedNs >= lengthNs) {
            return false;
        }
        if ((waitedNs >= SPIN_NS || budget.isCoreShared()) && budget.tryYield()) {
            return true;
        }
        Thread.onSpinWait();
        return waitedNs < SPIN_WITHOUT_YIELDS_NS;
    }
}

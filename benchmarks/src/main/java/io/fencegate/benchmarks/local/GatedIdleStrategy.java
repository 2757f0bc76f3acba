package io.fencegate.benchmarks.local;

import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Idles as another strategy does while its gate is open, and sleeps for a millisecond at a time while it is closed. Two
 * spinning systems can so share a process, and only the one that is measured takes a core. One thread idles, and any
 * other may open and close the gate.
 */
public final class GatedIdleStrategy implements IdleStrategy {
    private static final long CLOSED_PARK_NS = 1_000_000;

    private final IdleStrategy idle;
    private volatile boolean isOpen = true;

    /** Creates it with the gate open. */
    public GatedIdleStrategy(final IdleStrategy idle) {
        this.idle = idle;
    }

    public void open(final boolean open) {
        isOpen = open;
    }

    @Override
    public void idle(final int workCount) {
        if (isOpen) {
            idle.idle(workCount);
        } else if (workCount == 0) {
            LockSupport.parkNanos(CLOSED_PARK_NS);
        }
    }

    @Override
    public void idle() {
        if (isOpen) {
            idle.idle();
        } else {
            LockSupport.parkNanos(CLOSED_PARK_NS);
        }
    }

    @Override
    public void reset() {
        idle.reset();
    }

    @Override
    public String alias() {
        return "gated-" + idle.alias();
    }
}

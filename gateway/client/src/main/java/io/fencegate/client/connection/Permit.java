package io.fencegate.client.connection;

import java.util.List;

/** One permit of a {@link FencedSemaphore}: a numbered slot, and the lock of that slot. Any thread may use or close it. */
public final class Permit implements AutoCloseable {
    private final int slot;

    /** The claim, if there is one, and then the slot's lock. */
    private final List<HeldLock> locks;

    Permit(final int slot, final List<HeldLock> locks) {
        this.slot = slot;
        this.locks = locks;
    }

    /** {@return the slot's number, from 0} */
    public int slot() {
        return slot;
    }

    /** {@return the slot's lock, with its token, and the log that the slot's earlier holders have written} */
    public HeldLock lock() {
        return locks.getLast();
    }

    /** Gives the permit back, as {@link HeldLock#close()} does. */
    @Override
    public void close() {
        HeldLock.closeAll(locks);
    }

    @Override
    public String toString() {
        return "Permit[" + lock() + "]";
    }
}

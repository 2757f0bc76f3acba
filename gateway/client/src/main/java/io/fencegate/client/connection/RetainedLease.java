package io.fencegate.client.connection;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps a lock's lease for work that may outlast the unlock, such as a database transaction.
 *
 * <p>After the unlock, the lease is renewed as before, and can still be lost. Only the thread that has called {@link
 * HeldLock#retain()} can acquire the lock, through the same connection. As with a reentrant acquire, the token, options
 * and callbacks stay those of the first acquire. An attempt that does not wait still fails within a minimum hold time.
 *
 * <p>Thread-safe. The end of the retaining thread has the effect of {@link #close()}.
 */
public final class RetainedLease implements AutoCloseable {
    private final Thread thread = Thread.currentThread();
    private final HeldLock held;
    private final AtomicBoolean isOpen;

    RetainedLease(final HeldLock held) {
        this.held = held;
        isOpen = new AtomicBoolean(held.tenure().retain(thread));
    }

    /** {@return whether this object is open and the lease is not lost, by this process's clock} */
    public boolean isHeld() {
        return isOpen.get() && held.tenure().hasLease();
    }

    /**
     * Like {@link #isHeld()}, but also asks the sequencer, as {@link HeldLock#isConfirmed()} does.
     *
     * @return whether the lease was held at some time during the call
     */
    public boolean isConfirmed() {
        return isHeld() && held.isLiveAtSource();
    }

    /** Releases the lease, unless it is still held or otherwise retained. A second call does nothing. */
    @Override
    public void close() {
        if (isOpen.getAndSet(false)) {
            held.tenure().stopRetaining(thread);
        }
    }
}

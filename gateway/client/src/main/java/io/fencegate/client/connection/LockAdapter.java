package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.lock.Tenure;
import io.fencegate.client.error.LockLostException;
import java.util.function.Supplier;

/**
 * Internal: a {@link FencedLock} that Fencegate's integrations adapt to the lock contract of another library.
 *
 * @hidden
 */
public abstract class LockAdapter extends FencedLock {
    /**
     * Creates another object for a lock.
     *
     * @param lock the lock, whose options and callbacks this object shares
     */
    protected LockAdapter(final FencedLock lock) {
        super(lock);
    }

    /**
     * Returns a view of this thread's tenure that outlasts the unlock.
     *
     * @return supplies why the lock was lost, even if only its release has shown that, or else null
     * @throws IllegalMonitorStateException if this thread has not acquired the lock
     */
    protected final Supplier<LockLostException> loss() {
        final Tenure tenure = tenure();
        return tenure::lossAfterRelease;
    }

    /**
     * Runs an action in the background once this thread's tenure is lost or released, by whatever call.
     *
     * @param action the action
     */
    protected final void onEnded(final Runnable action) {
        tenure().onEnded(action);
    }
}

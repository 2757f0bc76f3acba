package io.fencegate.sequencer.bootstrap;

import java.util.function.Supplier;

/**
 * How a host lets a new cluster form. {@link #get} returns why none may form now, or an empty string.
 *
 * <p>Any thread calls it.
 */
@FunctionalInterface
public interface BootstrapPolicy extends Supplier<String> {
    /** Stands for the grant delay of a cluster that is not restored. */
    long NO_RESTORE = -1;

    /** Returns the grant delay if the new cluster takes the place of a lost one, or else {@link #NO_RESTORE}. */
    default long restoreDelayMs() {
        return NO_RESTORE;
    }

    /** Reports the highest {@link #restoreDelayMs} of all members, before this node joins a bootstrap and afterwards. */
    default void onRestoreDelayOfAll(final long delayMs) {
        // Only a host of fencegate server is restored.
    }
}

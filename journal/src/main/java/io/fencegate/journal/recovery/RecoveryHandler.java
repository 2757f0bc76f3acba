package io.fencegate.journal.recovery;

/** Receives the recovered state, on the thread that opens the journal. */
public interface RecoveryHandler {
    /** Called once the writer lock is held, before an existing journal is read. Not called for a new journal. */
    void onRecovering();

    /**
     * Called once everything is read and verified, before the first {@link #onResource}.
     *
     * @param resources the number of handles, including vacant ones
     * @param nameBytes the total length of their names
     */
    default void onRecovered(final int resources, final long nameBytes) {
        // Only handlers with a fixed capacity need the totals.
    }

    /**
     * Called after {@link #onRecovered} if the recovered offsets are final. A journal that starts a new generation is
     * numbered from then on, whether or not this is called.
     */
    default void onNumbered() {
        // Only a member of a replicated gateway can have provisional offsets.
    }

    /**
     * Called for each resource, in handle order.
     *
     * @param resource a reused view, valid only during this call
     */
    void onResource(FenceState resource);
}

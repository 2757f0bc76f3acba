package io.fencegate.storage.durability;

/** A log that the event loop appends to and the agent syncs. */
interface SyncStream {
    /** Returns the offset or position appended so far, which never decreases. */
    long appended();

    /** Returns the offset or position that is on disk, which never decreases. */
    long synced();

    /**
     * Syncs everything appended so far.
     *
     * @throws java.io.UncheckedIOException if that fails; the state on disk is then unknown, and the process must stop
     */
    void sync();
}

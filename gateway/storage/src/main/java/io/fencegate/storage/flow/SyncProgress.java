package io.fencegate.storage.flow;

/** How much of the journal and the fence log is durable. Called by the event loop, while another thread syncs. */
public interface SyncProgress {
    /** Requests a sync of the journal up to this position. Called only if responses wait for syncs. */
    void requestSync(long position);

    /** Returns the highest journal position known to be durable, which never decreases. */
    long syncedPosition();

    /** Returns the offset before which the fence log is durable, which never decreases. */
    long fenceOffsetSynced();
}

package io.fencegate.sequencer.snapshot;

import io.fencegate.core.grant.Partition;
import io.fencegate.core.lease.command.Label;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Progress;
import io.fencegate.sequencer.bootstrap.SealKeyState;

/**
 * Receives the parts of a snapshot other than the lease table's state.
 *
 * <p>Called by the thread that loads the snapshot.
 */
public interface SnapshotHandler {
    /**
     * Receives the first record.
     *
     * @param logPosition the log position at which the snapshot was taken
     * @param timerId the tick timer's last ID
     * @param timerIsRunning whether that timer was scheduled
     */
    void onBegin(long logPosition, long timerId, boolean timerIsRunning);

    /** Receives the bootstrap state. The configuration's digest is meaningful only if the cluster was bootstrapped. */
    void onBootstrap(boolean isBootstrapped, long digest);

    /** Receives the live seal keys. */
    void onKeys(SealKeyState keys);

    /** Receives a client's route to its cluster session. */
    void onRoute(long clientId, long sessionId);

    /** Reports that the snapshot is complete and verified, so its contents can take effect. */
    void onComplete();

    /** Receives the cluster's feature level. Not called for level 1. */
    default void onFeatureLevel(final int level) {}

    /** Receives a client's label. Called only from feature level 3. */
    default void onClientLabel(final long clientId, final Label label) {}

    /** Receives a session's last {@code Identify}. Called only from feature level 3. */
    default void onSessionLabel(final long sessionId, final long clientId, final Label label) {}

    /** Receives the state of the registry of journals. Called only from feature level 4. */
    default void onRegistry(final long revision, final boolean hasGaps) {}

    /** Receives an entry of the registry. Called only from feature level 4. */
    default void onJournal(final JournalEntry entry) {}

    /** Receives what the servers of an entry have reported. Called only from feature level 6. */
    default void onProgress(final Partition partition, final Progress progress) {}

    /** Reports that an entry was removed from the registry. Called only from feature level 6. */
    default void onForgotten() {}

    /** Receives what is added to each Raft term, and the plan that has retired the cluster or 0. Called only from feature level 7. */
    default void onEpoch(final long termBase, final long retiredFor) {}
}

package io.fencegate.sequencer.service;

import io.fencegate.cluster.NodeListener;
import java.nio.file.Path;

/** Receives a sequencer node's failure, its progress notices, and the evidence of a rollback. */
@FunctionalInterface
public interface StopListener extends NodeListener {
    /** Receives the directory of a node's media driver after each launch and restart. */
    default void onDriverLaunched(final Path aeronDirectory) {
        // Only a server protects the directory.
    }

    /** Returns whether evidence proves a rollback. The result must be the same in a replay. */
    default boolean isProof(final RollbackEvidence evidence) {
        return true;
    }

    /**
     * Reports the first proof that the sequencer was rolled back. The node applies no later entry until this returns.
     *
     * @param evidence the proof
     * @return false if the node's next start must report it again
     */
    default boolean onRollback(final RollbackEvidence evidence) {
        return true;
    }

    /** Follows {@link #onRollback} if a replay has found the proof. The node has not served since its start. */
    default void onRollbackReplayed() {
        // Only a listener that stops at a proof has anything to do.
    }
}

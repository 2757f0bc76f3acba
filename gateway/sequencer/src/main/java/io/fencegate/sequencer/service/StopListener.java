package io.fencegate.sequencer.service;

/**
 * Public API: receives a sequencer node's fatal errors and progress notices. A server process normally prints a fatal
 * error and exits.
 *
 * <p>Callbacks run on the thread that detected the event and must not close the node.
 */
@FunctionalInterface
public interface StopListener {
    /** Why a node stopped. */
    enum StopReason {
        /**
         * The node's settings conflict with the cluster's, or its directory is outdated or belongs to another cluster.
         * Correct this before restarting.
         */
        CONFIGURATION,
        /** The node lacks a seal key that the cluster uses. Add it to the key file before restarting. */
        KEY_MISSING,
        /** The replicated state machine failed, or a recording is damaged. A restart replays the same log. */
        IMPOSSIBLE_STATE,
        /** A component, such as the media driver or consensus module, terminated or failed to start. */
        CLUSTER_LOST
    }

    /**
     * Reports that a node has failed. Called at most once per node, and not for a normal close.
     *
     * @param memberId the node's member ID
     * @param reason the category of the failure
     * @param message a one-line, human-readable message
     * @param cause the exception, or null if there is none
     */
    void onStopped(int memberId, StopReason reason, String message, Throwable cause);

    /**
     * Reports start-up progress, a role change, a revoke or a non-fatal error. Does nothing by default.
     *
     * @param memberId the node's member ID
     * @param message a one-line, human-readable message
     */
    default void onProgress(final int memberId, final String message) {
        // Progress is optional.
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

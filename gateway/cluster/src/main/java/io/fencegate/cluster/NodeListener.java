package io.fencegate.cluster;

/**
 * Receives a node's failure and progress notices, on the thread that detected them. Callbacks must not close the node.
 */
@FunctionalInterface
public interface NodeListener {
    /** Why a node stopped. */
    enum Reason {
        /** The node's settings or keys conflict with the cluster's, or its directory belongs to another cluster. */
        CONFIGURATION,
        /**
         * The node's directory was rolled back, or the others have purged log that it lacks. Close the node,
         * {@link ClusterNode#setAside} and launch again.
         */
        DIRECTORY_OUTDATED,
        /** A recording is corrupt. Close the node, {@link ClusterNode#setAside} and launch again. */
        FILE_DAMAGED,
        /** The service's state no longer matches the log. Close the node and launch it again. */
        RESTART_REQUIRED,
        /** A callback of the service threw, or a sync failed. The cause is the exception. */
        SERVICE_FAILED,
        /**
         * A component, such as the media driver or consensus module, terminated or failed. Launching again may suffice.
         */
        COMPONENT_LOST
    }

    /**
     * Reports that a node has failed. Called at most once per node, and not for a normal close.
     *
     * @param memberId the node's member ID
     * @param reason the category of the failure
     * @param message a one-line message
     * @param cause the exception, or null if there is none
     */
    void onStopped(int memberId, Reason reason, String message, Throwable cause);

    /** Reports start-up progress or a non-fatal error in one line. */
    default void onProgress(final int memberId, final String message) {
        // Progress is optional.
    }
}

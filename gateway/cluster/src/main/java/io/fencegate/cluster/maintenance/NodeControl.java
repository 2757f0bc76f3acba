package io.fencegate.cluster.maintenance;

import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ConsensusModule;

/**
 * The maintenance agent's interface to its node: starts components and receives events. All messages are one line of
 * text for the operator.
 *
 * <p>Called by the maintenance thread.
 */
public interface NodeControl {
    /**
     * Starts the consensus module and the service, after which the node votes. Returns the module's context.
     *
     * @param keepAlive runs on the calling thread meanwhile, because a busy host can take longer than a client's timeout
     */
    ConsensusModule.Context startConsensus(Runnable keepAlive);

    /** Starts copying the leader's newest snapshot, and the log after it, into this node's directory. */
    ClusterBackup startCopy();

    /** {@return the progress of the node's service} */
    ServiceProgress progress();

    /** Returns the number of errors in the node's components since it started, excluding warnings. */
    long errors();

    /** Returns the number of datagrams that have failed the checks of sealing. */
    long datagramsDropped();

    /** Called on each maintenance tick, by default at least once a second. */
    void onTick();

    /** Reports that the node must stop, because its directory or login settings conflict with the cluster's. */
    void onRefused(String message);

    /** Reports that the node must stop, because it was rolled back or the others have purged log that it lacks. */
    void onOutdated(String message);

    /** Reports that the maintenance agent has terminated. Unless the node is closing, this is fatal. */
    void onTerminated();

    /** Reports progress, such as what the node is waiting for. */
    void onProgress(String message);
}

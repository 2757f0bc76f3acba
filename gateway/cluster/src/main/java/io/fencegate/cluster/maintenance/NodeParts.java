package io.fencegate.cluster.maintenance;

import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ConsensusModule;

/**
 * The parts of a node that its maintenance agent starts, and those who want to know.
 *
 * <p>Called by the maintenance thread.
 */
public interface NodeParts {
    /**
     * Starts consensus module and service: from now on the node votes.
     *
     * @return the running module's context
     */
    ConsensusModule.Context startConsensus();

    /**
     * Starts to copy the leader's newest snapshot, and its log from there on, into this node's directory.
     *
     * @return the running copy
     */
    ClusterBackup startCopy();

    /** {@return the progress of the node's service} */
    ServiceProgress progress();

    /** What went wrong in the node's parts, without warnings. @return the count since its start */
    long errors();

    /** Time went by: about a second, or less. */
    void onTick();

    /**
     * The node can not go on.
     *
     * @param fact one line for people
     */
    void onRefused(String fact);

    /**
     * The node cannot go on, because the other members have purged log that it lacks.
     *
     * @param fact a one-line message
     */
    void onOutdated(String fact);

    /** The maintenance agent ended: with the node, or by itself, which the node does not survive. */
    void onEnded();

    /**
     * The node waits for others, or goes on.
     *
     * @param fact one line for people
     */
    void onProgress(String fact);
}

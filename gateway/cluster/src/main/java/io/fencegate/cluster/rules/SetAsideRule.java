package io.fencegate.cluster.rules;

/**
 * Decides when a member may give up its Raft log. It stops first and queries its peers afterwards, so of two members
 * that decide at the same time, at least one sees that the other is down. A majority therefore always keeps its log.
 */
public final class SetAsideRule {
    private SetAsideRule() {}

    /**
     * Decides for a member that has stopped.
     *
     * @param runningPeers the other members that run, with a log and a journal that have passed their checks
     * @param members the size of the cluster
     * @return whether those others are a majority of the cluster
     */
    public static boolean mayGiveUpLog(final long runningPeers, final int members) {
        return runningPeers > members / 2;
    }
}

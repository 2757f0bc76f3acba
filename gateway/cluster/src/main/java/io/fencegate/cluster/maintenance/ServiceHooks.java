package io.fencegate.cluster.maintenance;

import io.fencegate.cluster.membership.StatusExchange;

/** The maintenance thread's queries and notifications for a hosted service. No method may block for long. */
public interface ServiceHooks {
    /** {@return the highest feature level that this node supports, from 1} */
    default int featureLevel() {
        return StatusExchange.FEATURE_LEVEL_INITIAL;
    }

    /** {@return the lowest feature level that another member may report; this node does not start beside a lower one} */
    default int featureLevelMin() {
        return StatusExchange.FEATURE_LEVEL_INITIAL;
    }

    /** Reports the highest feature level that all members support, or 1 while one is silent. */
    default void onFeatureLevelOfAll(final int level) {
        // A service with one level has nothing to enable.
    }

    /** Reports the lowest feature level in the latest statuses, however old. It is first called before Raft starts. */
    default void onFeatureLevelOfHeard(final int level) {
        // A service with one level has nothing to enable.
    }

    /** {@return a number from 0 that this member proposes for a new cluster; the highest of all members counts} */
    default int bootstrapValue() {
        return 0;
    }

    /** {@return why this member, while it has no log, lets no new cluster form; empty if it does} */
    default String bootstrapObstacle() {
        return "";
    }

    /** Reports the highest {@link #bootstrapValue} of any member. It is first called before Raft starts. */
    default void onBootstrapValueOfAll(final int value) {
        // A service without such a value has nothing to agree on.
    }

    /** {@return whether the service can process commands; the node is not ready until then} */
    default boolean isBootstrapped() {
        return true;
    }

    /** {@return whether clients must log in; a node that requires no login does not start if another member does} */
    default boolean isLoginRequired() {
        return false;
    }

    /**
     * Returns whether a leader steps down when a follower has voted in a later term. If so, a reseeding node waits for
     * the log of the latest term, and so cannot mistake a deposed leader's log for it. Otherwise that wait might never
     * end.
     */
    default boolean stepsDownAtLaterVote() {
        return false;
    }

    /**
     * Returns whether no later leader can lack this committed position. The leader takes a snapshot only once the
     * previous one is permanent, so the log is never purged up to an entry that is then lost.
     */
    default boolean isPermanent(final long logPosition) {
        return true;
    }

    /** Called about once a second, for example to reload credentials. */
    default void onMaintenanceTick() {
        // Periodic work is optional.
    }
}

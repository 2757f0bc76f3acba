package io.fencegate.cluster.maintenance;

import io.fencegate.cluster.membership.StatusExchange;

/** The maintenance thread's queries and notifications for a hosted service. No method may block for long. */
public interface ServiceHooks {
    /** {@return the highest feature level that this node supports, from 1} */
    default int featureLevel() {
        return StatusExchange.FEATURE_LEVEL_INITIAL;
    }

    /** Reports the highest feature level that all members support, or 1 while one is silent. */
    default void onFeatureLevelOfAll(final int level) {
        // A service with one level has nothing to enable.
    }

    /**
     * Reports the lowest feature level in the members' latest statuses, however old.
     *
     * @param level 1 until each member has sent one
     * @param levelOfHeard without the members that have sent none
     */
    default void onFeatureLevelReported(final int level, final int levelOfHeard) {
        // A service with one level has nothing to enable.
    }

    /** {@return a number from 0 that this member proposes for a new cluster; the highest of all members counts} */
    default int bootstrapValue() {
        return 0;
    }

    /** {@return whether a member that supports this feature level would honour this member's {@link #bootstrapValue}} */
    default boolean mayBootstrapWith(final int featureLevel) {
        return true;
    }

    /** {@return why this member, while it has no log, lets no new cluster form; empty if it does} */
    default String bootstrapObstacle() {
        return "";
    }

    /** Reports the highest {@link #bootstrapValue} of any member. It is first called before Raft starts. */
    default void onBootstrapValueOfAll(final int value) {
        // A service without such a value has nothing to agree on.
    }

    /** {@return whether every member replaces an outdated directory by itself; if not, the log budget is ignored} */
    default boolean canAllReseed() {
        return true;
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

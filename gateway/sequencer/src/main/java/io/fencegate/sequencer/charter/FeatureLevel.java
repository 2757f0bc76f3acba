package io.fencegate.sequencer.charter;

import io.aeron.cluster.service.Cluster;
import io.fencegate.codecs.WireLimits;
import io.fencegate.sequencer.counters.SequencerCounters;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Which rules and commands the cluster applies. The level only rises, by an entry in the log, so all members switch at the same
 * position, and a replay applies each entry by the rules that held when it was written.
 *
 * <p>The entry is a timer whose id carries the level. A node schedules it once it has heard that every member supports that
 * level; only the leader's timers reach the log, and clients cannot forge one.
 *
 * <p>The service container's thread.
 */
public final class FeatureLevel {
    /** The rules of the first release, with which every log begins. */
    public static final int INITIAL = 1;

    /** A lease goes to the first waiter that has a session. */
    public static final int CONNECTED_WAITERS_FIRST = 2;

    /** Snapshots store the holders' labels. */
    public static final int HOLDER_LABELS = 3;

    /** The highest level that this release can apply. */
    public static final int SUPPORTED = HOLDER_LABELS;

    /** The newest wire version of commands at each level, from {@link #INITIAL} on. */
    private static final int[] WIRE_VERSIONS = {1, 1, 1};

    /** Above every id of the tick timer; those of a {@link FoundingTimer} are negative. */
    private static final long TIMER_BASE = 1L << 62;

    private final SequencerCounters counters;
    private int level = INITIAL;
    private int proposed = INITIAL;

    /** Begins at the initial level. @param counters that show the level, and report what all members support */
    public FeatureLevel(final SequencerCounters counters) {
        this.counters = counters;
    }

    /** Whether a timer raises the level. @param timerId from the log @return true for {@link #onFired} */
    public static boolean isTimer(final long timerId) {
        return timerId > TIMER_BASE + INITIAL && timerId <= TIMER_BASE + Short.MAX_VALUE;
    }

    /** The level in effect. @return from {@link #INITIAL} */
    public int level() {
        return level;
    }

    /** The newest wire version that is applied. @return commands of newer ones are refused */
    public int wireVersion() {
        return WIRE_VERSIONS[level - INITIAL];
    }

    /** A new term begins, which may have lost the proposal. */
    public void onNewTerm() {
        proposed = level;
    }

    /**
     * Proposes the level that all members support, if it is higher.
     *
     * @param cluster that schedules the timer
     * @param timestamp of the entry that is being applied
     */
    public void propose(final Cluster cluster, final long timestamp) {
        final int common = counters.featureLevelOfAll();
        if (common > Math.max(level, proposed)) {
            proposed = common;
            FoundingTimer.schedule(cluster, TIMER_BASE + common, timestamp);
        }
    }

    /**
     * Applies a proposal from the log.
     *
     * @param cluster of the node
     * @param timerId for which {@link #isTimer} holds
     * @throws UnfitNodeException if this release does not support the level
     */
    public void onFired(final Cluster cluster, final long timerId) {
        final boolean wasInitial = level == INITIAL;
        raise(Math.toIntExact(timerId - TIMER_BASE));
        if (wasInitial) {
            stopFirstRelease(cluster);
        }
    }

    /**
     * Raises the level; a lower one changes nothing.
     *
     * @param logged from the log or a snapshot
     * @throws UnfitNodeException if this release does not support it
     */
    public void raise(final int logged) {
        if (logged > SUPPORTED) {
            throw new UnfitNodeException(
                    UnfitNodeException.Difference.CHARTER,
                    "the cluster uses features that this release cannot apply: featureLevel=" + logged + " supported="
                            + SUPPORTED + "; upgrade this node to the release of the other members");
        }
        level = Math.max(level, logged);
        counters.onFeatureLevel(level);
    }

    /**
     * The first release ignores unknown timers, and after a downgrade would go on by the old rules. It stops at a message that
     * belongs to no client session, so one is logged.
     */
    private static void stopFirstRelease(final Cluster cluster) {
        final UnsafeBuffer empty = new UnsafeBuffer(new byte[WireLimits.HEADER_LENGTH]);
        while (cluster.offer(empty, 0, empty.capacity()) < 0) {
            cluster.idleStrategy().idle();
        }
    }
}

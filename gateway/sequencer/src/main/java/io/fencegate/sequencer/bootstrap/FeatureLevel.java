package io.fencegate.sequencer.bootstrap;

import io.aeron.cluster.service.Cluster;
import io.fencegate.cluster.IncompatibleNodeException;
import io.fencegate.codecs.WireLimits;
import io.fencegate.sequencer.counters.SequencerCounters;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Selects the rules and commands that the cluster applies. The level only rises, by an entry in the log. All members
 * therefore switch at the same position, and a replay applies each entry under the rules in effect when it was written.
 *
 * <p>The entry is a timer whose ID carries the level. A node schedules it once every member has reported support for
 * that level. Only the leader's timers reach the log, and clients cannot forge one. A new log records its level before
 * its bootstrap.
 *
 * <p>Runs on the service thread.
 */
public final class FeatureLevel {
    /** The rules of the first release. A log has this level until it records another. */
    public static final int INITIAL = 1;

    /** A lease goes to the first waiter that has a session. */
    public static final int CONNECTED_WAITERS_FIRST = 2;

    /** Snapshots store the holders' labels. */
    public static final int HOLDER_LABELS = 3;

    /** The sequencer records which journal serves each partition. */
    public static final int JOURNAL_REGISTRY = 4;

    /** A holder can release at a later time, and ask when the previous lease ended. */
    public static final int TIMED_RELEASE = 5;

    /** Gateways check in, and the registry stores their progress. */
    public static final int CHECK_INS = 6;

    /** Many clients can share a session, waiters need not repeat, and idle clients make room for new ones. */
    public static final int SHARED_SESSIONS = 7;

    /** A host can be replaced, and the cluster can be retired for a resize. */
    public static final int HOST_CHANGES = 7;

    /** The tokens after a restore keep pace with the clock, and an operator can change a running grant delay. */
    public static final int CLOCK_TOKENS = 8;

    /** The nodes refuse each other's traffic unless it is sealed. */
    public static final int SEALED = 8;

    /** Gateways enforce the access rules, which gain the rights to read and write, and sessions name their secret. */
    public static final int GATEWAY_RULES = 8;

    /** A release can be settled, and the next grant then has its mark. */
    public static final int SETTLED_RELEASES = 8;

    /** The highest level that this release can apply. */
    public static final int SUPPORTED = CLOCK_TOKENS;

    /** The level of 0.5.0: the lowest that an operator can hold, and that another member may report. */
    public static final int HELD_MIN = HOST_CHANGES;

    /** The newest wire version of commands at each level, starting with {@link #INITIAL}. */
    private static final int[] WIRE_VERSIONS = {1, 1, 1, 2, 3, 4, 5, 6};

    /** Greater than every tick timer ID. The IDs of a {@link BootstrapTimer} are negative. */
    private static final long TIMER_BASE = 1L << 62;

    private final SequencerCounters counters;
    private int level = INITIAL;
    private int proposed = INITIAL;
    private int proposedForNewLog = INITIAL;

    /** Starts at the initial level. The counters publish the level, and supply the one that all members support. */
    public FeatureLevel(final SequencerCounters counters) {
        this.counters = counters;
    }

    /** Returns whether a timer raises the level, and so belongs to {@link #onFired}. */
    public static boolean isTimer(final long timerId) {
        return timerId > TIMER_BASE + INITIAL && timerId <= TIMER_BASE + Short.MAX_VALUE;
    }

    /** Returns the level in effect, at least {@link #INITIAL}. */
    public int level() {
        return level;
    }

    /** Returns the newest wire version that this level allows. Commands of newer versions are refused. */
    public int wireVersion() {
        return WIRE_VERSIONS[level - INITIAL];
    }

    /** Allows a new proposal, because the previous one may have been lost with the old leader. */
    public void onNewTerm() {
        proposed = level;
    }

    /** Proposes the level that all members support, if it is higher. The timestamp is that of the current log entry. */
    public void propose(final Cluster cluster, final long timestamp) {
        final int common = counters.featureLevelOfAll();
        if (common > Math.max(level, proposed)) {
            proposed = common;
            BootstrapTimer.schedule(cluster, TIMER_BASE + common, timestamp);
        }
    }

    /**
     * Proposes the level of a log that is not bootstrapped yet. A member that has sent no status does not hold it down.
     *
     * @return false if the log has that level already
     */
    public boolean proposeForNewLog(final Cluster cluster, final long timestamp) {
        withdraw(cluster);
        final int heard = counters.featureLevelOfHeard();
        if (heard <= level) {
            return false;
        }
        proposed = heard;
        proposedForNewLog = heard;
        BootstrapTimer.schedule(cluster, TIMER_BASE + heard, timestamp);
        return true;
    }

    /**
     * Withdraws a proposal for a new log that the leader has not made, as in the replay of an older log. From now on every
     * member must agree.
     */
    public void onBootstrapped(final Cluster cluster) {
        withdraw(cluster);
    }

    /**
     * Applies a proposal from the log.
     *
     * @param timerId an ID for which {@link #isTimer} is true
     * @throws IncompatibleNodeException if this release does not support the level
     */
    public void onFired(final Cluster cluster, final long timerId) {
        final boolean wasInitial = level == INITIAL;
        raise(Math.toIntExact(timerId - TIMER_BASE));
        if (wasInitial) {
            stopFirstRelease(cluster);
        }
    }

    /**
     * Raises the level to one from the log or a snapshot. A lower level is ignored.
     *
     * @throws IncompatibleNodeException if this release does not support the level
     */
    public void raise(final int logged) {
        if (logged > SUPPORTED) {
            throw new IncompatibleNodeException(
                    "the cluster uses features that this release cannot apply: featureLevel=" + logged + " supported="
                            + SUPPORTED + "; upgrade this node to the release of the other members");
        }
        level = Math.max(level, logged);
        counters.onFeatureLevel(level);
    }

    private void withdraw(final Cluster cluster) {
        if (proposedForNewLog > level) {
            BootstrapTimer.cancel(cluster, TIMER_BASE + proposedForNewLog);
            proposed = level;
        }
        proposedForNewLog = INITIAL;
    }

    /**
     * The first release ignores unknown timers, so after a downgrade it would continue under the old rules. It does
     * stop at a message without a client session, so this logs one. Stored logs have it, and every node must offer it.
     */
    private static void stopFirstRelease(final Cluster cluster) {
        final UnsafeBuffer empty = new UnsafeBuffer(new byte[WireLimits.HEADER_LENGTH]);
        while (cluster.offer(empty, 0, empty.capacity()) < 0) {
            cluster.idleStrategy().idle();
        }
    }
}

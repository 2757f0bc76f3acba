package io.fencegate.sequencer.bootstrap;

import io.aeron.cluster.service.Cluster;
import io.fencegate.cluster.IncompatibleNodeException;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.sequencer.counters.SequencerCounters;
import java.util.stream.IntStream;

/**
 * Records the bootstrap configuration in the log, once per cluster. At the start of each term until then, every node
 * schedules a {@link BootstrapTimer} that carries the digest of its own configuration. Only the leader's timer reaches
 * the log, where every node compares it with its own digest. The first such entry counts, and later ones are ignored.
 *
 * <p>The timer's value is the digest plus the grant delay. No command can therefore precede the delay, and a release
 * that does not know it stops as it does for another digest.
 *
 * <p>A restored cluster adds {@link #RESTORING} too, and then grants nothing until {@link #onRestored}. Its snapshots
 * carry that state in the digest, so an earlier release stops at them as well.
 *
 * <p>Its state comes only from the log. Runs on the service thread.
 */
public final class BootstrapTracker {
    /** The bit above every grant delay that marks the bootstrap of a restored cluster. */
    public static final int RESTORING = 1 << 30;

    private static final long RESTORING_IN_DIGEST = 1L << BootstrapTimer.VALUE_BITS;

    private final BootstrapConfig config;
    private final SequencerCounters counters;
    private final long digest;
    private long timerId;
    private boolean isBootstrapped;
    private boolean isRestoring;

    public BootstrapTracker(final BootstrapConfig config, final SequencerCounters counters) {
        this.config = config;
        this.counters = counters;
        digest = config.digest();
        timerId = BootstrapTimer.CONFIG.id(digest);
    }

    /** Returns whether the log has recorded the bootstrap configuration. */
    public boolean isBootstrapped() {
        return isBootstrapped;
    }

    /** Returns the digest for a snapshot, which {@link #restore} takes. */
    public long storedDigest() {
        return isRestoring ? digest | RESTORING_IN_DIGEST : digest;
    }

    /** Returns whether the cluster takes the place of a lost one, and still lacks its rules or its token floor. */
    public boolean isRestoring() {
        return isRestoring;
    }

    /** Ends the state that {@link #isRestoring} reports. */
    public void onRestored() {
        setRestoring(false);
    }

    /** Proposes this node's configuration and the members' longest grant delay, unless the cluster is already bootstrapped. */
    public void propose(final Cluster cluster, final long timestamp) {
        if (isBootstrapped) {
            return;
        }
        final long proposal = BootstrapTimer.CONFIG.id(digest + counters.grantDelayWantedMs());
        if (proposal != timerId) {
            BootstrapTimer.cancel(cluster, timerId);
            timerId = proposal;
        }
        BootstrapTimer.schedule(cluster, timerId, timestamp);
    }

    /**
     * Applies a bootstrap timer from the log, which any leader may have scheduled.
     *
     * @return the grant delay in milliseconds; 0 if there is none, or the timer was ignored
     * @throws IncompatibleNodeException if it bootstraps the cluster with a configuration that differs from this node's
     */
    public long onFired(final Cluster cluster, final long firedId) {
        if (isBootstrapped) {
            counters.increment(SequencerCounter.BOOTSTRAPS_IGNORED);
            return 0;
        }
        final long value = BootstrapTimer.value(firedId - digest);
        final long delayMs = value & ~RESTORING;
        if (delayMs > LeaseSettings.GRANT_DELAY_MAX_MS) {
            throw mismatchError();
        }
        setRestoring(value != delayMs);
        markBootstrapped();
        // A later term may have scheduled this node's timer again.
        BootstrapTimer.cancel(cluster, timerId);
        return delayMs;
    }

    /**
     * Restores the state from a snapshot.
     *
     * @throws IncompatibleNodeException if the snapshot's bootstrap configuration differs from this node's
     */
    public void restore(final boolean wasBootstrapped, final long storedDigest) {
        if (wasBootstrapped) {
            if ((storedDigest & ~RESTORING_IN_DIGEST) != digest) {
                throw mismatchError();
            }
            setRestoring(storedDigest != digest);
            markBootstrapped();
        }
    }

    /** Returns this node's digest for one whose configuration differs only in the number of members, else that one. */
    public long resized(final long storedDigest) {
        final boolean isResized = IntStream.of(1, 3, 5)
                .anyMatch(members ->
                        new BootstrapConfig(members, config.tickMs(), config.limits()).digest() == storedDigest);
        return isResized ? digest : storedDigest;
    }

    /** Returns the exception for a configuration mismatch. Its message lists this node's values. */
    public IncompatibleNodeException mismatchError() {
        return new IncompatibleNodeException(
                "this node's settings differ from the cluster's bootstrap configuration: " + config
                        + "; use the same settings as the other nodes, or create a new cluster. To change the"
                        + " limits of an existing cluster, use fencegate limits");
    }

    private void setRestoring(final boolean value) {
        isRestoring = value;
        counters.onRestoring(value);
    }

    private void markBootstrapped() {
        isBootstrapped = true;
        counters.onFounded();
    }
}

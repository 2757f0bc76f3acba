package io.fencegate.sequencer.bootstrap;

import io.aeron.cluster.service.Cluster;
import io.fencegate.sequencer.bootstrap.IncompatibleNodeException.Mismatch;
import io.fencegate.sequencer.counters.SequencerCounters;

/**
 * Records the bootstrap configuration in the log, once per cluster. At the start of each term until then, every node
 * schedules a {@link BootstrapTimer} that carries the digest of its own configuration. Only the leader's timer reaches
 * the log, where every node compares it with its own digest. The first such entry counts, and later ones are ignored.
 *
 * <p>Its state comes only from the log. Runs on the service thread.
 */
public final class BootstrapTracker {
    private final BootstrapConfig config;
    private final SequencerCounters counters;
    private final long timerId;
    private boolean isBootstrapped;

    public BootstrapTracker(final BootstrapConfig config, final SequencerCounters counters) {
        this.config = config;
        this.counters = counters;
        timerId = BootstrapTimer.CONFIG.id(config.digest());
    }

    /** Returns whether the log has recorded the bootstrap configuration. */
    public boolean isBootstrapped() {
        return isBootstrapped;
    }

    /** Returns the 62-bit digest of this node's configuration, which equals the cluster's after bootstrap. */
    public long digest() {
        return BootstrapTimer.value(timerId);
    }

    /** Proposes this node's configuration, unless the cluster is already bootstrapped. */
    public void onNewTerm(final Cluster cluster, final long timestamp) {
        if (!isBootstrapped) {
            BootstrapTimer.schedule(cluster, timerId, timestamp);
        }
    }

    /**
     * Applies a bootstrap timer from the log, which any leader may have scheduled.
     *
     * @throws IncompatibleNodeException if it bootstraps the cluster with a configuration that differs from this node's
     */
    public void onFired(final Cluster cluster, final long firedId) {
        if (isBootstrapped) {
            counters.onFoundingIgnored();
            return;
        }
        checkDigest(BootstrapTimer.value(firedId));
        markBootstrapped();
        // A later term may have scheduled this node's timer again.
        BootstrapTimer.cancel(cluster, timerId);
    }

    /**
     * Restores the state from a snapshot.
     *
     * @throws IncompatibleNodeException if the snapshot's bootstrap configuration differs from this node's
     */
    public void restore(final boolean wasBootstrapped, final long digest) {
        if (wasBootstrapped) {
            checkDigest(digest);
            markBootstrapped();
        }
    }

    /** Returns the exception for a configuration mismatch. Its message lists this node's values. */
    public IncompatibleNodeException mismatchError() {
        return new IncompatibleNodeException(
                Mismatch.CONFIGURATION,
                "this node's settings differ from the cluster's bootstrap configuration: " + config
                        + "; use the same settings as the other nodes, or create a new cluster. To change the"
                        + " limits of an existing cluster, use fencegate limits");
    }

    private void checkDigest(final long digest) {
        if (digest != digest()) {
            throw mismatchError();
        }
    }

    private void markBootstrapped() {
        isBootstrapped = true;
        counters.onFounded();
    }
}

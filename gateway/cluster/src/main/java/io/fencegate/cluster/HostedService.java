package io.fencegate.cluster;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.security.AuthenticatorSupplier;
import io.fencegate.cluster.maintenance.ServiceHooks;
import io.fencegate.cluster.maintenance.ServiceProgress;
import io.fencegate.transport.idle.ParkSignal;
import io.fencegate.transport.idle.WakeSignal;

/** The service that a {@link ClusterNode} runs. Unless a method declared here says otherwise, the node calls it at most once. */
public interface HostedService extends ServiceHooks {
    /**
     * Returns the replicated service. Anything that it throws stops the node. Its {@code onStart} may block, and the
     * node does not vote until it returns; it should give up once {@link ClusterNode#isStopped()}.
     */
    ClusteredService service();

    /**
     * {@return the authenticators of sessions; they must accept negative session IDs, which are members copying the
     * log}
     */
    AuthenticatorSupplier authenticators();

    /**
     * Called by the launching thread once the media driver runs, before the service is started.
     *
     * @param node the starting node; keep it for {@link ClusterNode#clusterId()} and the wake-up methods
     */
    default void onDriverLaunched(final ClusterNode node) {
        // A service that only uses the log needs nothing from its node.
    }

    /**
     * Returns the signal on which the service thread sleeps under the idle policy {@code WAKE}. Called after
     * {@link #onDriverLaunched}. The node wakes it until it is closed, and does not close it.
     */
    default WakeSignal serviceSignal() {
        return new ParkSignal();
    }

    /**
     * Returns whether the service thread runs the media driver after its own work, under the idle policy {@code WAKE}.
     * That saves a hand-off, but the JDK allocates when it receives datagrams from several senders. A service that
     * declines calls {@link ClusterNode#wakeDriver()} after it has sent something.
     */
    default boolean runsDriver() {
        return true;
    }

    /**
     * Returns whether the service waits for a round that it may soon have to repeat. Its thread asks before each sleep
     * under the idle policy {@code WAKE}.
     */
    default boolean awaitsRound() {
        return false;
    }

    /**
     * Returns whether the consensus thread may run the service's duty cycle, under the idle policy {@code WAKE}. It does
     * so in a cluster of one, and if the log is not synced. The service must then need no particular thread, and get all
     * its work from the log.
     */
    default boolean mayShareThread() {
        return false;
    }

    /**
     * Returns whether the service can apply the log up to a commit position without waiting for the consensus thread.
     * That thread asks before each duty cycle that it runs for the service of one of several nodes.
     */
    default boolean canApplyAtOnce(final long commitPosition) {
        return true;
    }

    /** Changes the consensus module's context, after the node has filled it in and just before it is launched. */
    default void configure(final ConsensusModule.Context context) {
        // The node's settings are complete.
    }

    /** Changes the service container's context, after the node has filled it in and just before it is launched. */
    default void configure(final ClusteredServiceContainer.Context context) {
        // The node's settings are complete.
    }

    /** {@return where the node records the service's progress} */
    default ServiceProgress progress() {
        return new ServiceProgress();
    }
}

package io.fencegate.cluster;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.codecs.idle.ParkSignal;
import io.fencegate.codecs.idle.WakeIdleStrategy;
import io.fencegate.codecs.idle.WakeSignal;
import io.fencegate.codecs.idle.WorkCountIdleStrategy;
import io.fencegate.codecs.wakeup.Doorbell;
import io.fencegate.codecs.wakeup.LocalDriver;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * Implements {@link IdlePolicy#WAKE}: each thread of a node sleeps until the previous stage has work for it.
 * <pre>
 *   consensus   woken by the datagram; receives it and appends it to the log
 *   archive     records the entry
 *   consensus   commits it
 *   service     applies it and sends the response
 * </pre>
 *
 * <p>The driver's own thread works during elections and snapshots, when the consensus module blocks on the driver. The
 * archive always runs on its own thread, so that a slow disk delays no heartbeat.
 */
final class WakingIdleStrategies implements NodeIdleStrategies {

    /**
     * No client waits for a follower's service, so it is woken only for more than this many bytes, and applies fewer
     * when its sleep times out. This is well below the log's receiver window, which the service holds back.
     */
    private static final long FOLLOWER_LAG_MAX = 16 * 1024;

    private final ParkSignal archiveSignal = new ParkSignal();
    private final Doorbell consensusSignal = new Doorbell();
    private final LocalDriver driver;
    private final UnaryOperator<IdleStrategy> decorator;

    /** Set before the consensus and service threads start. */
    private WakeSignal serviceSignal;

    private boolean doesServiceRunDriver;

    /** Used by the consensus thread only. */
    private long commitPositionSignalled;

    WakingIdleStrategies(final NodeConfig config, final UnaryOperator<IdleStrategy> decorator) {
        this.decorator = decorator;
        driver = new LocalDriver(config.storage().aeronDirectory().toString());
        driver.addWatcher(consensusSignal);
    }

    @Override
    public MediaDriver.Context driver(final MediaDriver.Context context) {
        WakingDriver.configure(context, driver);
        return context.sharedIdleStrategy(decorator.apply(context.sharedIdleStrategy()));
    }

    @Override
    public Archive.Context archive(final Archive.Context context) {
        final IdleStrategy idle = new WakeIdleStrategy(archiveSignal, 0);
        final IdleStrategy strategy = new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0) {
                consensusSignal.wake();
                wakeDriverIfUnpolled();
            }
            idle.idle(workCount);
        });
        return context.idleStrategySupplier(() -> decorator.apply(strategy));
    }

    @Override
    public ConsensusModule.Context consensus(final ConsensusModule.Context context) {
        final WakeIdleStrategy idle = new WakeIdleStrategy(consensusSignal, WakeIdleStrategy.SPIN_NS);
        final IdleStrategy strategy = new WorkCountIdleStrategy(workCount -> {
            if (isSteady(context)) {
                idle.sleepAtMost(WakeIdleStrategy.SLEEP_MAX_MS).idle(workCount + runOthers(context, workCount));
            } else {
                wakeOthers();
                idle.sleepAtMost(1).idle(workCount);
            }
        });
        return context.idleStrategySupplier(() -> decorator.apply(strategy));
    }

    @Override
    public ClusteredServiceContainer.Context service(final ClusteredServiceContainer.Context context) {
        final IdleStrategy idle = new WakeIdleStrategy(serviceSignal, 0);
        final IdleStrategy strategy = new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0 && doesServiceRunDriver && !driver.tryFlush()) {
                consensusSignal.wake();
            }
            idle.idle(workCount);
        });
        return context.idleStrategySupplier(() -> decorator.apply(strategy));
    }

    @Override
    public void adaptTo(final HostedService service) {
        serviceSignal = service.serviceSignal();
        doesServiceRunDriver = service.runsDriver();
    }

    @Override
    public void wakeConsensus() {
        consensusSignal.wake();
    }

    @Override
    public void wakeDriver() {
        consensusSignal.wake();
        wakeDriverIfUnpolled();
    }

    @Override
    public void close() {
        driver.removeWatcher(consensusSignal);
        driver.handBack();
        consensusSignal.close();
    }

    /** The counters are in memory that the Aeron client unmaps when it closes, which happens on this thread. */
    static boolean isSteady(final ConsensusModule.Context context) {
        return !context.aeron().isClosed()
                && context.electionStateCounter().get() == ElectionState.CLOSED.code()
                && context.moduleStateCounter().get() == ConsensusModule.State.ACTIVE.code();
    }

    private int runOthers(final ConsensusModule.Context context, final int consensusWork) {

        consensusSignal.watchSockets(true);
        final long commitPosition = context.commitPositionCounter().get();
        final boolean isLeader = context.clusterNodeRoleCounter().get() == Cluster.Role.LEADER.code();
        if (commitPosition - commitPositionSignalled > (isLeader ? 0 : FOLLOWER_LAG_MAX)) {
            commitPositionSignalled = commitPosition;
            serviceSignal.wake();
        }
        if (consensusWork > 0) {
            archiveSignal.wake();
        }
        final int driverWork = driver.poll();
        if (driverWork > 0 && !isLeader) {
            // A follower's archive records the log straight from the network.
            archiveSignal.wake();
        }
        return driverWork;
    }

    private void wakeOthers() {
        consensusSignal.watchSockets(false);
        driver.handBack();
        archiveSignal.wake();
        serviceSignal.wake();
    }

    private void wakeDriverIfUnpolled() {
        if (!driver.isPolled()) {
            driver.wake();
        }
    }
}

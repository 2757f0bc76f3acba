package io.fencegate.cluster.aeron.idle;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.codecs.idle.ParkSignal;
import io.fencegate.codecs.idle.WakeIdleStrategy;
import io.fencegate.codecs.idle.WakeSignal;
import io.fencegate.codecs.idle.WorkCountIdleStrategy;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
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
final class WakingIdleStrategies extends ConsensusPollingStrategies {

    /**
     * No client waits for a follower's service, so it is woken only for more than this many bytes, and applies fewer
     * when its sleep times out. This is well below the log's receiver window, which the service holds back.
     */
    private static final long FOLLOWER_LAG_MAX = 16 * 1024;

    private final ParkSignal archiveSignal = new ParkSignal();

    /** Set before the consensus and service threads start. */
    private WakeSignal serviceSignal;

    private boolean doesServiceRunDriver;

    /** Used by the consensus thread only. */
    private long commitPositionSignalled;

    WakingIdleStrategies(final NodeConfig config, final UnaryOperator<IdleStrategy> decorator) {
        super(config, decorator, WakeIdleStrategy.SLEEP_MAX_MS);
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
    public void adaptTo(final Supplier<WakeSignal> signal, final BooleanSupplier runsDriver) {
        serviceSignal = signal.get();
        doesServiceRunDriver = runsDriver.getAsBoolean();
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
        final int driverWork = driver.pollReadable(consensusSignal, 0);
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
}

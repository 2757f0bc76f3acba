package io.fencegate.cluster.aeron.idle;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.driver.MediaDriver;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.codecs.wakeup.Doorbell;
import io.fencegate.codecs.wakeup.LocalDriver;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/** The idle strategies of a node whose consensus thread polls the media driver, and is woken by its datagrams. */
abstract class ConsensusPollingStrategies implements NodeIdleStrategies {
    final Doorbell consensusSignal = new Doorbell();
    final LocalDriver driver;
    final UnaryOperator<IdleStrategy> decorator;

    /** {@code sleepMaxMs} is the consensus thread's longest sleep. */
    ConsensusPollingStrategies(
            final NodeConfig config, final UnaryOperator<IdleStrategy> decorator, final long sleepMaxMs) {
        this.decorator = decorator;
        driver = new LocalDriver(config.storage().aeronDirectory().toString(), sleepMaxMs);
        driver.addWatcher(consensusSignal);
    }

    @Override
    public MediaDriver.Context driver(final MediaDriver.Context context) {
        WakingDriver.configure(context, driver);
        return context.sharedIdleStrategy(decorator.apply(context.sharedIdleStrategy()));
    }

    @Override
    public final void wakeConsensus() {
        consensusSignal.wake();
    }

    @Override
    public final void wakeDriver() {
        consensusSignal.wake();
        wakeDriverIfUnpolled();
    }

    @Override
    public final void close() {
        driver.removeWatcher(consensusSignal);
        driver.handBack();
        consensusSignal.close();
    }

    final void wakeDriverIfUnpolled() {
        if (!driver.isPolled()) {
            driver.wake();
        }
    }

    /** The counters are in memory that the Aeron client unmaps when it closes, which happens on this thread. */
    static boolean isSteady(final ConsensusModule.Context context) {
        return !context.aeron().isClosed()
                && context.electionStateCounter().get() == ElectionState.CLOSED.code()
                && context.moduleStateCounter().get() == ConsensusModule.State.ACTIVE.code();
    }
}

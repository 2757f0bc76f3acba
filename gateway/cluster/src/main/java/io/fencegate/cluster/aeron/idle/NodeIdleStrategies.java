package io.fencegate.cluster.aeron.idle;

import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.transport.idle.WakeSignal;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * Sets the idle strategies of a node's driver, archive, consensus module and service. Each method that takes a context
 * returns it.
 */
public interface NodeIdleStrategies extends AutoCloseable {
    /** Returns the configured policy's implementation, which passes every strategy through the decorator. */
    static NodeIdleStrategies of(
            final NodeConfig config, final BooleanSupplier mayShareThread, final LongPredicate canApplyAtOnce) {
        final UnaryOperator<IdleStrategy> decorator = config.threading().idleDecorator();
        final IdlePolicy mode = config.threading().idlePolicy();
        if (mode != IdlePolicy.WAKE || !WakingDriver.isSupported()) {
            return new Polling(() -> decorator.apply(mode.strategies().get()));
        }
        final boolean isSingle = config.members().size() == 1;
        if (!isSingle && config.storage().fileSyncLevel() > 0 || !mayShareThread.getAsBoolean()) {
            return new WakingIdleStrategies(config, decorator);
        }
        return isSingle
                ? new SingleNodeIdleStrategies(config, decorator)
                : new UnsyncedNodeIdleStrategies(config, decorator, canApplyAtOnce);
    }

    MediaDriver.Context driver(MediaDriver.Context context);

    Archive.Context archive(Archive.Context context);

    ConsensusModule.Context consensus(ConsensusModule.Context context);

    ClusteredServiceContainer.Context service(ClusteredServiceContainer.Context context);

    /** Sets how the maintenance thread waits for the archive. */
    default AeronArchive.Context archiveClient(final AeronArchive.Context context) {
        return context;
    }

    /** Reads how the service's thread sleeps and sends. Call it before the consensus module starts. */
    default void adaptTo(
            final Supplier<WakeSignal> signal, final BooleanSupplier runsDriver, final BooleanSupplier awaitsRound) {}

    /** Wakes the consensus thread. Any thread may call it. */
    default void wakeConsensus() {}

    /** Makes the driver send what has been offered. Any thread may call it. */
    default void wakeDriver() {}

    /** Like {@link #wakeDriver()}, but may send on the calling thread instead. */
    default void flush() {
        wakeDriver();
    }

    /** Ends long sleeps, because the components are about to be closed, and each close waits for a thread. */
    default void onClosing() {}

    /** Called once the consensus module has stopped. */
    @Override
    default void close() {}

    /** Every thread polls for its own work. */
    record Polling(Supplier<IdleStrategy> strategies) implements NodeIdleStrategies {
        @Override
        public MediaDriver.Context driver(final MediaDriver.Context context) {
            return context.sharedIdleStrategy(strategies.get());
        }

        @Override
        public Archive.Context archive(final Archive.Context context) {
            return context.idleStrategySupplier(strategies);
        }

        @Override
        public ConsensusModule.Context consensus(final ConsensusModule.Context context) {
            return context.idleStrategySupplier(strategies);
        }

        @Override
        public ClusteredServiceContainer.Context service(final ClusteredServiceContainer.Context context) {
            return context.idleStrategySupplier(strategies);
        }
    }
}

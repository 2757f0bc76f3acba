package io.fencegate.cluster;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.driver.WakingDriver;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/** Gives the four parts of a node their idle strategies. Each method returns the context that it was given. */
interface NodeIdling extends AutoCloseable {
    /** The idling that the configuration asks for, with every strategy passed through the decorator. */
    static NodeIdling of(final NodeConfig config) {
        final UnaryOperator<IdleStrategy> decorator = config.threading().idleDecorator();
        final IdlePolicy mode = config.threading().idlePolicy();
        return mode == IdlePolicy.WAKE && WakingDriver.isSupported()
                ? new WakingNode(config, decorator)
                : new Polling(() -> decorator.apply(mode.strategies().get()));
    }

    MediaDriver.Context driver(MediaDriver.Context context);

    Archive.Context archive(Archive.Context context);

    ConsensusModule.Context consensus(ConsensusModule.Context context);

    ClusteredServiceContainer.Context service(ClusteredServiceContainer.Context context);

    /** Asks the service how its thread sleeps and sends. Call it before consensus starts. */
    default void adaptTo(final HostedService service) {}

    /** Wakes the consensus thread. Any thread may call it. */
    default void wakeConsensus() {}

    /** Makes the driver send what has been offered. Any thread may call it. */
    default void wakeDriver() {}

    /** Called once the consensus module has stopped. */
    @Override
    default void close() {}

    /** Every thread polls for its own work. */
    record Polling(Supplier<IdleStrategy> strategies) implements NodeIdling {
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

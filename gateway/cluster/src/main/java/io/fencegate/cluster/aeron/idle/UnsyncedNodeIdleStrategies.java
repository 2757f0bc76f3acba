package io.fencegate.cluster.aeron.idle;

import io.aeron.cluster.ConsensusModule;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * Implements {@link IdlePolicy#WAKE} for one of several nodes that do not sync their logs. No sync can delay a heartbeat,
 * so the consensus thread also records and applies the entries. It does not spin, because such nodes share a host.
 */
final class UnsyncedNodeIdleStrategies extends SharedThreadStrategies {
    /** A confirmation normally follows its commit within this many duty cycles. */
    private static final int UNCONFIRMED_CYCLES_MAX = 3;

    /** A thread that runs out of work learns of new datagrams when it tries to sleep. One that stays busy asks this often. */
    private static final long SELECT_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final LongPredicate canApplyAtOnce;

    // Used by the consensus thread only.
    private long appliedPosition;
    private int unconfirmedCycles;

    /** {@code canApplyAtOnce} says whether the service gets to a commit position without the consensus thread's help. */
    UnsyncedNodeIdleStrategies(
            final NodeConfig config, final UnaryOperator<IdleStrategy> decorator, final LongPredicate canApplyAtOnce) {
        super(config, decorator, WakeIdleStrategy.SLEEP_MAX_MS);
        this.canApplyAtOnce = canApplyAtOnce;
    }

    @Override
    public ConsensusModule.Context consensus(final ConsensusModule.Context context) {
        final WakeIdleStrategy idle = new WakeIdleStrategy(consensusSignal, 0);
        final IdleStrategy strategy = new WorkCountIdleStrategy(workCount -> {
            if (isSteady(context)) {
                consensusSignal.watchSockets(true);
                final int applied = apply(context, idle.hasTimedOut());
                // The leader sends an entry before it records it. A follower records it straight from the network.
                final int transferred = driver.pollReadable(consensusSignal, SELECT_INTERVAL_NS);
                // The driver's own thread may have received it, and wakes nobody.
                final int recorded = recorder.run(workCount + transferred > 0 || idle.hasTimedOut());
                idle.sleepAtMost(WakeIdleStrategy.SLEEP_MAX_MS).idle(workCount + applied + transferred + recorded);
            } else {
                wakeOthers();
                idle.sleepAtMost(1).idle(workCount);
            }
        });
        return driverWait.installIn(context).idleStrategySupplier(() -> decorator.apply(strategy));
    }

    /** In a pause the service also runs without new entries, for its background work. */
    private int apply(final ConsensusModule.Context context, final boolean isPause) {
        final long commitPosition = context.commitPositionCounter().get();
        if (!canApplyAtOnce.test(commitPosition)) {
            if (++unconfirmedCycles > UNCONFIRMED_CYCLES_MAX) {
                service.wake();
            }
            return 0;
        }
        unconfirmedCycles = 0;
        final boolean isDue = isPause || commitPosition != appliedPosition;
        appliedPosition = commitPosition;
        return service.run(isDue);
    }
}

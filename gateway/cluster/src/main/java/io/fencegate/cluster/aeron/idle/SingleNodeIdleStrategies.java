package io.fencegate.cluster.aeron.idle;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.transport.driver.AgentLoan;
import io.fencegate.transport.driver.SharedAgent;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.wakeup.DoorbellAddress;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * Implements {@link IdlePolicy#WAKE} for a cluster of one: the consensus thread receives a command, appends it, records
 * it, commits it, applies it and sends the response, without a hand-off. Such a node has no heartbeat that a slow disk
 * could delay.
 *
 * <p>If the node does not sync, a gateway's event loop in the same process may borrow all of that.
 */
final class SingleNodeIdleStrategies extends SharedThreadStrategies {
    private final boolean isSynced;

    // Used only by the thread that runs the consensus module.
    private long commitPosition;
    private boolean hasSkippedDriver;

    SingleNodeIdleStrategies(final NodeConfig config, final UnaryOperator<IdleStrategy> decorator) {
        super(config, decorator, WakeIdleStrategy.REST_MAX_MS);
        isSynced = config.storage().fileSyncLevel() > 0;
    }

    @Override
    public MediaDriver.Context driver(final MediaDriver.Context context) {
        if (System.getProperty(Configuration.TIMER_INTERVAL_PROP_NAME) == null) {
            // No election waits for the driver's timer.
            context.timerIntervalNs(Configuration.DEFAULT_TIMER_INTERVAL_NS);
        }
        return super.driver(context);
    }

    @Override
    public ConsensusModule.Context consensus(final ConsensusModule.Context context) {
        // Without a doorbell, as with a very long path, IPC clients cannot wake this thread.
        final boolean canBeRung = consensusSignal.listen(DoorbellAddress.ofConsensus(context.aeronDirectoryName()));
        final long sleepMaxMs = canBeRung ? WakeIdleStrategy.SLEEP_MAX_MS : 1;
        final WakeIdleStrategy idle = new WakeIdleStrategy(consensusSignal, WakeIdleStrategy.SPIN_NS).allowRest();
        final IntConsumer runOthersAndWait = workCount -> {
            if (isSteady(context)) {
                final long committedBefore = commitPosition;
                final int total = workCount + runOthers(context, workCount);
                // Timers that log nothing are no reason for a resting node to expect more work.
                if (total == 0 || !idle.isResting() || commitPosition != committedBefore) {
                    idle.sleepAtMost(sleepMaxMs).idle(total);
                }
            } else {
                wakeOthers();
                idle.sleepAtMost(1).idle(workCount);
            }
        };

        final SharedAgent consensus = new SharedAgent();
        final AgentLoan loan = new AgentLoan(
                consensus,
                workCount -> mayLend(context) ? workCount + runOthers(context, workCount) : SharedAgent.BUSY);
        if (!isSynced) {
            driver.offerPoller(loan);
        }
        final IntConsumer betweenCycles = workCount -> {
            runOthersAndWait.accept(workCount);
            if (loan.isWanted() && mayLend(context)) {
                idle.reset();
                loan.lend();
            }
        };
        return context.threadFactory(consensus.threadFactory(context.threadFactory()))
                .idleStrategySupplier(() -> decorator.apply(consensus.chooseByCaller(betweenCycles, runOthersAndWait)));
    }

    /** In a snapshot or an election, a duty cycle may wait for other threads. */
    private boolean mayLend(final ConsensusModule.Context context) {
        return !isClosing() && isSteady(context);
    }

    private int runOthers(final ConsensusModule.Context context, final int consensusWork) {
        consensusSignal.watchSockets(true);
        final long committed = context.commitPositionCounter().get();
        final int applied = service.run(committed != commitPosition);
        commitPosition = committed;
        // Responses are sent before new entries are recorded. Those are committed before the next poll of the sockets.
        final int sent = applied > 0 ? pollDriver() : 0;
        final int recorded = recorder.run(consensusWork > 0);
        hasSkippedDriver = applied == 0 && recorded > 0 && !hasSkippedDriver;
        return applied + sent + recorded + (applied > 0 || hasSkippedDriver ? 0 : pollDriver());
    }

    private int pollDriver() {
        return driver.pollReadable(consensusSignal, 0);
    }
}

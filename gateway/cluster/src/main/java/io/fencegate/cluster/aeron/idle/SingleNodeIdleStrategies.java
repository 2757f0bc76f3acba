package io.fencegate.cluster.aeron.idle;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.codecs.idle.ParkSignal;
import io.fencegate.codecs.idle.WakeIdleStrategy;
import io.fencegate.codecs.idle.WorkCountIdleStrategy;
import io.fencegate.codecs.wakeup.DoorbellAddress;
import io.fencegate.transport.driver.SharedAgent;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * Implements {@link IdlePolicy#WAKE} for a cluster of one: the consensus thread receives a command, appends it, records
 * it, commits it, applies it and sends the response, without a hand-off. Such a node has no heartbeat that a slow disk
 * could delay.
 *
 * <p>It relies on the archive's recorder and {@code ClusteredServiceAgent} needing no particular thread. No upstream
 * issue is known.
 *
 * <p>The driver, the archive and the service keep their own threads. Those work during the start and during snapshots,
 * when the components wait for each other.
 */
final class SingleNodeIdleStrategies extends ConsensusPollingStrategies {
    /** No client waits for the timers of the archive and the service. */
    private static final long STANDBY_MS = 200;

    private final ParkSignal archiveSignal = new ParkSignal();
    private final ParkSignal replayerSignal = new ParkSignal();
    private final Stage recorder = new Stage();
    private final Stage service = new Stage();

    // Used by the consensus thread only.
    private long commitPosition;
    private boolean hasSkippedDriver;

    SingleNodeIdleStrategies(final NodeConfig config, final UnaryOperator<IdleStrategy> decorator) {
        super(config, decorator, WakeIdleStrategy.REST_MAX_MS);
    }

    @Override
    public MediaDriver.Context driver(final MediaDriver.Context context) {
        if (System.getProperty(Configuration.TIMER_INTERVAL_PROP_NAME) == null) {
            // No election waits for the driver's timer.
            context.timerIntervalNs(Configuration.DEFAULT_TIMER_INTERVAL_NS);
        }
        return super.driver(context);
    }

    /** The archive's conductor must stay on one thread, so only its recorder is shared. */
    @Override
    public Archive.Context archive(final Archive.Context context) {
        return context.threadingMode(ArchiveThreadingMode.DEDICATED)
                .idleStrategySupplier(() -> decorator.apply(standBy(archiveSignal)))
                .replayerIdleStrategySupplier(() -> decorator.apply(standBy(replayerSignal)))
                .recorderIdleStrategySupplier(recorder::newIdleStrategy)
                .recorderThreadFactory(recorder.agent.threadFactory(context.threadFactory()));
    }

    @Override
    public AeronArchive.Context archiveClient(final AeronArchive.Context context) {
        final IdleStrategy sleep = WakeIdleStrategy.timerOnly();
        return context.idleStrategy(new WorkCountIdleStrategy(workCount -> {
            archiveSignal.wake();
            sleep.idle(workCount);
        }));
    }

    @Override
    public ConsensusModule.Context consensus(final ConsensusModule.Context context) {
        // Without a doorbell, as with a very long path, IPC clients cannot wake this thread.
        final boolean canBeRung = consensusSignal.listen(DoorbellAddress.ofConsensus(context.aeronDirectoryName()));
        final long sleepMaxMs = canBeRung ? WakeIdleStrategy.SLEEP_MAX_MS : 1;
        final WakeIdleStrategy idle = new WakeIdleStrategy(consensusSignal, WakeIdleStrategy.SPIN_NS).allowRest();
        final IdleStrategy strategy = new WorkCountIdleStrategy(workCount -> {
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
        });
        return context.idleStrategySupplier(() -> decorator.apply(strategy));
    }

    /** The Aeron client differs from the container's own only in how it waits for the driver. */
    @Override
    public ClusteredServiceContainer.Context service(final ClusteredServiceContainer.Context context) {
        final ParkSignal events = new ParkSignal();
        driver.commands().add(events);
        final Aeron aeron = Aeron.connect(new Aeron.Context()
                .idleStrategy(standBy(events))
                .aeronDirectoryName(context.aeronDirectoryName())
                .errorHandler(context.errorHandler())
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .awaitingIdleStrategy(new WorkCountIdleStrategy(workCount -> {
                    driver.tryFlush();
                    Thread.yield();
                }))
                .epochClock(context.epochClock())
                .clientName(context.serviceName()));
        return context.aeron(aeron)
                .ownsAeronClient(true)
                .threadFactory(service.agent.threadFactory(context.threadFactory()))
                .idleStrategySupplier(service::newIdleStrategy);
    }

    private int runOthers(final ConsensusModule.Context context, final int consensusWork) {
        consensusSignal.watchSockets(true);
        final long committed = context.commitPositionCounter().get();
        final int applied = service.run(committed != commitPosition);
        commitPosition = committed;
        // Responses are sent before new entries are recorded. Those are committed before the next poll of the sockets.
        final int sent = applied > 0 ? driver.poll() : 0;
        final int recorded = recorder.run(consensusWork > 0);
        hasSkippedDriver = applied == 0 && recorded > 0 && !hasSkippedDriver;
        return applied + sent + recorded + (applied > 0 || hasSkippedDriver ? 0 : driver.poll());
    }

    private void wakeOthers() {
        consensusSignal.watchSockets(false);
        driver.handBack();
        archiveSignal.wake();
        replayerSignal.wake();
        recorder.signal.wake();
        service.signal.wake();
    }

    private static IdleStrategy standBy(final ParkSignal signal) {
        return new WakeIdleStrategy(signal, 0).sleepAtMost(STANDBY_MS);
    }

    /** An agent that the consensus thread runs whenever the agent's own thread does not. */
    private final class Stage {
        private final SharedAgent agent = new SharedAgent();
        private final ParkSignal signal = new ParkSignal();
        private boolean hadWork;

        IdleStrategy newIdleStrategy() {
            final IdleStrategy sleep = standBy(signal);
            final IdleStrategy pause = WakeIdleStrategy.timerOnly().sleepAtMost(1);
            return decorator.apply(agent.idleStrategy(
                    workCount -> {
                        if (workCount > 0) {
                            wakeDriver();
                        }
                        sleep.idle(workCount);
                    },
                    workCount -> {
                        driver.tryFlush();
                        consensusSignal.wake();
                        pause.idle(workCount);
                    }));
        }

        /** Runs a duty cycle if there is new work, or the last one may have left some. Returns the work count. */
        int run(final boolean hasNewWork) {
            final int workCount = hasNewWork || hadWork ? agent.tryInvoke() : 0;
            if (workCount == SharedAgent.BUSY) {
                signal.wake();
            }
            hadWork = workCount > 0;
            return Math.max(0, workCount);
        }
    }
}

package io.fencegate.cluster.aeron.idle;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.transport.driver.SharedAgent;
import io.fencegate.transport.idle.ParkSignal;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * The idle strategies of a node whose consensus thread also runs the archive's recorder and the service.
 *
 * <p>It relies on the archive's recorder and {@code ClusteredServiceAgent} needing no particular thread. No upstream
 * issue is known.
 *
 * <p>The driver, the archive and the service keep their own threads. Those work during the start and during snapshots,
 * when the components wait for each other.
 */
abstract class SharedThreadStrategies extends ConsensusPollingStrategies {
    final Stage recorder = new Stage();
    final Stage service = new Stage();

    private final ParkSignal replayerSignal = new ParkSignal();
    private final boolean hasPeers;

    /** {@code sleepMaxMs} is the consensus thread's longest sleep. */
    SharedThreadStrategies(
            final NodeConfig config, final UnaryOperator<IdleStrategy> decorator, final long sleepMaxMs) {
        super(config, decorator, sleepMaxMs);
        hasPeers = config.members().size() > 1;
    }

    /** The archive's conductor must stay on one thread, so only its recorder is shared. */
    @Override
    public Archive.Context archive(final Archive.Context context) {
        // Another member's request wakes only the consensus thread.
        final long archiveSleepMaxMs = hasPeers ? WakeIdleStrategy.SLEEP_MAX_MS : STANDBY_MS;
        return driverWait
                .installIn(context)
                .threadingMode(ArchiveThreadingMode.DEDICATED)
                .idleStrategySupplier(() -> archiveIdleStrategy(archiveSignal, archiveSleepMaxMs))
                .replayerIdleStrategySupplier(() -> archiveIdleStrategy(replayerSignal, STANDBY_MS))
                .recorderIdleStrategySupplier(recorder::newIdleStrategy)
                .recorderThreadFactory(recorder.agent.threadFactory(context.threadFactory()));
    }

    @Override
    public ClusteredServiceContainer.Context service(final ClusteredServiceContainer.Context context) {
        return withAeronClient(context)
                .threadFactory(service.agent.threadFactory(context.threadFactory()))
                .idleStrategySupplier(service::newIdleStrategy);
    }

    @Override
    public final void onClosing() {
        super.onClosing();
        wakeArchive();
        service.wake();
    }

    /** Hands all agents back to their own threads. */
    final void wakeOthers() {
        consensusSignal.watchSockets(false);
        driver.handBack();
        wakeArchive();
        service.wake();
    }

    private void wakeArchive() {
        archiveSignal.wake();
        replayerSignal.wake();
        recorder.wake();
    }

    /** A replay or a recording passes between the archive's threads, and another member may be waiting for it. */
    private IdleStrategy archiveIdleStrategy(final ParkSignal signal, final long sleepMaxMs) {
        final IdleStrategy sleep = standBy(signal, sleepMaxMs);
        return decorator.apply(new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0 && hasPeers) {
                wakeArchive();
                wakeDriver();
            }
            sleep.idle(workCount);
        }));
    }

    /** An agent that the consensus thread runs whenever the agent's own thread does not. */
    final class Stage {
        private final SharedAgent agent = new SharedAgent();
        private final ParkSignal signal = new ParkSignal();
        private boolean hadWork;

        IdleStrategy newIdleStrategy() {
            final IdleStrategy sleep = standBy(signal, STANDBY_MS);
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

        /** Has the agent's own thread run a duty cycle. */
        void wake() {
            signal.wake();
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

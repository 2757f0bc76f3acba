package io.fencegate.cluster.aeron.idle;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.transport.idle.ParkSignal;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import io.fencegate.transport.wakeup.Doorbell;
import io.fencegate.transport.wakeup.LocalDriver;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/** The idle strategies of a node whose consensus thread polls the media driver, and is woken by its datagrams. */
abstract class ConsensusPollingStrategies implements NodeIdleStrategies {
    /** The longest sleep of a thread for whose timers nobody waits. */
    static final long STANDBY_MS = 200;

    final Doorbell consensusSignal = new Doorbell();
    final ParkSignal archiveSignal = new ParkSignal();
    final LocalDriver driver;
    final DriverWait driverWait;
    final UnaryOperator<IdleStrategy> decorator;
    private final ParkSignal serviceEvents = new ParkSignal();
    private volatile boolean isClosing;

    /** {@code sleepMaxMs} is the consensus thread's longest sleep. */
    ConsensusPollingStrategies(
            final NodeConfig config, final UnaryOperator<IdleStrategy> decorator, final long sleepMaxMs) {
        this.decorator = decorator;
        driver = new LocalDriver(config.storage().aeronDirectory().toString(), sleepMaxMs);
        driver.addWatcher(consensusSignal);
        driverWait = new DriverWait(driver);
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

    @Override
    public AeronArchive.Context archiveClient(final AeronArchive.Context context) {
        final IdleStrategy sleep = WakeIdleStrategy.timerOnly();
        return context.idleStrategy(new WorkCountIdleStrategy(workCount -> {
            archiveSignal.wake();
            sleep.idle(workCount);
        }));
    }

    @Override
    public void onClosing() {
        isClosing = true;
        serviceEvents.wake();
    }

    final boolean isClosing() {
        return isClosing;
    }

    /** The Aeron client differs from the container's own only in how it waits for the driver. */
    final ClusteredServiceContainer.Context withAeronClient(final ClusteredServiceContainer.Context context) {
        driver.commands().add(serviceEvents);
        final Aeron aeron = Aeron.connect(new Aeron.Context()
                .idleStrategy(standBy(serviceEvents, STANDBY_MS))
                .aeronDirectoryName(context.aeronDirectoryName())
                .errorHandler(context.errorHandler())
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .awaitingIdleStrategy(driverWait)
                .epochClock(context.epochClock())
                .clientName(context.serviceName()));
        return context.aeron(aeron).ownsAeronClient(true);
    }

    final IdleStrategy standBy(final ParkSignal signal, final long sleepMaxMs) {
        final WakeIdleStrategy sleep = new WakeIdleStrategy(signal, 0);
        return new WorkCountIdleStrategy(
                workCount -> sleep.sleepAtMost(isClosing ? 1 : sleepMaxMs).idle(workCount));
    }

    /** The counters are in memory that the Aeron client unmaps when it closes, which happens on this thread. */
    static boolean isSteady(final ConsensusModule.Context context) {
        return !context.aeron().isClosed()
                && context.electionStateCounter().get() == ElectionState.CLOSED.code()
                && context.moduleStateCounter().get() == ConsensusModule.State.ACTIVE.code();
    }
}

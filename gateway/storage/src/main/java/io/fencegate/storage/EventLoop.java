package io.fencegate.storage;

import io.fencegate.storage.eventloop.EventLoopAgent;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import io.fencegate.transport.wakeup.Doorbell;
import io.fencegate.transport.wakeup.DoorbellAddress;
import io.fencegate.transport.wakeup.DoorbellRinger;
import io.fencegate.transport.wakeup.LocalDriver;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * The thread that serves requests: runs the {@link EventLoopAgent}, gets its UDP responses sent, and sleeps if so
 * configured.
 *
 * <p>While UDP clients are active and the media driver is in this process, this thread also sends and receives. It
 * hands that back when only IPC clients are active, so that they do not wait for system calls on idle sockets.
 *
 * <p>One thread, except for the {@code onBackground} methods.
 */
final class EventLoop implements Agent, AutoCloseable {
    /** An IPC response ends the polling of sockets if the last UDP response is older than this. */
    private static final long UDP_QUIET_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /**
     * After a request that came without a wake-up, as an older client's does, sleeps are capped at 1 ms for this long.
     */
    private static final long SHORT_SLEEPS_NS = TimeUnit.SECONDS.toNanos(10);

    /** Requests that come at least this often keep the thread awake, because a wake-up takes longer than a write. */
    private static final long SPIN_MAX_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Doorbell doorbell = new Doorbell();
    private final WakeIdleStrategy sleep =
            new WakeIdleStrategy(doorbell, WakeIdleStrategy.SPIN_NS).allowRest().spinUpTo(SPIN_MAX_NS);
    private final EventLoopAgent agent;
    private final LocalDriver localDriver;
    private final DoorbellRinger driverRinger;
    private final DoorbellRinger backgroundDriverRinger;
    private final IdleStrategy idle;

    /** Null unless this thread may run the sequencer. */
    private final BorrowedSequencer sequencer;

    private boolean isPollingDriver;
    private long udpResponseNs;
    private long pollUntilNs;

    /** Call it only with the journal locked, so that a second gateway cannot take the doorbell. */
    EventLoop(final EventLoopAgent agent, final GatewayConfig config) {
        this.agent = agent;
        final String directory = config.aeronDirectory();
        final boolean hasUdp = config.endpoints().udpRequests() != null;
        localDriver = LocalDriver.find(directory).orElse(null);
        driverRinger = new DoorbellRinger(DoorbellAddress.ofDriver(directory));
        backgroundDriverRinger = new DoorbellRinger(DoorbellAddress.ofDriver(directory));
        // A driver without a doorbell does not ring ours when a datagram arrives.
        final boolean canBeWoken = !hasUdp || driverRinger.connect() && backgroundDriverRinger.connect();
        final boolean sleeps =
                config.threading().isWoken() && canBeWoken && doorbell.listen(DoorbellAddress.ofGateway(directory));
        idle = sleeps
                ? new WorkCountIdleStrategy(this::sleep)
                : config.threading().eventLoop().get();
        if (sleeps && localDriver != null) {
            localDriver.addWatcher(doorbell);
        }
        // Any other strategy sleeps without notice.
        sequencer = sleeps || idle instanceof BusySpinIdleStrategy
                ? BorrowedSequencer.find(directory).orElse(null)
                : null;
        pollUntilNs = agent.nowNs();
    }

    IdleStrategy idleStrategy() {
        return idle;
    }

    /** Wakes the event loop, because another thread has finished work that a response may wait for. */
    void onBackgroundWork() {
        doorbell.wake();
    }

    /** Wakes the media driver, because another thread may have published to a UDP client. */
    synchronized void onBackgroundResponse() {
        backgroundDriverRinger.ring();
    }

    @Override
    public int doWork() {
        final int workCount = agent.doWork();
        final int transports = agent.takeTransports();
        if (workCount > 0 && transports != 0) {
            onResponses(transports);
        }
        return workCount + (isPollingDriver ? localDriver.poll() : 0) + (sequencer == null ? 0 : pollSequencer());
    }

    @Override
    public void onClose() {
        if (sequencer != null) {
            sequencer.giveBack();
        }
        agent.onClose();
        if (isPollingDriver) {
            pollDriver(false);
        }
    }

    @Override
    public String roleName() {
        return agent.roleName();
    }

    /** Call it once the thread has ended. */
    @Override
    public synchronized void close() {
        if (localDriver != null) {
            localDriver.removeWatcher(doorbell);
        }
        CloseHelper.closeAll(doorbell, driverRinger, backgroundDriverRinger);
    }

    /** A duty cycle that starts with the doorbell armed is the last before a sleep. */
    private int pollSequencer() {
        if (sleep.isArmed()) {
            sequencer.giveBack();
            return 0;
        }
        return sequencer.poll(agent.opens(), agent.nowNs());
    }

    private void onResponses(final int transports) {
        // A request that arrives just after a timeout is found before its wake-up, but its client has rung by now.
        if (sleep.hasTimedOut() && doorbell.isArmed()) {
            pollUntilNs = agent.nowNs() + SHORT_SLEEPS_NS;
        }
        if ((transports & EventLoopAgent.UDP) == 0) {
            if (isPollingDriver && agent.nowNs() - udpResponseNs > UDP_QUIET_NS) {
                pollDriver(false);
            }
        } else if (localDriver == null) {
            driverRinger.ring();
        } else {
            udpResponseNs = agent.nowNs();
            pollDriver(true);
        }
    }

    private void pollDriver(final boolean isPolling) {
        isPollingDriver = isPolling;
        if (!isPolling) {
            localDriver.handBack();
        }
        doorbell.watchSockets(isPolling);
    }

    private void sleep(final int workCount) {
        if (isPollingDriver && sleep.isResting()) {
            pollDriver(false);
        }
        sleep.sleepAtMost(agent.nowNs() - pollUntilNs < 0 ? 1 : WakeIdleStrategy.SLEEP_MAX_MS)
                .idle(workCount);
    }
}

package io.fencegate.transport.wakeup;

import io.fencegate.transport.driver.AgentLoan;
import io.fencegate.transport.driver.CommandTraffic;
import io.fencegate.transport.driver.DriverPoller;
import io.fencegate.transport.driver.PollerLists;
import io.fencegate.transport.driver.SharedAgent;
import io.fencegate.transport.driver.SocketWatcher;
import io.fencegate.transport.idle.ParkSignal;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.io.File;
import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

/**
 * The network thread of a media driver in this process. On its own it sleeps until a datagram arrives or a client rings
 * its doorbell. While another thread of the process calls {@link #poll()}, that thread sends and receives, and the
 * driver's own thread is on standby.
 *
 * <p>Give {@link #threadFactory} and {@link #idleStrategy()} to the driver's context. Everything is released when the
 * driver's thread ends. Thread-safe.
 */
public final class LocalDriver {
    /** An empty poll holds for as long as it took, within these limits. Code that is not compiled yet is that much slower. */
    private static final long REPEAT_MIN_NS = 3_000;

    private static final long REPEAT_MAX_NS = 50_000;

    /** A duty cycle visits every stream, so with more connections they would take quadratic time to poll it in turn. */
    static final int POLLING_CONNECTIONS_MAX = 100;

    /** The executor is not woken to resolve a name again. */
    private static final long EXECUTOR_SLEEP_MAX_MS = 200;

    /** An attached thread hands the driver back before it blocks, so the driver's own thread rarely has to notice. */
    private static final long ATTACHED_STANDBY_MS = 2 * DriverPoller.SLEEP_MAX_MS;

    private static final Map<Path, LocalDriver> RUNNING = new ConcurrentHashMap<>();

    private final SharedAgent agent = new SharedAgent();
    private final ResponseWaiters waiters = new ResponseWaiters();
    private final CommandTraffic commands = new CommandTraffic();
    private final List<DatagramChannel> sockets = new ArrayList<>();
    private final List<SocketWatcher> watchers = new ArrayList<>();
    private final AtomicBoolean wasPolled = new AtomicBoolean();
    private final AtomicReference<DriverAccess> idlePoller = new AtomicReference<>();
    private final AtomicLong repeatNs = new AtomicLong();
    private final AtomicInteger connections = new AtomicInteger();
    private final String aeronDirectory;
    private volatile long standbyMs;
    private final DoorbellRinger gateway;
    private volatile Doorbell doorbell;
    private volatile DriverPoller poller;
    private volatile AgentLoan pollerLoan;
    private volatile boolean isStandingBy;
    private WakeIdleStrategy idle;

    /** The thread that is in {@link #pollReadable}, or null. Only that thread can find itself here. */
    private Thread selectingThread;

    private Doorbell selectingWatcher;

    /** Prepares for a driver that has not been launched yet. */
    public LocalDriver(final String aeronDirectory) {
        this(aeronDirectory, WakeIdleStrategy.SLEEP_MAX_MS);
    }

    /** The driver's thread takes over once there has been no poll for twice the polling thread's longest sleep. */
    public LocalDriver(final String aeronDirectory, final long pollerSleepMaxMs) {
        standbyMs = 2 * pollerSleepMaxMs;
        this.aeronDirectory = aeronDirectory;
        gateway = new DoorbellRinger(DoorbellAddress.ofGateway(aeronDirectory));
    }

    /** Returns the driver that runs in this process with the given directory, if there is one. */
    public static Optional<LocalDriver> find(final String aeronDirectory) {
        return Optional.ofNullable(RUNNING.get(key(aeronDirectory)));
    }

    /** Wraps the factory of the driver's shared thread, or of its shared network thread. */
    public ThreadFactory threadFactory(final ThreadFactory threads) {
        return agent.threadFactory(runner -> {
            PollerLists.install(((AgentRunner) runner).agent());
            open();
            return threads.newThread(() -> {
                try {
                    runner.run();
                } finally {
                    close();
                }
            });
        });
    }

    /** Returns the idle strategy for the thread from {@link #threadFactory}. */
    public IdleStrategy idleStrategy() {
        return agent.idleStrategy(this::idle);
    }

    /** Sends and receives on the calling thread, which is expected to call again soon. Returns the work count. */
    public int poll() {
        if (!wasPolled.get()) {
            wasPolled.setRelease(true);
        }
        return Math.max(0, tryInvoke());
    }

    /**
     * Like {@link #poll()}, but reads only the sockets that a selector has reported, instead of making a system call for
     * each. Only one thread may use it.
     *
     * @param watcher the caller's doorbell, which was added with {@link #addWatcher} and watches the sockets
     * @param ageMaxNs for how long the result of the doorbell's last select is good enough
     */
    public int pollReadable(final Doorbell watcher, final long ageMaxNs) {
        watcher.checkSockets(ageMaxNs);
        selectingWatcher = watcher;
        selectingThread = Thread.currentThread();
        try {
            return poll();
        } finally {
            selectingThread = null;
        }
    }

    /** Returns whether the driver's current duty cycle should read a receive socket. */
    public boolean shouldRead(final DatagramChannel socket) {
        final SocketWatcher watcher = currentWatcher();
        return watcher == null || watcher.isReadable(socket);
    }

    /** Called by the driver when it has found a receive socket empty. */
    public void onSocketEmpty(final DatagramChannel socket) {
        final SocketWatcher watcher = currentWatcher();
        if (watcher != null) {
            watcher.onEmpty(socket);
        }
    }

    /** Returns the selector that finds readable sockets for the calling thread, or null. */
    private SocketWatcher currentWatcher() {
        if (isPollersThread()) {
            return poller.watcher();
        }
        return selectingThread == Thread.currentThread() ? selectingWatcher : null;
    }

    /**
     * Makes the calling thread the one that runs this driver, until its watcher is {@linkplain #detach detached}. It must
     * send at least every {@link DriverPoller#SLEEP_MAX_MS}. Its connections no longer poll the driver themselves.
     *
     * @param onTraffic gets the stream ID of each datagram with a payload, inside the driver's duty cycle
     * @return empty if another thread has done so
     */
    public synchronized Optional<DriverPoller> attach(final SocketWatcher watcher, final IntConsumer onTraffic) {
        if (poller != null) {
            return Optional.empty();
        }
        if (!watchers.contains(watcher)) {
            watchers.add(watcher);
            sockets.forEach(watcher::addSocket);
        }
        poller = new DriverPoller(agent, commands, watcher, onTraffic, () -> wasPolled.setRelease(true));
        return Optional.of(poller);
    }

    /** Removes the driver's sockets from a watcher whose thread has stopped polling, or is the caller. */
    public synchronized void detach(final SocketWatcher watcher) {
        if (watchers.remove(watcher)) {
            sockets.forEach(watcher::removeSocket);
        }
        if (poller != null && poller.watcher() == watcher) {
            poller = null;
            handBack();
        }
    }

    /** {@return the poller of the attached thread, or null} */
    public DriverPoller poller() {
        return poller;
    }

    /** Called by the driver once it has stored a datagram with a payload. */
    public void onReceived(final int streamId) {
        final DriverPoller attached = poller;
        if (attached != null) {
            attached.onReceived(streamId);
        }
    }

    /** Called by the driver for a datagram that follows a lost one. */
    public void onGap() {
        final DriverPoller attached = poller;
        if (attached != null) {
            attached.onGap();
        }
    }

    /** Called by the driver for a setup message. */
    public void onSetup() {
        final DriverPoller attached = poller;
        if (attached != null) {
            attached.onSetup();
        }
    }

    /** Returns whether the calling thread is attached. */
    public boolean isPollersThread() {
        final DriverPoller attached = poller;
        return attached != null && attached.isCurrentThread();
    }

    /** Adds to the number of connections that use this driver. */
    void countConnections(final int change) {
        if (connections.addAndGet(change) > POLLING_CONNECTIONS_MAX && isPolled()) {
            handBack();
        }
    }

    /** Returns whether there are so many connections or waiting threads that the driver's own thread should run it. */
    boolean isCrowded() {
        return connections.get() > POLLING_CONNECTIONS_MAX || waiters.shouldSleep();
    }

    /** Like {@link #poll()}, for one of several connections that a client polls in turn. */
    void poll(final DriverAccess connection) {
        final long startNs = System.nanoTime();
        if (poll() == 0) {
            final long endNs = System.nanoTime();
            idlePoller.setRelease(connection);
            repeatNs.setRelease(endNs + Math.max(REPEAT_MIN_NS, Math.min(endNs - startNs, REPEAT_MAX_NS)));
        } else {
            idlePoller.setRelease(null);
        }
    }

    /** Returns whether another connection has found no work a moment ago, so that a poll would only repeat that. */
    boolean wasJustPolledByOther(final DriverAccess connection) {
        final DriverAccess last = idlePoller.get();
        return last != null && last != connection && System.nanoTime() - repeatNs.get() < 0;
    }

    /** Replaces the constructor's {@code pollerSleepMaxMs}, from the next sleep of the driver's thread on. */
    public void expectPollsEvery(final long pollerSleepMaxMs) {
        standbyMs = 2 * pollerSleepMaxMs;
    }

    /** Makes the driver's thread take over at once. Call it when you stop polling. */
    public void handBack() {
        wasPolled.set(false);
        wake();
    }

    /** Sends what was just published, on the calling thread. Returns false if another thread is running the driver. */
    public boolean tryFlush() {
        return tryInvoke() != SharedAgent.BUSY;
    }

    private int tryInvoke() {
        final int workCount = agent.tryInvoke();
        if (workCount > 0) {
            commands.check();
        }
        return workCount;
    }

    /**
     * Returns the idle strategy for the driver's executor, which parses each UDP channel that a client adds.
     *
     * @param wakeConductor called when the executor has a result for the driver's conductor
     */
    public IdleStrategy executorIdleStrategy(final Runnable wakeConductor) {
        final ParkSignal signal = new ParkSignal();
        final IdleStrategy sleep = new WakeIdleStrategy(signal, 0).sleepAtMost(EXECUTOR_SLEEP_MAX_MS);
        commands.add(signal);
        return new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0) {
                wakeConductor.run();
            }
            sleep.idle(workCount);
        });
    }

    /** {@return the wake-ups for the driver's commands and events} */
    public CommandTraffic commands() {
        return commands;
    }

    /** Makes the driver's thread run a duty cycle. */
    public void wake() {
        final Doorbell opened = doorbell;
        if (opened != null) {
            opened.wake();
        }
    }

    /** Returns whether another thread is polling the driver, so that its own thread is on standby. */
    public boolean isPolled() {
        return isStandingBy;
    }

    /** Offers the agent that polls this driver to the other threads of the process. */
    public void offerPoller(final AgentLoan loan) {
        pollerLoan = loan;
    }

    /** {@return the agent that polls this driver, if it may be borrowed} */
    public Optional<AgentLoan> pollerLoan() {
        return Optional.ofNullable(pollerLoan);
    }

    /** Adds the driver's receive sockets, present and future, to the doorbell of a polling thread. */
    public synchronized void addWatcher(final Doorbell watcher) {
        watchers.add(watcher);
        sockets.forEach(watcher::addSocket);
    }

    /** Removes the driver's sockets from a doorbell that is about to be closed. */
    public synchronized void removeWatcher(final Doorbell watcher) {
        detach(watcher);
    }

    /** Called by the driver when it starts to receive on a socket. */
    public synchronized void onSocketOpened(final DatagramChannel socket) {
        sockets.add(socket);
        watchers.forEach(watcher -> watcher.addSocket(socket));
    }

    /** Called by the driver before it closes a socket. */
    public synchronized void onSocketClosing(final DatagramChannel socket) {
        sockets.remove(socket);
        watchers.forEach(watcher -> watcher.removeSocket(socket));
    }

    /** {@return the client threads that wait for this driver's datagrams} */
    public ResponseWaiters waiters() {
        return waiters;
    }

    /** Returns the ringer that wakes this driver's gateway. Use it only inside the driver's duty cycle. */
    public DoorbellRinger gateway() {
        return gateway;
    }

    private void open() {
        doorbell = new Doorbell();
        idle = new WakeIdleStrategy(doorbell, WakeIdleStrategy.SPIN_NS).allowRest();
        if (!doorbell.listen(DoorbellAddress.ofDriver(aeronDirectory))) {
            idle.sleepAtMost(1);
        }
        addWatcher(doorbell);
        commands.open(aeronDirectory);
        RUNNING.put(key(aeronDirectory), this);
    }

    private void close() {
        RUNNING.remove(key(aeronDirectory), this);
        removeWatcher(doorbell);
        CloseHelper.quietCloseAll(doorbell, gateway, commands::close);
    }

    private void idle(final int workCount) {
        if (workCount > 0) {
            commands.check();
        }
        if (isStandingBy) {
            // The duty cycle that just ran was the poll that must follow arming.
            standBy();
        } else if (workCount == 0 && wasPolled.get()) {
            idle.reset();
            doorbell.watchSockets(false);
            doorbell.arm();
            isStandingBy = true;
        } else {
            doorbell.watchSockets(true);
            idle.idle(workCount);
        }
    }

    private void standBy() {
        if (!wasPolled.getAndSet(false) || doorbell.await(poller == null ? standbyMs : ATTACHED_STANDBY_MS)) {
            doorbell.disarm();
            isStandingBy = false;
        }
    }

    /** Aeron resolves symbolic links, so clients may know the directory under another name than its driver does. */
    private static Path key(final String aeronDirectory) {
        final File directory = new File(aeronDirectory);
        try {
            return directory.getCanonicalFile().toPath();
        } catch (final IOException unresolvable) {
            return directory.getAbsoluteFile().toPath();
        }
    }
}

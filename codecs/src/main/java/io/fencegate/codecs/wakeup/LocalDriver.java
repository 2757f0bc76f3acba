package io.fencegate.codecs.wakeup;

import io.fencegate.codecs.idle.WakeIdleStrategy;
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
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

/**
 * The network thread of a media driver in this process. On its own it sleeps until a datagram arrives or a client rings its
 * doorbell. While another thread of the process calls {@link #poll()}, that thread sends and receives, and the driver's own
 * thread only stands by.
 *
 * <p>Give {@link #threadFactory} and {@link #idleStrategy()} to the driver's context. Everything is released when the
 * driver's thread ends. Any thread.
 */
public final class LocalDriver {
    /** The driver's thread takes over after this time without a poll: longer than a polling thread sleeps. */
    private static final long STANDBY_MS = 2 * WakeIdleStrategy.SLEEP_MAX_MS;

    private static final Map<Path, LocalDriver> RUNNING = new ConcurrentHashMap<>();

    private final SharedAgent agent = new SharedAgent();
    private final ResponseWaiters waiters = new ResponseWaiters();
    private final List<DatagramChannel> sockets = new ArrayList<>();
    private final List<Doorbell> watchers = new ArrayList<>();
    private final AtomicBoolean wasPolled = new AtomicBoolean();
    private final String aeronDirectory;
    private final DoorbellRinger gateway;
    private volatile Doorbell doorbell;
    private volatile boolean isStandingBy;
    private WakeIdleStrategy idle;

    /** Creates the state of a driver that is not launched yet. @param aeronDirectory of the driver */
    public LocalDriver(final String aeronDirectory) {
        this.aeronDirectory = aeronDirectory;
        gateway = new DoorbellRinger(DoorbellAddress.ofGateway(aeronDirectory));
    }

    /** Finds a driver of this process. @param aeronDirectory of the driver @return empty if none runs there */
    public static Optional<LocalDriver> find(final String aeronDirectory) {
        return Optional.ofNullable(RUNNING.get(key(aeronDirectory)));
    }

    /**
     * Wraps the factory of the driver's shared, or shared network, thread.
     *
     * @param threads creates the thread
     * @return the factory for the driver's context
     */
    public ThreadFactory threadFactory(final ThreadFactory threads) {
        return agent.threadFactory(runner -> {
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

    /** The idle strategy of that thread. @return the strategy for the driver's context */
    public IdleStrategy idleStrategy() {
        return agent.idleStrategy(this::idle);
    }

    /** Sends and receives on the calling thread, which is expected to call again soon. @return work count */
    public int poll() {
        if (!wasPolled.get()) {
            wasPolled.setRelease(true);
        }
        return Math.max(0, agent.tryInvoke());
    }

    /** The caller stops polling: the driver's thread takes over at once. */
    public void handBack() {
        wasPolled.set(false);
        wake();
    }

    /** Sends what was just published, on the calling thread. @return false if another thread is running the driver */
    public boolean tryFlush() {
        return agent.tryInvoke() != SharedAgent.BUSY;
    }

    /** Makes the driver's thread run a duty cycle. */
    public void wake() {
        final Doorbell opened = doorbell;
        if (opened != null) {
            opened.wake();
        }
    }

    /** Whether another thread sends and receives. @return true while the driver's thread stands by */
    public boolean isPolled() {
        return isStandingBy;
    }

    /** Adds the driver's receive sockets, present and future, to a doorbell. @param watcher of a thread that polls */
    public synchronized void addWatcher(final Doorbell watcher) {
        watchers.add(watcher);
        sockets.forEach(watcher::addSocket);
    }

    /** Stops updating a doorbell. @param watcher that is about to be closed */
    public synchronized void removeWatcher(final Doorbell watcher) {
        if (watchers.remove(watcher)) {
            sockets.forEach(watcher::removeSocket);
        }
    }

    /** Called by the driver. @param socket on which it receives from now on */
    public synchronized void onSocketOpened(final DatagramChannel socket) {
        sockets.add(socket);
        watchers.forEach(watcher -> watcher.addSocket(socket));
    }

    /** Called by the driver. @param socket that it is about to close */
    public synchronized void onSocketClosing(final DatagramChannel socket) {
        sockets.remove(socket);
        watchers.forEach(watcher -> watcher.removeSocket(socket));
    }

    /** {@return the client threads that wait for this driver's datagrams} */
    public ResponseWaiters waiters() {
        return waiters;
    }

    /** Wakes the gateway that uses this driver. @return for use inside the driver's duty cycle only */
    public DoorbellRinger gateway() {
        return gateway;
    }

    private void open() {
        doorbell = new Doorbell();
        idle = new WakeIdleStrategy(doorbell, WakeIdleStrategy.SPIN_NS);
        if (!doorbell.listen(DoorbellAddress.ofDriver(aeronDirectory))) {
            idle.sleepAtMost(1);
        }
        addWatcher(doorbell);
        RUNNING.put(key(aeronDirectory), this);
    }

    private void close() {
        RUNNING.remove(key(aeronDirectory), this);
        removeWatcher(doorbell);
        CloseHelper.quietCloseAll(doorbell, gateway);
    }

    private void idle(final int workCount) {
        if (isStandingBy) {
            // The duty cycle that just ran was the last look after arming.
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
        if (!wasPolled.getAndSet(false) || doorbell.await(STANDBY_MS)) {
            doorbell.disarm();
            isStandingBy = false;
        }
    }

    /** Aeron resolves links in the name, so its clients may know the directory under another name than its driver. */
    private static Path key(final String aeronDirectory) {
        final File directory = new File(aeronDirectory);
        try {
            return directory.getCanonicalFile().toPath();
        } catch (final IOException unresolvable) {
            return directory.getAbsoluteFile().toPath();
        }
    }
}

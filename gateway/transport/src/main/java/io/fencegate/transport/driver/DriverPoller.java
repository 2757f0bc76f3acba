package io.fencegate.transport.driver;

import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * Runs a media driver for a thread that sleeps on the driver's sockets between events. An event takes only the receive
 * or the send step. The whole duty cycle runs at an interval, and at every event while the driver is busy with commands
 * or a bulk transfer.
 *
 * <p>Only its thread may call {@link #receive()} and {@link #send()}; any thread may call the rest. Does not allocate.
 */
public final class DriverPoller {
    /** Bounds the delay of flow control, loss reports and deferred messages while there are events. */
    public static final long WHOLE_CYCLE_INTERVAL_MS = 10;

    /** Less than the interval of Aeron's status messages. */
    public static final long SLEEP_MAX_MS = 150;

    /** Half of the smallest window, so that flow control runs before a sender has to wait for it. */
    private static final int BULK_LENGTH = 16 * 1024;

    /** How long the driver counts as busy after a command, a loss or a bulk transfer. */
    private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Their next step may come without a wake-up, so a sleep lasts this part of the time since the last one. */
    private static final int SLEEP_DIVISOR = 4;

    /** A step is repeated while it finds work, but the thread has other duties. */
    private static final int REPEATS_MAX = 64;

    private static final int WHOLE_CYCLES_MAX = 4;

    private final SharedAgent.Step receiveStep = this::receiveAll;
    private final SharedAgent.Step sendStep = this::sendAll;
    private final SharedAgent.Step flushStep = this::sendPublished;
    private final SharedAgent agent;
    private final DriverSteps steps;
    private final CommandTraffic commands;
    private final SocketWatcher watcher;
    private final IntConsumer onTraffic;
    private final Runnable onPolled;
    private final Thread thread = Thread.currentThread();
    private volatile long busyNs = System.nanoTime();
    private volatile long wholeCycleDueNs = busyNs;
    private volatile boolean hasDeferred;
    private volatile boolean hasWorkLeft;

    // Guarded by the agent's lock.
    private int length;
    private boolean mayDefer;
    private boolean isReceiving;

    /**
     * Creates a poller for the calling thread.
     *
     * @param onTraffic gets the stream ID of each datagram with a payload, on the thread that sends or receives it
     * @param onPolled keeps the driver's own thread on standby
     */
    public DriverPoller(
            final SharedAgent agent,
            final CommandTraffic commands,
            final SocketWatcher watcher,
            final IntConsumer onTraffic,
            final Runnable onPolled) {
        this.agent = agent;
        this.commands = commands;
        this.watcher = watcher;
        this.onTraffic = onTraffic;
        this.onPolled = onPolled;
        steps = new DriverSteps(agent.agent());
    }

    /** Reads the sockets that the watcher has found readable. */
    public void receive() {
        if (agent.tryRun(receiveStep) == SharedAgent.BUSY) {
            // The sockets stay readable, and the thread that has the driver may be waiting for this core.
            Thread.yield();
        }
    }

    /**
     * Sends what has been published, and runs the whole duty cycle if that is due.
     *
     * @return the work count of the whole duty cycle, after which the caller may have new messages or room to publish;
     *     or {@link SharedAgent#BUSY}
     */
    public int send() {
        final int workCount = agent.tryRun(sendStep);
        if (workCount == SharedAgent.BUSY) {
            hasWorkLeft = true;
        } else {
            onPolled.run();
        }
        return workCount;
    }

    /** Sends what has been published, and reads no socket. Returns false if the poller's thread has to follow up. */
    public boolean tryFlush() {
        return agent.tryRun(flushStep) != SharedAgent.BUSY && !hasWorkLeft && !isBusy() && !commands.hasUnread();
    }

    /** Returns whether {@link #send()} has work even if nothing was published. */
    public boolean isDue() {
        return hasWorkLeft || System.nanoTime() - wholeCycleDueNs >= 0 || isBusy() || commands.hasUnread();
    }

    /** Returns whether streams are being added or removed, or carry enough to depend on flow control. */
    public boolean isBusy() {
        return quietNs() < BUSY_NS;
    }

    /** Returns for how long the driver can do without {@link #send()}. */
    public long sleepMaxMs() {
        final long sleepMs = hasWorkLeft ? 1 : 1 + TimeUnit.NANOSECONDS.toMillis(quietNs()) / SLEEP_DIVISOR;
        return Math.min(sleepMs, hasDeferred ? WHOLE_CYCLE_INTERVAL_MS : SLEEP_MAX_MS);
    }

    /** Returns whether the caller is the thread that this poller was created for. */
    public boolean isCurrentThread() {
        return thread == Thread.currentThread();
    }

    /** {@return the selector of this poller's thread} */
    public SocketWatcher watcher() {
        return watcher;
    }

    /** Called by the driver once it has stored a datagram with a payload. */
    public void onReceived(final int streamId) {
        onTraffic.accept(streamId);
        if (!isReceiving) {
            watcher.wake();
        }
    }

    /** Called by the driver once it has sent a datagram with a payload. */
    public void onSent(final int streamId) {
        onTraffic.accept(streamId);
    }

    /** Called by the driver after a loss, whose report takes several whole duty cycles. */
    public void onGap() {
        busyNs = System.nanoTime();
    }

    /** Called by the driver for a setup message, for which its conductor may have to create an image. */
    public void onSetup() {
        hasWorkLeft = true;
    }

    /** Called by the driver for a message that nobody waits for. Returns true if a whole duty cycle will send it. */
    public boolean tryDefer() {
        if (mayDefer) {
            hasDeferred = true;
        }
        return mayDefer;
    }

    private long quietNs() {
        final long nowNs = System.nanoTime();
        return Math.max(0, Math.min(nowNs - busyNs, nowNs - commands.changedNs()));
    }

    private int receiveAll() throws Exception {
        int repeats = 0;
        isReceiving = true;
        try {
            while (repeats < REPEATS_MAX && count(steps.receive()) > 0) {
                repeats++;
            }
        } finally {
            isReceiving = false;
        }
        return repeats;
    }

    private int sendAll() throws Throwable {
        sendPublished();
        return isDue() ? runWholeCycles() : 0;
    }

    private int sendPublished() throws Throwable {
        int repeats = 0;
        mayDefer = true;
        try {
            while (repeats < REPEATS_MAX && count(steps.send()) > 0) {
                repeats++;
            }
        } finally {
            mayDefer = false;
        }
        if (repeats == REPEATS_MAX) {
            hasWorkLeft = true;
        }
        return repeats;
    }

    private int runWholeCycles() throws Exception {
        wholeCycleDueNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WHOLE_CYCLE_INTERVAL_MS);
        hasWorkLeft = false;
        hasDeferred = false;
        int cycles = 0;
        while (cycles < WHOLE_CYCLES_MAX && count(steps.runAll()) > 0) {
            cycles++;
        }
        if (cycles == WHOLE_CYCLES_MAX) {
            hasWorkLeft = true;
        }
        length = 0;
        commands.check();
        return cycles;
    }

    private int count(final int workCount) {
        length += workCount;
        if (length >= BULK_LENGTH) {
            length = 0;
            busyNs = System.nanoTime();
        }
        return workCount;
    }
}

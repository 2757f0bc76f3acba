package io.fencegate.storage.replay;

import io.aeron.ExclusivePublication;
import io.fencegate.transport.wakeup.DoorbellAddress;
import io.fencegate.transport.wakeup.DoorbellRinger;
import io.fencegate.transport.wakeup.LocalDriver;

/**
 * Gets the replay agent's responses to their readers without waiting for a timer, and with few thread hand-offs. A
 * single gateway's media driver in this process is run on the calling thread. For IPC, the driver is woken only to
 * raise a limit.
 *
 * <p>The replay agent's thread; does not allocate per response.
 */
public final class ReaderWakeUps implements AutoCloseable {
    /** The driver is woken when only one part in this many of a term may still be written. */
    private static final int LOW_WINDOW_SHARE = 4;

    /** Another thread's duty cycle takes a few microseconds. */
    private static final int FLUSH_ATTEMPTS_MAX = 200;

    /** A whole response at the MTU of a local client. The driver's thread sends the rest. */
    private static final int DATAGRAMS_MAX = 10;

    private final String aeronDirectory;
    private final Runnable wakeDriver;
    private final LocalDriver localDriver;
    private final DoorbellRinger conductor;
    private int datagramsDue;

    /**
     * Connects to the running media driver in a directory.
     *
     * @param wakeDriver wakes the thread that runs the media driver
     * @param mayRunDriver false on a member: the driver would also receive the other members' datagrams, which
     *     allocates, and the consensus thread that sleeps on the sockets would miss them
     */
    public ReaderWakeUps(final String aeronDirectory, final Runnable wakeDriver, final boolean mayRunDriver) {
        this.aeronDirectory = aeronDirectory;
        this.wakeDriver = wakeDriver;
        localDriver = mayRunDriver ? LocalDriver.find(aeronDirectory).orElse(null) : null;
        conductor = new DoorbellRinger(DoorbellAddress.ofConductor(aeronDirectory));
        conductor.connect();
    }

    /** Returns where an IPC client that follows may have a doorbell. */
    DoorbellAddress doorbellOf(final int sessionId) {
        return DoorbellAddress.ofReader(aeronDirectory, sessionId);
    }

    void onIpcSent(final ExclusivePublication responses) {
        if (responses.availableWindow() < responses.termBufferLength() / LOW_WINDOW_SHARE) {
            onBackPressure();
        }
    }

    void onUdpSent(final int datagrams) {
        datagramsDue += datagrams;
    }

    void onBackPressure() {
        conductor.ring();
        wakeDriver.run();
    }

    /**
     * Sends the datagrams of a duty cycle. The driver sends one for each connection in each of its own. Flow control
     * may hold back a part of several, so the driver is then woken too.
     */
    void flush() {
        boolean isSent = true;
        for (int i = 0; i < Math.min(datagramsDue, DATAGRAMS_MAX) && isSent; i++) {
            isSent = tryFlush();
        }
        if (!isSent || datagramsDue > 1) {
            wakeDriver.run();
        }
        datagramsDue = 0;
    }

    private boolean tryFlush() {
        for (int i = 0; i < FLUSH_ATTEMPTS_MAX && localDriver != null; i++) {
            if (localDriver.tryFlush()) {
                return true;
            }
            Thread.onSpinWait();
        }
        return false;
    }

    @Override
    public void close() {
        conductor.close();
    }
}

package io.fencegate.transport.wakeup;

import io.fencegate.transport.idle.ParkSignal;

/**
 * Moves a client's datagrams through its media driver without waiting for the driver's timer. A {@link LocalDriver} is
 * run on the client's thread, a Fencegate driver in another process is woken, and any other driver is left to poll.
 *
 * <p>One thread at a time.
 */
public final class DriverAccess implements AutoCloseable {
    private static final long SLEEP_MS = 10;

    private final LocalDriver local;
    private final DoorbellRinger ringer;
    private final ParkSignal response = new ParkSignal();
    private boolean isArmed;
    private boolean hasPublished;
    private boolean isClosed;

    /** Connects to the running driver in a directory. */
    public DriverAccess(final String aeronDirectory) {
        local = LocalDriver.find(aeronDirectory).orElse(null);
        ringer = new DoorbellRinger(DoorbellAddress.ofDriver(aeronDirectory));
        ringer.connect();
        if (local != null) {
            local.countConnections(1);
        }
    }

    /** Wakes the driver's own thread, for a command or to move a publication's limit. */
    public void wake() {
        if (local == null || !local.isPollersThread()) {
            ringer.ring();
        }
    }

    /**
     * Call after publishing a UDP message. If the client polls a local driver, the message is sent by the next poll.
     */
    public void onPublished() {
        if (local != null && local.isPollersThread()) {
            return;
        }
        hasPublished = true;
        if (local == null || !local.isPolled()) {
            ringer.ring();
        } else if (local.isCrowded() || local.poller() != null) {
            local.handBack();
        }
    }

    /** Makes a local driver end {@link #trySleep} when the response stream with this Aeron session ID has data. */
    public void watch(final int sessionId) {
        if (local != null) {
            local.waiters().add(sessionId, response);
        }
    }

    /** Counts the calling thread as waiting for a response, until {@link #endWait()}. */
    public void startWait() {
        if (local != null) {
            local.waiters().countWaiting(1);
        }
    }

    public void endWait() {
        if (local != null) {
            isArmed = false;
            response.disarm();
            local.waiters().countWaiting(-1);
        }
    }

    /**
     * Sleeps until the watched stream has data, or for 10 ms, if too many threads are waiting for each to poll the
     * driver. Poll between two calls, because the first only arms the signal.
     *
     * @return false if the caller should use its own idle strategy
     */
    public boolean trySleep() {
        if (local == null || !local.waiters().shouldSleep()) {
            return false;
        }
        if (isArmed) {
            if (local.isPolled()) {
                local.handBack();
            }
            response.await(SLEEP_MS);
        }
        isArmed = true;
        response.arm();
        return true;
    }

    /** Sends and receives, if the driver is in this process and has few users. */
    public void poll() {
        if (local != null && !local.isPollersThread() && !local.isCrowded()) {
            if (hasPublished || !local.wasJustPolledByOther(this)) {
                local.poll(this);
            }
            hasPublished = false;
        }
    }

    /** Sends the last messages, and hands a local driver back to its thread. */
    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        if (local != null) {
            local.countConnections(-1);
            local.waiters().remove(response);
            local.tryFlush();
            local.handBack();
        }
        ringer.ring();
        ringer.close();
    }
}

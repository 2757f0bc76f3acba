package io.fencegate.client.fetch;

import io.aeron.Image;
import io.fencegate.client.gateway.GatewayConnection;
import io.fencegate.codecs.idle.WakeSignal;
import io.fencegate.codecs.wakeup.Doorbell;
import io.fencegate.codecs.wakeup.DoorbellAddress;
import io.fencegate.codecs.wakeup.LocalDriver;
import java.io.UncheckedIOException;
import java.util.IdentityHashMap;
import java.util.Map;
import org.agrona.CloseHelper;

/**
 * Wakes a client's sleeping thread when a response to one of its follows arrives. Over IPC the gateway rings a
 * doorbell. Over UDP the thread sleeps on the sockets of a media driver in this process.
 *
 * <p>It opens nothing until the client follows. Connections attach and detach on the client's thread. The sleeping
 * thread need not be that one, and may use the signal once a connection has been attached.
 */
public final class FetchSignal implements WakeSignal, AutoCloseable {
    /** The Aeron session IDs of the attached UDP connections' responses. */
    private final Map<GatewayConnection, Integer> sessions = new IdentityHashMap<>();

    private volatile Doorbell doorbell;

    /** Null unless a UDP connection is attached. */
    private LocalDriver driver;

    FetchSignal() {}

    /** Returns false if this connection's responses cannot wake the thread, which then has to poll. */
    boolean tryAttach(final GatewayConnection connection) {
        try {
            if (doorbell == null) {
                doorbell = new Doorbell();
            }
            return connection.isIpc()
                    ? doorbell.listen(DoorbellAddress.ofReader(
                            connection.aeronDirectory(), connection.requests().sessionId()))
                    : tryWatchDriver(connection);
        } catch (final UncheckedIOException noFileDescriptors) {
            return false;
        }
    }

    private boolean tryWatchDriver(final GatewayConnection connection) {
        final LocalDriver local = LocalDriver.find(connection.aeronDirectory()).orElse(null);
        final Image responses = connection.responseImage();
        if (local == null || responses == null || !local.waiters().isEnabled() || driver != null && driver != local) {
            return false;
        }
        if (driver == null) {
            driver = local;
            local.addWatcher(doorbell);
        }
        // Another thread may take the datagram from the socket first.
        local.waiters().add(responses.sessionId(), doorbell);
        sessions.put(connection, responses.sessionId());
        return true;
    }

    /** Returns whether an attached connection's responses wake the thread. A gateway may not get to the doorbell. */
    boolean isWokenBy(final GatewayConnection connection) {
        return !connection.isIpc() || doorbell.hasRinger();
    }

    void detach(final GatewayConnection connection) {
        if (connection.isIpc()) {
            doorbell.stopListening();
            return;
        }
        driver.waiters().remove(sessions.remove(connection), doorbell);
        if (sessions.isEmpty()) {
            leaveDriver();
        }
    }

    private void leaveDriver() {
        if (driver != null) {
            driver.removeWatcher(doorbell);
            driver.waiters().remove(doorbell);
            driver = null;
        }
    }

    /**
     * Sets whether any datagram of the media driver ends a sleep. That saves a hand-off from the driver's thread, but
     * costs a wake-up for each response that other threads wait for.
     */
    public void watchSockets(final boolean isWatching) {
        doorbell.watchSockets(isWatching);
    }

    @Override
    public void arm() {
        doorbell.arm();
    }

    @Override
    public void disarm() {
        doorbell.disarm();
    }

    @Override
    public boolean await(final long timeoutMs) {
        return doorbell.await(timeoutMs);
    }

    @Override
    public void wake() {
        final Doorbell opened = doorbell;
        if (opened != null) {
            opened.wake();
        }
    }

    /**
     * Call it after the connections have been closed. A full heap may have left one half attached, and the driver would
     * fail on a closed doorbell.
     */
    @Override
    public void close() {
        CloseHelper.closeAll(this::leaveDriver, doorbell);
    }
}

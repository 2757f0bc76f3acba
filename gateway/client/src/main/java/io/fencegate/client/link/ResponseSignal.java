package io.fencegate.client.link;

import io.fencegate.transport.idle.WakeSignal;
import io.fencegate.transport.wakeup.Doorbell;
import io.fencegate.transport.wakeup.DoorbellAddress;
import io.fencegate.transport.wakeup.LocalDriver;
import java.io.UncheckedIOException;
import java.nio.channels.SelectableChannel;
import java.util.IdentityHashMap;
import java.util.Map;
import org.agrona.CloseHelper;

/**
 * Wakes a client's sleeping thread when a response arrives that it may wait long for: a follow's records, or the grant
 * of a queued acquire. Over IPC the server rings a doorbell. Over UDP the thread sleeps on the sockets of a media driver
 * in this process.
 *
 * <p>It opens nothing until its first use. Connections attach and detach on the client's thread. The sleeping thread
 * need not be that one, and may use the signal once a connection has been attached.
 */
public final class ResponseSignal implements WakeSignal, AutoCloseable {
    /** The Aeron session IDs of the attached UDP connections' responses. */
    private final Map<Object, Integer> sessions = new IdentityHashMap<>();

    /** The sockets of the attached streams through a proxy. */
    private final Map<Object, SelectableChannel> sockets = new IdentityHashMap<>();

    private volatile Doorbell doorbell;

    /** Null unless a UDP connection is attached. */
    private LocalDriver driver;

    /** Whether an IPC connection is attached. The doorbell has only one address. */
    private boolean isListening;

    /** Attaches an IPC connection. Returns false if its responses cannot wake the thread, as beside another one. */
    public boolean tryAttachIpc(final DoorbellAddress address) {
        if (isListening) {
            return false;
        }
        isListening = tryOpen() && doorbell.listen(address);
        return isListening;
    }

    /** Attaches a UDP connection, by the Aeron session of its responses. Returns false if they cannot wake the thread. */
    public boolean tryAttachUdp(final Object connection, final String aeronDirectory, final int sessionId) {
        final LocalDriver local = LocalDriver.find(aeronDirectory).orElse(null);
        if (local == null || !local.waiters().isEnabled() || driver != null && driver != local || !tryOpen()) {
            return false;
        }
        if (driver == null) {
            driver = local;
            local.addWatcher(doorbell);
        }
        // Another thread may take the datagram from the socket first.
        local.waiters().add(sessionId, doorbell);
        sessions.put(connection, sessionId);
        return true;
    }

    /** Attaches a stream whose responses arrive on a socket. Returns false if they cannot wake the thread. */
    public boolean tryAttachSocket(final Object stream, final SelectableChannel socket) {
        if (!socket.isOpen() || !tryOpen()) {
            return false;
        }
        if (!sockets.containsValue(socket)) {
            doorbell.addSocket(socket);
        }
        sockets.put(stream, socket);
        return true;
    }

    private boolean tryOpen() {
        try {
            if (doorbell == null) {
                doorbell = new Doorbell();
            }
            return true;
        } catch (final UncheckedIOException | OutOfMemoryError noDescriptorsOrDirectMemory) {
            return false;
        }
    }

    /** Returns whether the server of the attached IPC connection has reached the doorbell. */
    public boolean hasRinger() {
        return doorbell.hasRinger();
    }

    /** Detaches a connection of any kind. */
    public void detach(final Object connection) {
        final SelectableChannel socket = sockets.remove(connection);
        if (socket != null) {
            if (!sockets.containsValue(socket)) {
                doorbell.removeSocket(socket);
            }
            return;
        }
        final Integer sessionId = sessions.remove(connection);
        if (sessionId == null) {
            isListening = false;
            doorbell.stopListening();
            return;
        }
        driver.waiters().remove(sessionId, doorbell);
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

package io.fencegate.client.gateway;

import io.aeron.ExclusivePublication;
import io.fencegate.transport.wakeup.DoorbellAddress;
import io.fencegate.transport.wakeup.DoorbellRinger;
import org.agrona.CloseHelper;

/**
 * Wakes the threads that an IPC client's requests depend on: the gateway's event loop, and the media driver's conductor,
 * which moves the publication's limit. Left to its timer, the conductor would pass half a term per millisecond.
 */
final class IpcWakeUps implements AutoCloseable {
    /** The conductor is woken when only one part in this many of a term may still be written. */
    private static final int LOW_WINDOW_SHARE = 8;

    private final DoorbellRinger eventLoop;
    private final DoorbellRinger conductor;
    private boolean isConnected;
    private long checkPosition;

    IpcWakeUps(final String aeronDirectory) {
        eventLoop = new DoorbellRinger(DoorbellAddress.ofGateway(aeronDirectory));
        conductor = new DoorbellRinger(DoorbellAddress.ofConductor(aeronDirectory));
    }

    void onSent(final ExclusivePublication requests, final long position) {
        if (!isConnected) {
            // Only now is it certain that the gateway, and so its doorbell, is there.
            isConnected = true;
            eventLoop.connect();
            conductor.connect();
        }
        eventLoop.ring();
        if (position >= checkPosition) {
            final int lowWindow = requests.termBufferLength() / LOW_WINDOW_SHARE;
            checkPosition = position + lowWindow / 2;
            if (requests.availableWindow() < lowWindow) {
                conductor.ring();
            }
        }
    }

    void onBackPressure() {
        conductor.ring();
        // Where cores are few, the conductor may be waiting for this one.
        Thread.yield();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(eventLoop, conductor);
    }
}

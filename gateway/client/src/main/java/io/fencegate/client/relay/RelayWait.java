package io.fencegate.client.relay;

import io.fencegate.client.link.ResponseWait;
import org.agrona.CloseHelper;

/** A {@link ResponseWait} on the socket to a proxy. A batch reads the socket once, and writes it once. */
public final class RelayWait implements ResponseWait {
    private final RelayLink link;

    /** Null while released. */
    private volatile SocketWait socket;

    public RelayWait(final RelayLink link) {
        this.link = link;
    }

    @Override
    public void batch(final Runnable cycles) {
        link.cycle(() -> {
            cycles.run();
            return 0;
        });
    }

    @Override
    public long prepare() {
        if (socket == null) {
            socket = new SocketWait();
        }
        return link.flushAndWatch(socket) ? Long.MAX_VALUE : UNAVAILABLE;
    }

    @Override
    public void sleep(final long timeoutNs) {
        socket.sleep(timeoutNs, true);
    }

    @Override
    public void wake() {
        final SocketWait opened = socket;
        if (opened != null) {
            opened.wake();
        }
    }

    @Override
    public void release() {
        CloseHelper.close(socket);
        socket = null;
    }
}

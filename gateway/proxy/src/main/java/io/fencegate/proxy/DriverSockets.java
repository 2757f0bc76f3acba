package io.fencegate.proxy;

import io.fencegate.transport.driver.DriverPoller;
import io.fencegate.transport.driver.SocketWatcher;
import io.netty.channel.IoRegistration;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoOps;
import io.netty.channel.nio.NioSelectableChannelIoHandle;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The receive sockets of the proxy's media driver in Netty's selector, so that a server's response wakes the event loop.
 *
 * <p>Only the event loop uses it, except where {@link SocketWatcher} allows any thread.
 */
final class DriverSockets implements SocketWatcher {
    private final Map<SelectableChannel, IoRegistration> registrations = new HashMap<>();
    private final List<SelectableChannel> readable = new ArrayList<>();
    private final ManualIoEventLoop loop;

    DriverSockets(final ManualIoEventLoop loop) {
        this.loop = loop;
    }

    @Override
    public void addSocket(final SelectableChannel socket) {
        loop.execute(() -> register(socket));
    }

    private void register(final SelectableChannel socket) {
        final IoRegistration registration = loop.register(new Handle(socket)).getNow();
        try {
            if (registration != null) {
                registrations.put(socket, registration);
                registration.submit(NioIoOps.READ);
            }
        } catch (final CancelledKeyException closedMeanwhile) {
            deregister(socket);
        }
    }

    @Override
    public void removeSocket(final SelectableChannel socket) {
        loop.execute(() -> deregister(socket));
    }

    private void deregister(final SelectableChannel socket) {
        final IoRegistration registration = registrations.remove(socket);
        if (registration != null) {
            registration.cancel();
        }
    }

    @Override
    public void wake() {
        loop.wakeup();
    }

    @Override
    public boolean isReadable(final DatagramChannel socket) {
        return readable.contains(socket);
    }

    @Override
    public void onEmpty(final DatagramChannel socket) {
        readable.remove(socket);
    }

    /** Has the driver read the sockets that the last select has reported, and returns their number. */
    int receive(final DriverPoller poller) {
        final int count = readable.size();
        if (count > 0) {
            poller.receive();
            readable.clear();
        }
        return count;
    }

    private final class Handle extends NioSelectableChannelIoHandle<SelectableChannel> {
        Handle(final SelectableChannel socket) {
            super(socket);
        }

        @Override
        protected void handle(final SelectableChannel socket, final SelectionKey key) {
            readable.add(socket);
        }

        @Override
        public void close() {
            // The socket belongs to the media driver.
        }
    }
}

package io.fencegate.transport.driver.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A port mapping from 127.0.0.2 to the same port of 127.0.0.1, for one sender. It records the datagrams, and lets a test
 * send others in the name of either side.
 */
final class Relay implements AutoCloseable {
    final List<byte[]> toServer = new CopyOnWriteArrayList<>();
    final List<byte[]> toSender = new CopyOnWriteArrayList<>();

    private final DatagramSocket socket;
    private final InetSocketAddress server;
    private final Thread thread;
    private volatile SocketAddress sender;

    Relay(final int port) throws IOException {
        socket = new DatagramSocket(new InetSocketAddress("127.0.0.2", port));
        server = new InetSocketAddress("127.0.0.1", port);
        thread = Thread.ofPlatform().name("test-relay").start(this::run);
    }

    String endpoint() {
        return "127.0.0.2:" + server.getPort();
    }

    void sendToServer(final byte[] datagram) {
        send(datagram, server);
    }

    void sendToSender(final byte[] datagram) {
        send(datagram, sender);
    }

    @Override
    public void close() {
        socket.close();
        try {
            thread.join();
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(final byte[] datagram, final SocketAddress to) {
        try {
            socket.send(new DatagramPacket(datagram, datagram.length, to));
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void run() {
        final byte[] buffer = new byte[1 << 16];
        try {
            while (true) {
                final DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                socket.receive(packet);
                final byte[] datagram = Arrays.copyOf(buffer, packet.getLength());
                if (packet.getSocketAddress().equals(server)) {
                    sendToSender(datagram);
                    toSender.add(datagram);
                } else {
                    sender = packet.getSocketAddress();
                    sendToServer(datagram);
                    toServer.add(datagram);
                }
            }
        } catch (final IOException | UncheckedIOException ignored) {
            // The socket is closed.
        }
    }
}

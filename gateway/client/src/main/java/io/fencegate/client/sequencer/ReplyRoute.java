package io.fencegate.client.sequencer;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Finds the local address on which the sequencer can reach this client. Thread-safe. */
public final class ReplyRoute {
    /** A response channel with this host uses the address that {@link #find} returns at each connection attempt. */
    public static final String ANY_HOST = "0.0.0.0";

    private static final int ANY_PORT = 9;

    private ReplyRoute() {}

    /**
     * Returns the local address that routes to a node, and may block on the name service. An IPv4 loopback address is
     * returned only if no node needs another one.
     *
     * @param ingressEndpoints the nodes, as {@code 0=host:port,1=host:port}
     * @return the address, or nothing if no node resolves and has a route
     */
    public static Optional<InetAddress> find(final String ingressEndpoints) {
        InetAddress loopback = null;
        for (final String node : ingressEndpoints.split(",")) {
            final String host = node.replaceAll("^\\s*\\d+=|:\\d+\\s*$", "");
            // Connecting a datagram socket selects a route and sends nothing.
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(InetAddress.getByName(host), ANY_PORT));
                final InetAddress local = socket.getLocalAddress();
                if (!isIpv4Loopback(local)) {
                    return Optional.of(local);
                }
                loopback = local;
            } catch (final IOException ignored) {
                // Another node may have a route; if none has, connecting reports it.
            }
        }
        return Optional.ofNullable(loopback);
    }

    /** {@return whether an address is in 127.0.0.0/8} */
    public static boolean isIpv4Loopback(final InetAddress address) {
        return address instanceof Inet4Address && address.isLoopbackAddress();
    }

    /** {@return an address as the host of an endpoint} */
    public static String format(final InetAddress address) {
        return address instanceof Inet4Address ? address.getHostAddress() : "[" + address.getHostAddress() + "]";
    }
}

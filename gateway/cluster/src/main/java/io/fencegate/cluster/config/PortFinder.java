package io.fencegate.cluster.config;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;

/**
 * Finds unused UDP ports below the usual ephemeral range. The ports are not reserved, so each process starts
 * its search at a different port to make collisions unlikely.
 *
 * <p>Thread-safe.
 */
public final class PortFinder {
    private static final int PORT_MIN = 12_000;
    private static final int PORT_MAX = 32_000;
    private static final int PORTS_PER_PROCESS = 125;
    private static final AtomicLong NEXT =
            new AtomicLong(ProcessHandle.current().pid() * PORTS_PER_PROCESS);

    private PortFinder() {}

    /**
     * Free ports in a row.
     *
     * @param host to which they belong, of this machine
     * @param count how many, from 1
     * @return the first of them
     * @throws IllegalStateException if there are none
     */
    public static int inARow(final String host, final int count) {
        try {
            final InetAddress address = InetAddress.getByName(host);
            for (int looked = 0; looked < PORT_MAX - PORT_MIN; looked += count) {
                final int first = PORT_MIN + (int) (NEXT.getAndAdd(count) % (PORT_MAX - PORT_MIN - count));
                if (areFree(address, first, count)) {
                    return first;
                }
            }
            throw new IllegalStateException("not enough free UDP ports: host=" + host + " wanted=" + count + " from="
                    + PORT_MIN + " to=" + PORT_MAX);
        } catch (final IOException e) {
            throw new IllegalStateException("unknown host: host=" + host, e);
        }
    }

    private static boolean areFree(final InetAddress address, final int first, final int count) {
        final List<DatagramSocket> held = new ArrayList<>();
        try {
            for (int port = first; port < first + count; port++) {
                held.add(new DatagramSocket(new InetSocketAddress(address, port)));
            }
            return true;
        } catch (final IOException used) {
            return false;
        } finally {
            CloseHelper.closeAll(held);
        }
    }
}

package io.fencegate.cluster.config;

import io.fencegate.transport.net.PortPlaceholder;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;

/**
 * Consecutive free ports below the usual ephemeral range, kept for servers in this process until closed.
 *
 * <p>Aeron binds some ports late or only for a while, such as the one for catch-up. Two things keep them available:
 *
 * <ul>
 *   <li>A {@link PortPlaceholder} occupies each port while no server does, which excludes all other programs.
 *   <li>Ports are handed out in blocks, and each block has a lock port that its owner keeps bound. This excludes other
 *       Fencegate processes even when the ports are unbound. The kernel releases the lock when its owner dies.
 * </ul>
 *
 * <p>Thread-safe to create; close it on one thread.
 */
public final class PortReservation implements AutoCloseable {
    /** Above the default ports of deployed servers. */
    private static final int PORT_FIRST = 14_000;

    private static final int BLOCK_LENGTH = 8;
    private static final int BLOCKS = 2_000;
    private static final int LOCK_PORT_FIRST = PORT_FIRST + BLOCKS * BLOCK_LENGTH;

    /** Processes start far apart, so that the clients of one that has just ended do not reach the servers of the next. */
    private static final AtomicLong NEXT_BLOCK =
            new AtomicLong(ProcessHandle.current().pid() * 17);

    private final List<DatagramSocket> locks = new ArrayList<>();
    private final List<PortPlaceholder> placeholders = new ArrayList<>();
    private final int first;

    private PortReservation(final int first) {
        this.first = first;
    }

    /**
     * Reserves UDP ports.
     *
     * @param host a name or address of this machine
     * @param count the number of ports, at least 1
     * @return the reservation; the caller must close it
     * @throws IllegalStateException if there are not enough free ports
     */
    public static PortReservation udp(final String host, final int count) {
        return reserve(host, count, false);
    }

    /** Like {@link #udp}, but reserves the last port for TCP too, as a gateway member needs it. */
    public static PortReservation udpAndLastTcp(final String host, final int count) {
        return reserve(host, count, true);
    }

    /** Returns the first port. */
    public int first() {
        return first;
    }

    /** Frees the ports for any program to bind, but keeps other Fencegate processes from picking them. */
    void unbindPorts() {
        CloseHelper.closeAll(placeholders);
        placeholders.clear();
    }

    @Override
    public void close() {
        unbindPorts();
        CloseHelper.closeAll(locks);
    }

    private static PortReservation reserve(final String host, final int count, final boolean isLastTcp) {
        final InetAddress address = resolve(host);
        final int blocks = (Math.max(1, count) - 1) / BLOCK_LENGTH + 1;
        for (int tried = 0; tried + blocks <= BLOCKS; tried += blocks) {
            final int block = (int) (NEXT_BLOCK.getAndAdd(blocks) % (BLOCKS - blocks + 1));
            final PortReservation reservation = new PortReservation(PORT_FIRST + block * BLOCK_LENGTH);
            try {
                reservation.lock(address, block, blocks);
                reservation.occupy(address, count, isLastTcp);
                return reservation;
            } catch (final IOException taken) {
                reservation.close();
            }
        }
        throw new IllegalStateException("not enough free UDP ports: host=" + host + " wanted=" + count + " from="
                + PORT_FIRST + " to=" + LOCK_PORT_FIRST);
    }

    private void lock(final InetAddress address, final int block, final int blocks) throws IOException {
        for (int i = block; i < block + blocks; i++) {
            locks.add(new DatagramSocket(new InetSocketAddress(address, LOCK_PORT_FIRST + i)));
        }
    }

    private void occupy(final InetAddress address, final int count, final boolean isLastTcp) throws IOException {
        for (int port = first; port < first + count; port++) {
            placeholders.add(PortPlaceholder.occupy(PortPlaceholder.Protocol.UDP, address, port));
        }
        if (isLastTcp) {
            placeholders.add(PortPlaceholder.occupy(PortPlaceholder.Protocol.TCP, address, first + count - 1));
        }
    }

    private static InetAddress resolve(final String host) {
        try {
            return InetAddress.getByName(host);
        } catch (final UnknownHostException e) {
            throw new IllegalStateException("unknown host: host=" + host, e);
        }
    }
}

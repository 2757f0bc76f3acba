package io.fencegate.testsupport;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Finds loopback ports that a test binds later, or binds again. They lie below the ephemeral range, so the kernel does
 * not give them to another socket in between. Each has a lock port, which keeps other test processes from picking it.
 *
 * <p>Thread-safe.
 */
public final class TestPorts {
    private static final int PORT_FIRST = 10_000;

    /** As many lock ports follow, and end below the default ports of servers. */
    private static final int PORTS = 1_500;

    /** Tests do not return their ports, so the oldest claim expires. */
    private static final int CLAIMS_MAX = 128;

    private static final Queue<DatagramSocket> CLAIMS = new ArrayDeque<>();

    /** Processes start far apart. */
    private static long next = ProcessHandle.current().pid() * 131;

    private TestPorts() {}

    /** Returns a port that is free for UDP and TCP. */
    public static synchronized int free() {
        for (int tried = 0; tried < PORTS; tried++) {
            final int port = PORT_FIRST + (int) (next++ % PORTS);
            if (tryClaim(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no free port: from=" + PORT_FIRST + " count=" + PORTS);
    }

    private static boolean tryClaim(final int port) {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        try {
            // The lock comes first: probing the port of another process could make its bind fail.
            CLAIMS.add(new DatagramSocket(port + PORTS, loopback));
            if (CLAIMS.size() > CLAIMS_MAX) {
                CLAIMS.remove().close();
            }
            new DatagramSocket(port, loopback).close();
            new ServerSocket(port, 1, loopback).close();
            return true;
        } catch (final IOException taken) {
            return false;
        }
    }
}

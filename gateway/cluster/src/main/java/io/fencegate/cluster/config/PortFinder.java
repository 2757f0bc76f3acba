package io.fencegate.cluster.config;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * Finds unused UDP ports for a caller that binds them by other means, such as a child process. No other Fencegate process
 * picks the same ports, but another program can take them. A server in this process should use a {@link PortReservation}.
 *
 * <p>Thread-safe.
 */
public final class PortFinder {
    /** Callers do not return their ports, so the oldest claim expires. By then its ports are bound or no longer needed. */
    private static final int CLAIMS_MAX = 24;

    private static final Queue<PortReservation> CLAIMS = new ArrayDeque<>();

    private PortFinder() {}

    /**
     * Finds consecutive free ports.
     *
     * @param host a name or address of this machine
     * @param count the number of ports, at least 1
     * @return the first port
     * @throws IllegalStateException if there are not enough free ports
     */
    public static synchronized int inARow(final String host, final int count) {
        final PortReservation claim = PortReservation.udp(host, count);
        claim.unbindPorts();
        CLAIMS.add(claim);
        if (CLAIMS.size() > CLAIMS_MAX) {
            CLAIMS.remove().close();
        }
        return claim.first();
    }

    /** Like {@link #inARow}, for the ports of a cluster's members. */
    public static List<MemberAddress> members(final String host, final int members) {
        return MemberAddress.inARow(host, inARow(host, members * MemberAddress.PORTS), members);
    }
}

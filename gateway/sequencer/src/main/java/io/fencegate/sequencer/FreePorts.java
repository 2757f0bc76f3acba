package io.fencegate.sequencer;

import io.fencegate.cluster.config.PortFinder;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Internal: finds unused UDP ports below the usual ephemeral range. Other Fencegate processes do not pick the same
 * ports, but another program can take them before the caller binds them.
 *
 * <p>Thread-safe.
 */
public final class FreePorts {
    private FreePorts() {}

    /**
     * Endpoints on free ports.
     *
     * @param host to which they belong, of this machine
     * @param members how many members need them
     * @return the endpoints, in the order of the members
     * @throws IllegalStateException if there are not enough free ports
     */
    public static List<MemberEndpoints> find(final String host, final int members) {
        return layOut(host, inARow(host, members * MemberEndpoints.PORTS), members);
    }

    /** Returns the endpoints of members on consecutive ports. */
    static List<MemberEndpoints> layOut(final String host, final int first, final int members) {
        return IntStream.range(0, members)
                .mapToObj(i -> MemberEndpoints.of(host, first + i * MemberEndpoints.PORTS))
                .toList();
    }

    /**
     * Free ports in a row.
     *
     * @param host to which they belong, of this machine
     * @param count how many, from 1
     * @return the first of them
     * @throws IllegalStateException if there are none
     */
    public static int inARow(final String host, final int count) {
        return PortFinder.inARow(host, count);
    }
}

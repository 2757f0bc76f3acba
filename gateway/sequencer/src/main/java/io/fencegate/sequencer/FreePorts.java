package io.fencegate.sequencer;

import io.fencegate.cluster.config.PortFinder;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Internal: finds unused UDP ports below the usual ephemeral range. The ports are not reserved, so each process starts
 * its search at a different port to make collisions unlikely.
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
        final int first = inARow(host, members * MemberEndpoints.PORTS);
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

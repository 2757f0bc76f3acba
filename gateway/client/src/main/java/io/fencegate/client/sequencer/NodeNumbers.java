package io.fencegate.client.sequencer;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Corrects the node numbers of a client that lists some nodes, or all in another order. A follower's redirect has the
 * right ones. But once Aeron has connected to the leader directly, it closes every publication except the one with the
 * leader's number.
 */
final class NodeNumbers {
    private NodeNumbers() {}

    /** Returns a list such as {@code 0=host:port,1=host:port}, in which an endpoint has swapped numbers to get one. */
    static String with(final String endpoints, final String endpoint, final int number) {
        final String[][] nodes = Arrays.stream(endpoints.split(","))
                .map(node -> node.strip().split("=", 2))
                .toArray(String[][]::new);
        final String wanted = Integer.toString(number);
        final String freed = Arrays.stream(nodes)
                .filter(node -> node[1].equals(endpoint))
                .map(node -> node[0])
                .findFirst()
                .orElse(wanted);
        return Arrays.stream(nodes)
                .map(node ->
                        (node[0].equals(freed) ? wanted : node[0].equals(wanted) ? freed : node[0]) + "=" + node[1])
                .collect(Collectors.joining(","));
    }
}

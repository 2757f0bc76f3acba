package io.fencegate.client.connection.address;

import io.fencegate.client.error.NotReachableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** Finds the gateways of a deployment, in the first status report of a sequencer node that names them. */
public final class GatewayDiscovery {
    private GatewayDiscovery() {}

    /**
     * Asks all nodes at once.
     *
     * @param sequencer the nodes, as {@code 0=host:port,1=host:port}
     * @return the Aeron channel of all partitions
     * @throws NotReachableException if no node names gateways that are reached over UDP, within the timeout
     */
    public static String channelOf(final String sequencer, final Duration timeout) {
        return find(sequencer, timeout, true).orElseThrow();
    }

    /**
     * Like {@link #channelOf(String, Duration)}, but unless a gateway {@code isRequired}, it returns empty for a
     * deployment that has none.
     */
    public static Optional<String> find(final String sequencer, final Duration timeout, final boolean isRequired) {
        final CompletableFuture<Optional<String>> first = new CompletableFuture<>();
        final List<CompletableFuture<String>> problems = new ArrayList<>();
        for (final HostPort node : nodesOf(sequencer)) {
            problems.add(StatusQuery.start(node, timeout)
                    .thenAccept(report -> first.complete(
                            !isRequired && hasNoGateway(report)
                                    ? Optional.empty()
                                    : Optional.of(channelOf(report, node))))
                    .handle((found, failure) -> failure == null ? "" : node + ": " + StatusQuery.reasonOf(failure)));
        }
        CompletableFuture.anyOf(first, CompletableFuture.allOf(problems.toArray(CompletableFuture<?>[]::new)))
                .join();
        if (!first.isDone()) {
            throw new NotReachableException(
                    "Cannot discover the gateways: unreachable=sequencer endpoints=" + sequencer + " ("
                            + problems.stream().map(CompletableFuture::join).collect(Collectors.joining("; "))
                            + "). Check that the nodes are running and that their TCP ports are open, or add"
                            + " gateway=HOSTS to the connection string, or gateway=none if the deployment has none."
                            + " For a proxy, use fencegate+tls://.",
                    null);
        }
        return first.join();
    }

    /**
     * A node may not know a gateway's address, but every gateway registers its journal. Only a ready node has
     * replayed the registry, and one of release 0.5.0 does not report it.
     */
    private static boolean hasNoGateway(final StatusReport report) {
        return report.gateway().isEmpty()
                && report.servers().stream()
                        .anyMatch(server -> "sequencer".equals(server.get("role"))
                                && "READY".equals(server.get("state"))
                                && "0".equals(server.get("journals")));
    }

    /**
     * Returns whether a report shows that a gateway exists, whose address it may not know. A node that still replays its
     * log may count a journal that was forgotten later.
     */
    static boolean showsGateway(final StatusReport report) {
        return !report.gateway().isEmpty()
                || report.servers().stream()
                        .anyMatch(server -> "sequencer".equals(server.get("role"))
                                && "READY".equals(server.get("state"))
                                && !"0".equals(server.getOrDefault("journals", "0")));
    }

    /** Returns the nodes of a list {@code 0=host:port,1=host:port}, in which the numbers may be missing. */
    public static List<HostPort> nodesOf(final String sequencer) {
        return Arrays.stream(sequencer.split(","))
                .map(node -> HostPort.parse(
                        "a sequencer node",
                        node.substring(node.indexOf('=') + 1).strip(),
                        1))
                .toList();
    }

    /** Returns the status ports of gateways in the syntax of a connection string. One that has only IPC has none. */
    public static List<HostPort> membersOf(final String gateways) {
        return Arrays.stream(gateways.split("[,;]"))
                .filter(address -> !address.isEmpty() && !address.equals("ipc"))
                .map(address -> HostPort.parse("a gateway", address.split("/")[0], 0))
                .toList();
    }

    /** Returns the gateways of a report. One that listens on all addresses is on the host that has sent it. */
    public static String gatewaysOf(final StatusReport report, final HostPort sender) {
        return report.gateway()
                .replaceAll("(?<=^|[,;])(0\\.0\\.0\\.0|\\[::0?])(?=:)", Matcher.quoteReplacement(sender.host()));
    }

    private static String channelOf(final StatusReport report, final HostPort sender) {
        final String gateways = gatewaysOf(report, sender);
        if (gateways.isEmpty()) {
            throw new IllegalArgumentException("it knows no gateway's address; set client.gateway.channel there");
        }
        if (List.of(gateways.split(";")).contains("ipc")) {
            throw new IllegalArgumentException("its gateway serves only that host; set gateway.udp.requests there");
        }
        return GatewayAddress.toChannel(gateways);
    }
}

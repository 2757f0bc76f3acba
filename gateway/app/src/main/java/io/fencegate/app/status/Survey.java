package io.fencegate.app.status;

import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusQuery;
import io.fencegate.client.connection.address.StatusReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** Asks the servers of a deployment for their reports, all at once as far as they are known. One thread. */
final class Survey {
    private final Map<HostPort, CompletableFuture<StatusReport>> queries = new LinkedHashMap<>();
    private final ReportSource source;

    Survey(final ReportSource source) {
        this.source = source;
    }

    /**
     * Returns every server, whether or not it responds.
     *
     * @param given some or all sequencer nodes, in order; none with external tokens
     * @param gateways some, all or none of them, in the syntax of a connection string
     */
    List<Server> run(final List<HostPort> given, final String gateways) {
        given.forEach(this::ask);
        GatewayDiscovery.membersOf(gateways).forEach(this::ask);
        // Reports are compared with each other, so all are asked for before a silent server is waited for.
        final Optional<HostPort> first = firstToRespond(given.isEmpty() ? GatewayDiscovery.membersOf(gateways) : given);
        final List<HostPort> nodes = first.flatMap(this::reportOf)
                .filter(report -> !report.sequencer().isEmpty())
                .map(report -> GatewayDiscovery.nodesOf(report.sequencer()))
                .filter(named -> named.size() > given.size())
                .orElse(given);
        nodes.forEach(this::ask);
        first.map(this::gatewaysOf)
                .ifPresent(named -> GatewayDiscovery.membersOf(named).forEach(this::ask));
        final String all = longestList(gateways, nodes);
        GatewayDiscovery.membersOf(all).forEach(this::ask);
        return afterChangeOf(nodes)
                .map(current ->
                        new Survey(source).serversAt(GatewayDiscovery.nodesOf(current.sequencer()), current.gateway()))
                .orElseGet(() -> serversAt(nodes, all));
    }

    /**
     * Returns the report of the host with the newest list, if the cluster has other hosts than these. They may be from
     * before a change, or from a new host that has not joined yet.
     */
    private Optional<StatusReport> afterChangeOf(final List<HostPort> nodes) {
        return nodes.stream()
                .flatMap(node -> reportOf(node).stream())
                .filter(report -> report.process().containsKey("cluster")
                        && !report.sequencer().isEmpty())
                .max(Comparator.comparingLong(Survey::hostsVersionOf))
                .filter(newest -> {
                    final List<HostPort> current = GatewayDiscovery.nodesOf(newest.sequencer());
                    // Before any change, the same number of other addresses are only other names for the hosts.
                    return hostsVersionOf(newest) > 0 ? !current.equals(nodes) : current.size() != nodes.size();
                });
    }

    private static long hostsVersionOf(final StatusReport report) {
        final String version = report.process().getOrDefault("hostsVersion", "");
        return version.matches("\\d{1,18}") ? Long.parseLong(version) : 0;
    }

    private List<Server> serversAt(final List<HostPort> nodes, final String all) {
        nodes.forEach(this::ask);
        GatewayDiscovery.membersOf(all).forEach(this::ask);
        final List<Server> servers = new ArrayList<>();
        for (int node = 0; node < nodes.size(); node++) {
            servers.add(server(Server.SEQUENCER, 0, node, nodes.get(node)));
        }
        final String[] partitions = all.isEmpty() ? new String[0] : all.split(";");
        for (int partition = 0; partition < partitions.length; partition++) {
            final List<HostPort> members = GatewayDiscovery.membersOf(partitions[partition]);
            if (members.isEmpty() && !nodes.isEmpty()) {
                // It serves only over IPC, in the process of the sequencer.
                final Server local = server(Server.GATEWAY, partition, 0, nodes.get(0));
                servers.add(new Server(Server.GATEWAY, partition, 0, "ipc", local.host(), local.fields()));
            }
            for (int node = 0; node < members.size(); node++) {
                servers.add(server(Server.GATEWAY, partition, node, members.get(node)));
            }
        }
        servers.addAll(proxiesBeside(nodes));
        return servers;
    }

    private CompletableFuture<StatusReport> ask(final HostPort address) {
        return queries.computeIfAbsent(address, source::ask);
    }

    private Optional<StatusReport> reportOf(final HostPort address) {
        return Optional.ofNullable(ask(address).exceptionally(failure -> null).join());
    }

    private Optional<HostPort> firstToRespond(final List<HostPort> nodes) {
        final CompletableFuture<HostPort> first = new CompletableFuture<>();
        CompletableFuture.allOf(nodes.stream()
                        .map(node -> ask(node).thenRun(() -> first.complete(node)))
                        .toArray(CompletableFuture<?>[]::new))
                .whenComplete((all, failure) -> first.complete(null));
        return Optional.ofNullable(first.join());
    }

    private String gatewaysOf(final HostPort node) {
        return reportOf(node)
                .map(report -> GatewayDiscovery.gatewaysOf(report, node))
                .orElse("");
    }

    /**
     * Returns the given gateways, unless a server names more. The given list may be partial or from before a split, and
     * so may that of a node that is still to be reconfigured.
     */
    private String longestList(final String given, final List<HostPort> nodes) {
        final Stream<String> named = Stream.concat(nodes.stream(), GatewayDiscovery.membersOf(given).stream())
                .map(this::gatewaysOf);
        return Stream.concat(Stream.of(given), named)
                .filter(list -> !list.isEmpty())
                .max(Comparator.<String>comparingInt(list -> list.split(";").length)
                        .thenComparingInt(
                                list -> GatewayDiscovery.membersOf(list).size()))
                .orElse("");
    }

    private Server server(final String role, final int partition, final int node, final HostPort address) {
        final Map<String, String> fields = new HashMap<>();
        try {
            final StatusReport report = ask(address).join();
            final List<Map<String, String>> ofRole = report.servers().stream()
                    .filter(server -> role.equals(server.get("role")))
                    .toList();
            fields.putAll(report.process());
            // Clients find a gateway's leader in any order of its members, but need the sequencer's nodes in theirs.
            ofRole.stream()
                    .filter(server -> Integer.toString(partition).equals(server.getOrDefault("partition", "0")))
                    .filter(server -> Integer.toString(node).equals(server.get("node"))
                            || ofRole.size() == 1 && role.equals(Server.GATEWAY))
                    .findFirst()
                    .ifPresentOrElse(fields::putAll, () -> describeMissing(ofRole.size() == 1, report, fields));
        } catch (final CompletionException failed) {
            fields.put("state", Server.UNREACHABLE);
            fields.put("reason", StatusQuery.reasonOf(failed));
        }
        return new Server(role, partition, node, address.toString(), hostOf(address), fields);
    }

    private static void describeMissing(
            final boolean isAnother, final StatusReport report, final Map<String, String> fields) {
        fields.put("state", isAnother ? "MISPLACED" : report.process().getOrDefault("missing", "STARTING"));
        if (isAnother) {
            fields.put("reason", "it is another node or partition; list the servers in their order");
        }
    }

    /** The nodes of one process all report its proxy, which has the index of the first. */
    private List<Server> proxiesBeside(final List<HostPort> nodes) {
        final Map<String, Server> proxies = new LinkedHashMap<>();
        for (final HostPort node : nodes) {
            reportOf(node)
                    .ifPresent(report -> report.servers().stream()
                            .filter(server -> Server.PROXY.equals(server.get("role")))
                            .forEach(proxy -> {
                                final Map<String, String> fields = new HashMap<>(report.process());
                                fields.putAll(proxy);
                                final String address = node.host()
                                        + proxy.getOrDefault("listen", "").replaceFirst(".*:", ":");
                                proxies.putIfAbsent(
                                        address,
                                        new Server(
                                                Server.PROXY, 0, nodes.indexOf(node), address, hostOf(node), fields));
                            }));
        }
        return List.copyOf(proxies.values());
    }

    private String hostOf(final HostPort address) {
        return reportOf(address).isPresent() ? source.hostOf(address) : address.host();
    }
}

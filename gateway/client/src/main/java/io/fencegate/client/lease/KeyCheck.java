package io.fencegate.client.lease;

import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusQuery;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.client.error.UnsafeKeyException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Asks the servers' status ports whether they have a seal key, before it becomes live. A sequencer node that lacks a
 * live key must exit, and a gateway refuses the new tickets. The replicated state machine cannot decide this, because
 * key files are not in its log.
 *
 * <p>One thread, and one use.
 */
final class KeyCheck {
    private final Map<HostPort, CompletableFuture<StatusReport>> reports = new HashMap<>();
    private final List<String> lacking = new ArrayList<>();
    private final List<String> unchecked = new ArrayList<>();
    private final String fingerprint;
    private final Function<HostPort, CompletableFuture<StatusReport>> query;
    private final Consumer<Future<?>> waiter;

    /**
     * Creates a check.
     *
     * @param waiter keeps the client's leases alive until a query has ended
     */
    KeyCheck(
            final String fingerprint,
            final Function<HostPort, CompletableFuture<StatusReport>> query,
            final Consumer<Future<?>> waiter) {
        this.fingerprint = fingerprint;
        this.query = query;
        this.waiter = waiter;
    }

    /**
     * Returns if the key may be added.
     *
     * @param endpoints some or all sequencer nodes; empty if the client knows only proxies
     * @param isForced whether a node that cannot be checked is assumed to have the key
     * @throws UnsafeKeyException with the servers that prevent it
     */
    void require(final String endpoints, final boolean isForced) {
        if (endpoints.isEmpty()) {
            unchecked.add("any node (a proxy does not report their keys; use the URL fencegate://HOSTS)");
        } else {
            final List<HostPort> nodes = allNodes(GatewayDiscovery.nodesOf(endpoints));
            nodes.forEach(this::ask);
            for (int node = 0; node < nodes.size(); node++) {
                checkNode(node, nodes.get(node));
            }
            checkGateways(nodes);
        }
        if (!lacking.isEmpty()) {
            throw new UnsafeKeyException(true, "the key is not in the key file of " + describe(lacking));
        }
        if (!unchecked.isEmpty() && !isForced) {
            throw new UnsafeKeyException(false, "cannot check the key file of " + describe(unchecked));
        }
    }

    private List<HostPort> allNodes(final List<HostPort> given) {
        given.forEach(this::ask);
        return given.stream()
                .flatMap(node -> reportOf(node).stream())
                .filter(report -> !report.sequencer().isEmpty())
                .map(report -> GatewayDiscovery.nodesOf(report.sequencer()))
                .filter(named -> named.size() > given.size())
                .findFirst()
                .orElse(given);
    }

    private void checkNode(final int node, final HostPort address) {
        final String name = "sequencer node " + node + " at " + address;
        try {
            final Map<String, String> process = await(address).join().process();
            if (lacksKey(process)) {
                lacking.add(name);
            } else if (!process.containsKey("keys")) {
                unchecked.add(name + " (it reports no key file, and may run an earlier release)");
            }
        } catch (final CompletionException silent) {
            unchecked.add(name + " (its status port: " + StatusQuery.reasonOf(silent) + ")");
        }
    }

    /** A gateway that cannot be checked is no obstacle: it keeps running, and loads the key when it arrives. */
    private void checkGateways(final List<HostPort> nodes) {
        final List<HostPort> gateways = nodes.stream()
                .flatMap(node -> reportOf(node).map(report -> GatewayDiscovery.gatewaysOf(report, node)).stream())
                .flatMap(named -> Arrays.stream(named.split("[,;]")))
                .filter(address -> !address.isEmpty() && !address.equals("ipc"))
                .map(address -> HostPort.parse("a gateway", address.split("/")[0], 0))
                .distinct()
                .toList();
        gateways.forEach(this::ask);
        for (final HostPort gateway : gateways) {
            if (reportOf(gateway).filter(report -> lacksKey(report.process())).isPresent()) {
                lacking.add("the gateway at " + gateway);
            }
        }
    }

    /** A retired key counts as missing, because gateways refuse its seals. */
    private boolean lacksKey(final Map<String, String> process) {
        final String keys = process.getOrDefault("acceptedKeys", process.get("keys"));
        return keys != null && !List.of(keys.split(",")).contains(fingerprint);
    }

    private CompletableFuture<StatusReport> ask(final HostPort address) {
        return reports.computeIfAbsent(address, query);
    }

    private CompletableFuture<StatusReport> await(final HostPort address) {
        final CompletableFuture<StatusReport> report = ask(address);
        waiter.accept(report);
        return report;
    }

    private Optional<StatusReport> reportOf(final HostPort address) {
        return Optional.ofNullable(await(address).exceptionally(failure -> null).join());
    }

    private String describe(final List<String> servers) {
        return String.join(", ", servers) + ": fingerprint=" + fingerprint;
    }
}

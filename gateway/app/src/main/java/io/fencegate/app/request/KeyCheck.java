package io.fencegate.app.request;

import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.JsonObject;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusQuery;
import io.fencegate.client.connection.address.StatusReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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
    private final String secret;
    private final Function<HostPort, CompletableFuture<StatusReport>> query;

    /** {@code secret} is the hash of a cluster's secret file that has the key, or empty. */
    KeyCheck(
            final String fingerprint,
            final String secret,
            final Function<HostPort, CompletableFuture<StatusReport>> query) {
        this.fingerprint = fingerprint;
        this.secret = secret;
        this.query = query;
    }

    /**
     * Returns if the key may be added.
     *
     * @param endpoints some or all sequencer nodes; empty if the command knows only proxies
     * @param isForced whether a node that cannot be checked is assumed to have the key
     * @throws CommandException REFUSED, with the servers that prevent it
     */
    void require(final String endpoints, final boolean isForced) {
        if (endpoints.isEmpty()) {
            unchecked.add("any node (a proxy does not report their keys; pass --url fencegate://HOSTS)");
        } else {
            final List<HostPort> nodes = allNodes(GatewayDiscovery.nodesOf(endpoints));
            nodes.forEach(this::ask);
            for (int node = 0; node < nodes.size(); node++) {
                checkNode(node, nodes.get(node));
            }
            checkGateways(nodes);
        }
        if (!lacking.isEmpty()) {
            throw refusal(
                    "KEY_MISSING", "the key is not in the key file of ", lacking, "copy the file there, and retry");
        }
        if (!unchecked.isEmpty() && !isForced) {
            throw refusal(
                    "KEY_UNCHECKED",
                    "cannot check the key file of ",
                    unchecked,
                    "a node that lacks the key would exit, so pass --force only if you have copied it to every node");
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
            final Map<String, String> process = ask(address).join().process();
            final boolean hasSameSecret = !secret.isEmpty() && secret.equals(process.get("secret"));
            if (lacksKey(process)) {
                lacking.add(name);
            } else if (!process.containsKey("keys") && !hasSameSecret) {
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

    private boolean lacksKey(final Map<String, String> process) {
        final String keys = process.get("keys");
        return keys != null && !List.of(keys.split(",")).contains(fingerprint);
    }

    private CompletableFuture<StatusReport> ask(final HostPort address) {
        return reports.computeIfAbsent(address, query);
    }

    private Optional<StatusReport> reportOf(final HostPort address) {
        return Optional.ofNullable(ask(address).exceptionally(failure -> null).join());
    }

    private CommandException refusal(
            final String verdict, final String problem, final List<String> servers, final String advice) {
        return new CommandException(
                ExitCode.REFUSED,
                verdict + ": " + problem + String.join(", ", servers) + ": fingerprint=" + fingerprint + "; " + advice,
                new JsonObject().put("verdict", verdict).put("fingerprint", fingerprint));
    }
}

package io.fencegate.assembly.registry;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusQuery;
import io.fencegate.client.connection.address.StatusReport;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Asks the sequencer's status ports whether its nodes can use a floor from the clock. The commands cannot
 * see the feature level. A node that does not respond is no obstacle, because a recovery must work while hosts are down.
 *
 * <p>One thread, and one use.
 */
final class BoundSealCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** The report of a silent node is null. */
    private final Map<HostPort, CompletableFuture<StatusReport>> reports = new LinkedHashMap<>();

    private final Function<HostPort, CompletableFuture<StatusReport>> query;

    BoundSealCheck() {
        this(node -> StatusQuery.start(node, TIMEOUT));
    }

    BoundSealCheck(final Function<HostPort, CompletableFuture<StatusReport>> query) {
        this.query = query;
    }

    /**
     * Returns unless a node is known to run an earlier release, or to hold back the feature level for one.
     *
     * @param endpoints some or all nodes; empty if the command knows only proxies
     * @throws AssemblyException REFUSED, with the nodes to upgrade
     */
    void require(final String endpoints) {
        ask(endpoints);
        for (final CompletableFuture<StatusReport> given : List.copyOf(reports.values())) {
            final StatusReport report = given.join();
            if (report != null) {
                ask(report.sequencer());
            }
        }
        final String held = nodesThat(process -> process.containsKey("featureLevelHeld"));
        if (!held.isEmpty()) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "this journal needs a token floor from the clock, which an earlier release cannot use: nodes="
                            + held + ";"
                            + " restart the sequencer's nodes without sequencer.feature.level, and run this command again");
        }
        final String outdated = nodesThat(process -> !"clock".equals(process.get("boundFloors")));
        if (!outdated.isEmpty()) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "this journal needs a token floor from the clock, but sequencer nodes run an earlier"
                            + " release, whose tickets would all be refused: nodes=" + outdated
                            + "; upgrade them, and run this command again");
        }
    }

    private void ask(final String endpoints) {
        for (final HostPort node : nodesOf(endpoints)) {
            reports.computeIfAbsent(node, address -> query.apply(address).exceptionally(silent -> null));
        }
    }

    private String nodesThat(final Predicate<Map<String, String>> reported) {
        return reports.entrySet().stream()
                .filter(node -> node.getValue().join() != null
                        && reported.test(node.getValue().join().process()))
                .map(node -> node.getKey().toString())
                .collect(Collectors.joining(","));
    }

    private static List<HostPort> nodesOf(final String endpoints) {
        try {
            return endpoints.isEmpty() ? List.of() : GatewayDiscovery.nodesOf(endpoints);
        } catch (final IllegalArgumentException onlyForAeron) {
            // A node with such an address has no status port.
            return List.of();
        }
    }
}

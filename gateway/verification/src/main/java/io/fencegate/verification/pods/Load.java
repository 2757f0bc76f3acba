package io.fencegate.verification.pods;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.ClientConfig;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.client.Clients;
import io.fencegate.verification.harness.client.ProxyTunnel;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import io.fencegate.verification.history.History;
import io.fencegate.verification.pods.kubernetes.Cluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;

/** The clients of {@code chaos network}, which log in with the chart's Secrets here. Not thread-safe. */
final class Load implements AutoCloseable {
    /** The principal that {@code create-secrets} makes for applications. */
    static final String PRINCIPAL = "app";

    private final LeaseFlood leases = new LeaseFlood();
    private final Supervisor supervisor;
    private final ClusterWorkload workload;
    private final Clients clients;
    private final ClientConfig config;
    private final ProxyTunnel tunnel;

    /** Starts no client yet. */
    Load(final Cluster cluster, final Supervisor supervisor, final Configuration proxy, final String aeronDirectory) {
        this.supervisor = supervisor;
        final String secret = new String(
                        cluster.secret(Chart.NAME + "-logins", PRINCIPAL + ".login"), StandardCharsets.UTF_8)
                .strip()
                .substring(PRINCIPAL.length() + 1);
        config = ClientConfig.of(aeronDirectory)
                .withSequencer(proxy.text(Settings.CLIENT_SEQUENCER_ENDPOINTS), Network.clientEgress())
                .withGateway(proxy.text(Settings.CLIENT_GATEWAY_CHANNEL))
                .withCredentials(PRINCIPAL, secret);
        tunnel = new ProxyTunnel(cluster.secret(Chart.NAME + "-tls", "tls.crt"), Chart.PROXY, PRINCIPAL, secret);
        workload = new ClusterWorkload(supervisor);
        clients = workload.clients();
        supervisor.whileWaiting(() -> tunnel.route(cluster.endpoints(Chart.PROXY)));
    }

    /** Starts the Java clients, and those of the proxy once it serves. */
    void start(final Random random) {
        clients.start(config);
        leases.start(clients, config);
        supervisor.awaitEach("the clients", () -> {
            final String reply = tunnel.ask(true, "FG.LIST");
            return reply.startsWith("*") ? List.of() : List.of("list from the proxy, but " + reply);
        });
        final String anonymous = tunnel.ask(false, "FG.LIST");
        if (!anonymous.startsWith("-NOAUTH")) {
            throw Checks.violation("without a login, the proxy replied: " + anonymous);
        }
        workload.startLogClients(config, tunnel.port(), random);
    }

    LeaseFlood leases() {
        return leases;
    }

    /** Marks a step in the history. */
    void onStep(final Step step) {
        clients.recorder().fault(step.toString());
    }

    /** Waits until every kind of client has made progress from now on. */
    void awaitService() {
        clients.progress().mark();
        workload.mark();
        // The round in progress may have begun earlier.
        final long rounds = leases.rounds() + 2;
        supervisor.awaitEach("the clients", () -> {
            final List<Object> missing = new ArrayList<>(ClusterWorkload.SERVICE);
            missing.removeAll(clients.progress().delaysNs().keySet());
            missing.addAll(workload.stalled());
            missing.addAll(leases.rounds() < rounds ? List.of("renewal of all leases") : List.of());
            return missing;
        });
    }

    ClusterWorkload workload() {
        return workload;
    }

    /** Checks the history and the stopped members' journals, adds the counts to a summary, and returns the violations. */
    List<String> check(final SortedMap<String, Path> journals, final ResultLine summary) {
        final History history = workload.history(journals.get(journals.firstKey()));
        final List<String> violations = workload.check(history, journals, summary);
        summary.with("tlsLogins", tunnel.logins());
        return violations;
    }

    @Override
    public void close() {
        tunnel.close();
        clients.stop();
    }
}

package io.fencegate.verification.pods;

import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.client.ClientConfig;
import io.fencegate.verification.container.OciImage;
import io.fencegate.verification.harness.client.ProxyTunnel;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.server.Metrics;
import io.fencegate.verification.harness.server.Role;
import io.fencegate.verification.harness.workload.TestedCluster;
import io.fencegate.verification.pods.kubernetes.Cluster;
import io.fencegate.verification.pods.kubernetes.Pod;
import io.fencegate.verification.pods.kubernetes.Workload;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One release of the chart, with separate roles or with {@code mode=server}. Not thread-safe. */
final class Pods implements TestedCluster {
    private static final long ROLLOUT_LIMIT_NS = TimeUnit.MINUTES.toNanos(5);
    private static final String DATA = "data";

    private final Chart chart;
    private final Network network;
    private final boolean isServer;
    private final PackagedDeployment deployment;
    private final Cluster cluster;
    private int restarts;

    /** Starts nothing yet, and keeps its files in a new directory. */
    Pods(
            final OciImage image,
            final Chart chart,
            final Network network,
            final boolean isServer,
            final Path root,
            final Terminal terminal) {
        this.chart = chart;
        this.network = network;
        this.isServer = isServer;
        cluster = new Cluster(image, network, root, exit -> {
            restarts++;
            terminal.printNotice("restart: " + exit);
        });
        deployment = new PackagedDeployment(new Installation(image.rootfs(), root), root, false);
        deployment.supervisor().whileWaiting(cluster::sync);
    }

    /** Returns the StatefulSet that runs a role. */
    Workload of(final Role role) {
        return cluster.workload(isServer ? Chart.SERVER : role == Role.SEQUENCER ? Chart.SEQUENCER : Chart.GATEWAY);
    }

    /** Returns the volumes of a role's pods. */
    List<File> volumes(final Role role) {
        return of(role).pods().stream().map(pod -> pod.volume(DATA).toFile()).toList();
    }

    int restarts() {
        return restarts;
    }

    @Override
    public PackagedDeployment deployment() {
        return deployment;
    }

    /** The steps of docs/operate/containers.md. */
    @Override
    public void create() {
        cluster.apply(chart.secrets());
        cluster.apply(isServer ? chart.serverManifests() : chart.manifests());
        final Workload sequencer = of(Role.SEQUENCER);
        deployment.await(
                "the first pod to wait for the creation",
                () -> !sequencer.pods().isEmpty()
                        && !sequencer.pod(0).get("metrics", "/health/live").isEmpty());
        exec("fencegate server create");
        awaitHealthy();
        exec("fencegate sequencer access allow " + PRINCIPAL + " '' acquire watch");
    }

    /** Runs a script that must succeed in the first pod of the sequencer. */
    void exec(final String script) {
        final List<String> command = of(Role.SEQUENCER).pod(0).exec("sh", "-c", script);
        deployment.finish(deployment.startProgram("exec", script, command)).requireSuccess();
    }

    @Override
    public ClientConfig clientConfig(final String aeronDirectory) {
        final Configuration proxy = chart.proxySettings(isServer);
        return ClientConfig.of(aeronDirectory)
                .withSequencer(proxy.text(Settings.CLIENT_SEQUENCER_ENDPOINTS), network.clientEgress())
                .withGateway(proxy.text(Settings.CLIENT_GATEWAY_CHANNEL))
                .withCredentials(PRINCIPAL, login().split(":")[1]);
    }

    private String login() {
        return new String(cluster.secret(Chart.NAME + "-logins", PRINCIPAL + ".login"), StandardCharsets.UTF_8).strip();
    }

    @Override
    public ProxyTunnel openTunnel() {
        return new ProxyTunnel(cluster.secret(Chart.NAME + "-tls", "tls.crt"), Chart.PROXY, login());
    }

    @Override
    public List<InetSocketAddress> proxies() {
        return cluster.endpoints(Chart.PROXY);
    }

    @Override
    public List<Metrics> metrics(final Role role) {
        return of(role).pods().stream()
                .map(pod -> new Metrics(pod.get("metrics", "/metrics")))
                .toList();
    }

    @Override
    public void awaitHealthy() {
        deployment.supervisor().await("all pods to be available", ROLLOUT_LIMIT_NS, cluster::isRolledOut);
    }

    @Override
    public Path journal(final int member) {
        return DataDirectory.journal(
                GatewayDirectory.member(of(Role.GATEWAY).pod(member).volume(DATA), member));
    }

    @Override
    public void stop(final int gatewayLeader) {
        cluster.freeze();
        if (!isServer) {
            stop(cluster.workload(Chart.PROXY).pods());
        }
        final Pod leader = of(Role.GATEWAY).pod(gatewayLeader);
        stop(of(Role.GATEWAY).pods().stream().filter(pod -> pod != leader).toList());
        stop(cluster.pods());
    }

    private void stop(final List<Pod> pods) {
        pods.forEach(Pod::delete);
        deployment.await("pods to stop", () -> pods.stream().allMatch(Pod::isGone));
    }

    @Override
    public List<String> diagnose() {
        return cluster.pods().stream().map(Pod::toString).toList();
    }

    /** Kills all pods at once. Their controllers replace them when the supervisor next waits. */
    void killPods() {
        cluster.pods().forEach(Pod::kill);
    }

    @Override
    public void kill() {
        killPods();
        deployment.supervisor().killAll();
    }
}

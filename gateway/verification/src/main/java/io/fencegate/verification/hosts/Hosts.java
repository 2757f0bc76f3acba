package io.fencegate.verification.hosts;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.harness.SelfSigned;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.client.ProxyTunnel;
import io.fencegate.verification.harness.deployment.Evidence;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.deployment.SecretRotation;
import io.fencegate.verification.harness.host.Clock;
import io.fencegate.verification.harness.host.Disk;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.host.SyncDelay;
import io.fencegate.verification.harness.server.Metrics;
import io.fencegate.verification.harness.server.Role;
import io.fencegate.verification.harness.workload.TestedCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The hosts, and the commands of docs/operate/cluster.md. They end with the caller's namespaces. Not thread-safe. */
final class Hosts implements TestedCluster {
    /** The name in the proxies' certificate. */
    private static final String PROXY_NAME = "gate.example.com";

    private static final Path CERTIFICATE = MountNamespace.ROOT.resolve("tls.crt");
    static final Path LOGIN = MountNamespace.ROOT.resolve("app.login");
    static final int CONTROL_PORT = 13112;

    private static final int PROXY_PORT = 7379;
    private static final int STATUS_PORT = 13110;
    private static final int METRICS_PORT = 13111;
    private static final int CONNECT_TIMEOUT_MS = 200;
    private static final long STATUS_INTERVAL_MS = 250;
    /** Several times as long as a cluster takes to form, once all its hosts run. */
    private static final long EMPTY_WAIT_MS = 3_000;

    private static final Path SECRET = MountNamespace.ROOT.resolve("cluster.secret");
    private static final Path KEY = MountNamespace.ROOT.resolve("tls.key");

    private final Map<Integer, Clock> clocks = new HashMap<>();
    private final Network network;
    private final List<Member> servers = new ArrayList<>();
    private final PackagedDeployment deployment;
    private final List<String> settings;
    private final Path images;
    private final boolean hasFakeClocks;
    private Installation installation;

    /**
     * Gives the network's hosts empty disks, and creates a certificate.
     *
     * @param settings further settings of all hosts, by name
     * @param images the directory for the disks' images, or null for tmpfs
     */
    Hosts(
            final PackagedDeployment deployment,
            final Network network,
            final HostsCommand.Plan plan,
            final Map<String, String> settings,
            final Path images) {
        this.deployment = deployment;
        this.network = network;
        this.images = images;
        this.settings =
                settings.entrySet().stream().map(setting -> "--set=" + setting).toList();
        hasFakeClocks = plan.has(FaultKind.CLOCK_STEP::equals);
        installation = plan.release() == null
                ? deployment.installation()
                : new Installation(
                        MountNamespace.ROOT.resolve("release"), plan.release(), Installation.Kind.AS_SHIPPED);
        SelfSigned.create(
                MountNamespace.ROOT,
                IntStream.range(0, Network.CLIENTS)
                        .mapToObj(host -> ",IP:" + network.address(host))
                        .collect(Collectors.joining("", "DNS:" + PROXY_NAME, "")));
        if (plan.has(FaultKind::delaysSyncs)) {
            SyncDelay.build();
        }
        servers.addAll(
                create(List.of(), 0, IntStream.range(0, plan.size()).boxed().toList()));
    }

    /** The six commands, with the hosts in reverse order, and a client that comes too early. */
    @Override
    public void create() {
        runOn(0, "server", "secret", SECRET.toString(), "--client=" + LOGIN).requireSuccess();
        servers.reversed().forEach(Member::start);
        final List<String> waiting = Collections.nCopies(servers.size(), servers.size() == 1 ? "STARTING" : "WAITING");
        awaitStatus("empty hosts", status -> status.of(Role.SEQUENCER, "state").equals(waiting));
        final Invocation early = deployment.start(
                "acquire",
                "early",
                "--url",
                "fencegate://" + listOf(servers) + "?gateway=none",
                "--credentials",
                SECRET,
                "--timeout",
                "3m");
        deployment.supervisor().sleep(EMPTY_WAIT_MS);
        final Status status = Status.of(this);
        Checks.require(
                status.exitCode() == ExitCode.NOT_REACHABLE.code()
                        && status.of(Role.SEQUENCER, "state").equals(waiting),
                () -> "hosts have formed a cluster before its creation: " + status);
        createCluster().requireSuccess();
        deployment.finish(early).requireSuccess();
        deployment.supervisor().start(servers);
        allow(PRINCIPAL);
        Checks.require(
                createCluster().process().exitCode() == ExitCode.REFUSED.code(), () -> "the cluster was created twice");
    }

    private Invocation createCluster() {
        return runOn(0, "server", "create", "--members", listOf(servers), "--dir=" + directory(0));
    }

    @Override
    public ClientConfig clientConfig(final String aeronDirectory) {
        final String nodes = ConnectionString.parse(url()).sequencerEndpoints().orElseThrow();
        return ClientConfig.of(aeronDirectory)
                .withSequencer(nodes, network.clientEgress())
                .withGateway(GatewayDiscovery.channelOf(nodes, Duration.ofMinutes(1)))
                .withCredentials(
                        PRINCIPAL, Shell.output("cat", LOGIN.toString()).split(":")[1]);
    }

    @Override
    public ProxyTunnel openTunnel() {
        final byte[] certificate = Shell.output("cat", CERTIFICATE.toString()).getBytes(StandardCharsets.US_ASCII);
        return new ProxyTunnel(certificate, PROXY_NAME, Shell.output("cat", LOGIN.toString()));
    }

    @Override
    public List<Metrics> metrics(final Role role) {
        return servers.stream()
                .filter(host -> !host.isDown())
                .map(host -> Metrics.at(network.name(host.id()) + ":" + METRICS_PORT))
                .toList();
    }

    @Override
    public void awaitHealthy() {
        awaitHealthyStatus();
    }

    Status awaitHealthyStatus() {
        deployment.await("all hosts to be ready", () -> servers.stream().allMatch(Member::isReady));
        return awaitStatus(
                "a healthy cluster", status -> status.exitCode() == 0 && status.canLoseHost() == servers.size() > 1);
    }

    /** Waits for {@code fencegate status} to show a state. */
    Status awaitStatus(final String what, final Predicate<Status> isExpected) {
        final Status[] last = {null};
        deployment.supervisor().awaitEach("the status to show " + what, () -> {
            last[0] = Status.of(this);
            if (isExpected.test(last[0])) {
                return List.of();
            }
            deployment.supervisor().sleep(STATUS_INTERVAL_MS);
            return List.of("change from " + last[0]);
        });
        return last[0];
    }

    @Override
    public Path journal(final int member) {
        return journalOf(servers.get(member), servers);
    }

    @Override
    public void stop(final int gatewayLeader) {
        servers.stream()
                .sorted(Comparator.comparing(host -> host == servers.get(gatewayLeader)))
                .forEach(Member::stop);
    }

    @Override
    public List<String> diagnose() {
        Evidence.dumpThreads(servers, deployment.logs());
        return servers.stream()
                .filter(host -> host.process() != null)
                .map(host -> host + " alive=" + host.isAlive() + " " + host.logTail())
                .toList();
    }

    @Override
    public void kill() {
        deployment.supervisor().killAll();
    }

    @Override
    public PackagedDeployment deployment() {
        return deployment;
    }

    Network network() {
        return network;
    }

    /** Returns a view of the cluster's hosts, by slot. A host's ID is that of its address, and its slot until a change. */
    List<Member> servers() {
        return Collections.unmodifiableList(servers);
    }

    /** Returns what a new client is given. */
    String url() {
        return "fencegate://" + listOf(servers) + "?gateway=auto";
    }

    /** Returns the value of {@code --members} for some hosts. */
    String listOf(final List<Member> hosts) {
        return addressesOf(hosts.stream().map(Member::id).toList());
    }

    /** Returns the journal of a host that is in a list. */
    static Path journalOf(final Member host, final List<Member> list) {
        return DataDirectory.journal(GatewayDirectory.member(host.disk().root(), list.indexOf(host)));
    }

    boolean needsUpgrade() {
        return installation != deployment.installation();
    }

    /** Installs this release on a stopped host, and returns its server. Later commands and hosts use it too. */
    Member upgrade(final int slot) {
        installation = deployment.installation();
        servers.set(slot, server(servers.get(slot).id(), servers.get(slot).disk(), listOf(servers)));
        return servers.get(slot);
    }

    /** Starts empty hosts at new addresses, and returns the list in which they follow a number of the staying ones. */
    List<Member> startNew(final List<Member> stay, final int slot, final int count) {
        final List<Member> list =
                create(stay, slot, Stream.generate(network::add).limit(count).toList());
        list.subList(slot, slot + count).forEach(Member::start);
        list.subList(slot, slot + count).forEach(this::awaitResponse);
        return list;
    }

    /** Waits until a host has opened its status port, or has exited as it may. */
    void awaitResponse(final Member host) {
        deployment.await(host + " to respond", () -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(network.address(host.id()), STATUS_PORT), CONNECT_TIMEOUT_MS);
                return true;
            } catch (final IOException closed) {
                return host.isDown();
            }
        });
    }

    /** Starts the command of a change on the clients' host. */
    Invocation startCommand(final Change change) {
        return deployment.start("server", change.arguments(), "--secret", SECRET);
    }

    /** The hosts keep their first {@code --members}, so that each later start has an outdated one. */
    void onChanged(final List<Member> list) {
        servers.clear();
        servers.addAll(list);
    }

    /** Frees the disk of a stopped host. Nothing responds at its address from then on. */
    void discard(final Member host) {
        host.disk().close();
        network.remove(host.id());
    }

    /** Adds a backup of the first host to a directory. */
    void backUp(final Path target) {
        final int host = servers.get(0).id();
        runOn(
                        host,
                        "backup",
                        directory(host).toString(),
                        target.toString(),
                        "--require-complete",
                        "--set=cluster.members=" + listOf(servers),
                        "--set=cluster.secret.file=" + SECRET)
                .requireSuccess();
    }

    /** Wipes the stopped hosts, gives them the current list, and runs {@code server restore} on one of them. */
    void restore(final Path backup, final int slot) {
        final String members = listOf(servers);
        servers.forEach(host -> host.disk().wipe());
        servers.replaceAll(host -> server(host.id(), host.disk(), members));
        final int host = servers.get(slot).id();
        // The default delay would cover the workload's leases of a day.
        runOn(
                        host,
                        "server",
                        "restore",
                        backup.toString(),
                        "--members=" + members,
                        "--secret=" + SECRET,
                        "--dir=" + directory(host),
                        "--grant-delay=2s")
                .requireSuccess();
    }

    Member withProxy(final InetSocketAddress proxy) {
        return servers.stream()
                .filter(host -> proxyOf(host).equals(proxy))
                .findFirst()
                .orElseThrow();
    }

    private InetSocketAddress proxyOf(final Member host) {
        return new InetSocketAddress(network.address(host.id()), PROXY_PORT);
    }

    Clock clock(final int host) {
        return clocks.computeIfAbsent(host, id -> new Clock(MountNamespace.ROOT.resolve("clock" + id)));
    }

    @Override
    public List<InetSocketAddress> proxies() {
        return servers.stream().filter(Member::isReady).map(this::proxyOf).toList();
    }

    /** Returns the URL of all proxies, beginning with that of one host. */
    String proxyUrl(final int first, final Path login) {
        final List<Member> order = new ArrayList<>(servers);
        Collections.rotate(order, -first);
        return "fencegate+tls://" + listOf(order) + "?order=listed&credentials=" + login + "&ca=" + CERTIFICATE;
    }

    /** Runs {@code fencegate credentials} on the secret file, which the hosts share. */
    void changeCredentials(final Object... args) {
        deployment.run("credentials", SECRET, List.of(args));
    }

    SecretRotation rotationOf(final Path login) {
        return new SecretRotation(deployment, SECRET, login);
    }

    void allow(final String principal) {
        deployment.run(
                "sequencer",
                "access",
                "allow",
                principal,
                "",
                "acquire",
                "watch",
                "--url",
                url(),
                "--credentials",
                SECRET);
    }

    private List<Member> create(final List<Member> stay, final int slot, final List<Integer> added) {
        final List<Integer> ids = new ArrayList<>(stay.stream().map(Member::id).toList());
        ids.addAll(slot, added);
        final List<Member> list = new ArrayList<>(stay);
        list.addAll(
                slot,
                added.stream()
                        .map(host -> server(host, new Disk(directory(host), images), addressesOf(ids)))
                        .toList());
        return list;
    }

    private Member server(final int host, final Disk disk, final String members) {
        // As under systemd, each server has its own session, which the kernel schedules as a group.
        final List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(on(host, "server", "--members", members, "--secret", SECRET.toString()));
        command.addAll(List.of(
                "--dir=" + disk.root(),
                "--listen=" + network.wildcard() + ":" + PROXY_PORT,
                "--set=" + Settings.PROXY_TLS_CERTIFICATE.name() + "=" + CERTIFICATE,
                "--set=" + Settings.PROXY_TLS_KEY.name() + "=" + KEY));
        command.addAll(settings);
        final Path member = GatewayDirectory.member(disk.root(), host);
        return deployment.supervisor().add(new Member(host, disk, member, deployment.logs(), command, List.of()));
    }

    private Invocation runOn(final int host, final String... args) {
        return deployment.finish(deployment.startProgram(args[0], "fencegate " + List.of(args), on(host, args)));
    }

    private String addressesOf(final List<Integer> hosts) {
        return hosts.stream().map(network::name).collect(Collectors.joining(","));
    }

    private List<String> on(final int host, final String... args) {
        final List<String> command = new ArrayList<>(Network.enter(host));
        // No run has both, because each preloads a library.
        final List<String> environment =
                hasFakeClocks ? clock(host).environment() : SyncDelay.environment(directory(host));
        command.addAll(installation.command(environment, List.of(args)));
        return command;
    }

    private static Path directory(final int host) {
        return MountNamespace.ROOT.resolve("host" + host);
    }
}

package io.fencegate.verification.hosts;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.harness.SelfSigned;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.deployment.SecretRotation;
import io.fencegate.verification.harness.host.Disk;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.host.SyncDelay;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The hosts, and the commands of docs/operate/cluster.md. They end with the caller's namespaces. Not thread-safe. */
final class Hosts {
    /** The name in the proxies' certificate. */
    static final String PROXY_NAME = "gate.example.com";

    static final Path CERTIFICATE = MountNamespace.ROOT.resolve("tls.crt");
    static final Path LOGIN = MountNamespace.ROOT.resolve("app.login");
    static final int CONTROL_PORT = 13112;

    private static final int PROXY_PORT = 7379;
    private static final int STATUS_PORT = 13110;
    private static final int CONNECT_TIMEOUT_MS = 200;
    private static final Path SECRET = MountNamespace.ROOT.resolve("cluster.secret");
    private static final Path KEY = MountNamespace.ROOT.resolve("tls.key");

    private final Network network = new Network(0);
    private final List<Member> servers = new ArrayList<>();
    private final PackagedDeployment deployment;
    private final Installation current;
    private Installation installation;

    /**
     * Creates the hosts with empty disks, and a certificate. Their syncs obey {@link SyncDelay} if that is asked for.
     *
     * @param first the release that creates the cluster, and runs on each host until it is upgraded
     */
    Hosts(final Installation current, final Installation first, final int count, final boolean delaysSyncs) {
        this.current = current;
        installation = first;
        deployment = new PackagedDeployment(current, MountNamespace.ROOT, false);
        final String everyAddress =
                addressesOf(IntStream.range(0, Network.CLIENTS).boxed().toList());
        SelfSigned.create(MountNamespace.ROOT, "DNS:" + PROXY_NAME + ",IP:" + everyAddress.replace(",", ",IP:"));
        if (delaysSyncs) {
            SyncDelay.build();
        }
        servers.addAll(create(List.of(), 0, count));
    }

    PackagedDeployment deployment() {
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
    static String listOf(final List<Member> hosts) {
        return addressesOf(hosts.stream().map(Member::id).toList());
    }

    /** Returns the journal of a host that is in a list. */
    static Path journalOf(final Member host, final List<Member> list) {
        return DataDirectory.journal(GatewayDirectory.member(host.disk().root(), list.indexOf(host)));
    }

    boolean needsUpgrade() {
        return installation != current;
    }

    /** Installs this release on a stopped host, and returns its server. Later commands and hosts use it too. */
    Member upgrade(final int slot) {
        installation = current;
        servers.set(slot, server(servers.get(slot).id(), servers.get(slot).disk(), listOf(servers)));
        return servers.get(slot);
    }

    /** Starts empty hosts at new addresses, and returns the list in which they follow a number of the staying ones. */
    List<Member> startNew(final List<Member> stay, final int slot, final int count) {
        final List<Member> list = create(stay, slot, count);
        list.subList(slot, slot + count).forEach(Member::start);
        list.subList(slot, slot + count).forEach(this::awaitResponse);
        return list;
    }

    /** Waits until a host has opened its status port, or has exited as it may. */
    void awaitResponse(final Member host) {
        deployment.await(host + " to respond", () -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(Network.address(host.id()), STATUS_PORT), CONNECT_TIMEOUT_MS);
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

    /** Returns the addresses of the proxies whose hosts are ready. */
    List<InetSocketAddress> proxies() {
        return servers.stream()
                .filter(Member::isReady)
                .map(server -> new InetSocketAddress(Network.address(server.id()), PROXY_PORT))
                .toList();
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

    void createSecret() {
        runOn(0, "server", "secret", SECRET.toString(), "--client=" + LOGIN).requireSuccess();
    }

    /** Runs {@code server create} on the first host, and returns its exit code. */
    int createCluster() {
        return runOn(0, "server", "create", "--members", listOf(servers), "--dir=" + directory(0))
                .process()
                .exitCode();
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

    /** Starts a client that acquires a lease as soon as there is a sequencer. */
    Invocation startEarlyClient() {
        return deployment.start(
                "acquire",
                "early",
                "--url",
                "fencegate://" + listOf(servers) + "?gateway=none",
                "--credentials",
                SECRET,
                "--timeout",
                "3m");
    }

    private List<Member> create(final List<Member> stay, final int slot, final int count) {
        final List<Integer> added =
                IntStream.range(0, count).mapToObj(i -> network.add()).toList();
        final List<Integer> ids = new ArrayList<>(stay.stream().map(Member::id).toList());
        ids.addAll(slot, added);
        final List<Member> list = new ArrayList<>(stay);
        list.addAll(
                slot,
                added.stream()
                        .map(host -> server(host, new Disk(directory(host)), addressesOf(ids)))
                        .toList());
        return list;
    }

    private Member server(final int host, final Disk disk, final String members) {
        // As under systemd, each server has its own session, which the kernel schedules as a group.
        final List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(on(host, "server", "--members", members, "--secret", SECRET.toString()));
        command.addAll(List.of(
                "--dir=" + disk.root(),
                "--listen=0.0.0.0:" + PROXY_PORT,
                "--set=" + Settings.PROXY_TLS_CERTIFICATE.name() + "=" + CERTIFICATE,
                "--set=" + Settings.PROXY_TLS_KEY.name() + "=" + KEY,
                "--set=" + Settings.FENCES_CAPACITY.name() + "=" + ClusterWorkload.FENCES));
        final Path member = GatewayDirectory.member(disk.root(), host);
        return deployment.supervisor().add(new Member(host, disk, member, deployment.logs(), command, List.of()));
    }

    private Invocation runOn(final int host, final String... args) {
        return deployment.finish(deployment.startProgram(args[0], "fencegate " + List.of(args), on(host, args)));
    }

    private static String addressesOf(final List<Integer> hosts) {
        return hosts.stream().map(Network::address).collect(Collectors.joining(","));
    }

    private List<String> on(final int host, final String... args) {
        final List<String> command = new ArrayList<>(Network.enter(host));
        command.addAll(installation.command(SyncDelay.environment(directory(host)), List.of(args)));
        return command;
    }

    private static Path directory(final int host) {
        return MountNamespace.ROOT.resolve("host" + host);
    }
}

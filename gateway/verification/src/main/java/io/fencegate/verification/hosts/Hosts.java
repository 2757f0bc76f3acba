package io.fencegate.verification.hosts;

import io.fencegate.assembly.config.Settings;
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
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three hosts, and the commands of docs/operate/cluster.md. They end with the caller's namespaces. Not thread-safe. */
final class Hosts {
    /** The name in the proxies' certificate. */
    static final String PROXY_NAME = "gate.example.com";

    static final Path CERTIFICATE = MountNamespace.ROOT.resolve("tls.crt");
    static final Path LOGIN = MountNamespace.ROOT.resolve("app.login");

    private static final int COUNT = 3;
    private static final int PROXY_PORT = 7379;
    private static final Path SECRET = MountNamespace.ROOT.resolve("cluster.secret");
    private static final Path KEY = MountNamespace.ROOT.resolve("tls.key");
    private static final String MEMBERS =
            IntStream.range(0, COUNT).mapToObj(Network::address).collect(Collectors.joining(","));

    /** What clients are given. */
    static final String URL = "fencegate://" + MEMBERS + "?gateway=auto";

    private final Installation installation;
    private final PackagedDeployment deployment;
    private final List<Member> servers;

    /** Creates the hosts with empty disks, and a certificate. Their syncs obey {@link SyncDelay} if that is asked for. */
    Hosts(final Installation installation, final boolean delaysSyncs) {
        this.installation = installation;
        new Network(COUNT);
        deployment = new PackagedDeployment(installation, MountNamespace.ROOT, false);
        SelfSigned.create(MountNamespace.ROOT, "DNS:" + PROXY_NAME + ",IP:" + MEMBERS.replace(",", ",IP:"));
        if (delaysSyncs) {
            SyncDelay.build();
        }
        servers = IntStream.range(0, COUNT).mapToObj(this::server).toList();
    }

    PackagedDeployment deployment() {
        return deployment;
    }

    List<Member> servers() {
        return servers;
    }

    /** Returns the addresses of the proxies whose hosts are ready. */
    List<InetSocketAddress> proxies() {
        return servers.stream()
                .filter(Member::isReady)
                .map(server -> new InetSocketAddress(Network.address(server.id()), PROXY_PORT))
                .toList();
    }

    /** Returns the URL of all proxies, beginning with that of one host. */
    static String proxyUrl(final int first, final Path login) {
        return IntStream.range(first, first + COUNT)
                .mapToObj(host -> Network.address(host % COUNT))
                .collect(Collectors.joining(
                        ",", "fencegate+tls://", "?order=listed&credentials=" + login + "&ca=" + CERTIFICATE));
    }

    /** Runs {@code fencegate credentials} on the secret file, which the hosts share. */
    void changeCredentials(final Object... args) {
        deployment.run("credentials", SECRET, List.of(args));
    }

    SecretRotation rotationOf(final Path login) {
        return new SecretRotation(deployment, SECRET, login);
    }

    void createSecret() {
        deployment.run("server", "secret", SECRET, "--client", LOGIN);
    }

    /** Runs {@code server create} on the first host, and returns its exit code. */
    int createCluster() {
        final List<String> command = on(
                0,
                "server",
                "create",
                "--members",
                MEMBERS,
                "--dir",
                directory(0).toString());
        return deployment
                .finish(deployment.startProgram("create", "fencegate server create", command))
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
                URL,
                "--credentials",
                SECRET);
    }

    /** Starts a client that acquires a lease as soon as there is a sequencer. */
    Invocation startEarlyClient() {
        return deployment.start(
                "acquire", "early", "--url", "fencegate://" + MEMBERS, "--credentials", SECRET, "--timeout", "3m");
    }

    private Member server(final int host) {
        final Disk disk = new Disk(directory(host));
        // As under systemd, each server has its own session, which the kernel schedules as a group.
        final List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(on(host, "server", "--members", MEMBERS, "--secret", SECRET.toString()));
        command.addAll(List.of(
                "--dir=" + disk.root(),
                "--listen=0.0.0.0:" + PROXY_PORT,
                "--set=" + Settings.PROXY_TLS_CERTIFICATE.name() + "=" + CERTIFICATE,
                "--set=" + Settings.PROXY_TLS_KEY.name() + "=" + KEY,
                "--set=" + Settings.FENCES_CAPACITY.name() + "=" + ClusterWorkload.FENCES));
        final Path member = GatewayDirectory.member(disk.root(), host);
        return deployment.supervisor().add(new Member(host, disk, member, deployment.logs(), command, List.of()));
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

package io.fencegate.benchmarks.peers.fleet;

import io.fencegate.benchmarks.peers.client.ConnectionPeer;
import io.fencegate.benchmarks.peers.fleet.client.Candidates;
import io.fencegate.benchmarks.peers.fleet.client.JavaHolders;
import io.fencegate.benchmarks.peers.fleet.client.RedisClients;
import io.fencegate.benchmarks.peers.fleet.client.Workers;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.run.ProgramOutput;
import io.fencegate.benchmarks.testbed.Build;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusQuery;
import io.fencegate.harness.SelfSigned;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Three {@code fencegate server} processes with their defaults, set up as in the manual. One thread. */
public final class FencegateHosts implements FleetCluster {
    /** The proxy has the port after the host's own. */
    private static final int PROXY_OFFSET = 36;

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(5);
    private static final int STATUS_ATTEMPTS = 20;

    /** As in the peers' adapters. */
    private static final String LOAD_TIMEOUTS = "&ttl=60s&timeout=30s";

    private final List<Integer> ports = ServerGroup.freePorts(PROXY_OFFSET + 1);
    private final Build build;
    private final SelfSigned tls;
    private final Path login;
    private final ServerGroup servers;
    private final Path secret;
    private final Duration startTime;

    /** Creates a cluster, and waits until it is healthy. */
    public FencegateHosts(
            final Testbed testbed,
            final Build build,
            final SelfSigned tls,
            final Path sharedMemory,
            final Launch launch)
            throws IOException {
        this.tls = tls;
        this.build = build;
        final Path parent = testbed.scratch().directory().toAbsolutePath();
        secret = parent.resolve("cluster.secret");
        final String members = ServerGroup.loopback(ports, 0);
        login = parent.resolve("app.login");
        run("server", "secret", secret.toString(), "--client=" + login);
        final long startNs = System.nanoTime();
        run("server", "create", "--members=" + members, "--node=0", "--dir=" + parent.resolve("data0"));
        final String jvmFlags = launch.jvmFlag() + " " + System.getenv().getOrDefault("FENCEGATE_JVM_ARGS", "");
        final ServerGroup.Command host = (member, directory, all) -> command(
                jvmFlags,
                "server",
                "--attached",
                "--members=" + members,
                "--node=" + member,
                "--secret=" + secret,
                "--dir=" + parent.resolve("data" + member),
                "--listen=127.0.0.1:" + (all.get(member) + PROXY_OFFSET),
                "--set=memory.directory=" + sharedMemory,
                "--set=proxy.tls.certificate=" + tls.certificate(),
                "--set=proxy.tls.key=" + tls.key());
        servers = testbed.add(ServerGroup.start(parent, ports, launch.prefixed(host), ServerProcess::hasPrintedReady));
        startTime = Duration.ofNanos(awaitHealthy() - startNs);
        ProgramOutput.of(new ProcessBuilder(asOperator("sequencer", "access", "allow", "app", "", "acquire", "watch")))
                .checked("fencegate sequencer access");
    }

    /** Returns when the first {@code status} began that reported HEALTHY. None runs earlier, to spare the hosts' CPU. */
    private long awaitHealthy() throws IOException {
        for (int attempt = 1; ; attempt++) {
            awaitLeaders();
            final long readyNs = System.nanoTime();
            final ProgramOutput status = ProgramOutput.of(new ProcessBuilder(asOperator("status")));
            if (status.exitCode() == 0 || attempt == STATUS_ATTEMPTS) {
                status.checked("fencegate status");
                return readyNs;
            }
        }
    }

    @Override
    public Duration startTime() {
        return startTime;
    }

    @Override
    public ServerGroup servers() {
        return servers;
    }

    /** The sequencer's leader is first, and the gateway's second. */
    @Override
    public List<Integer> leaders() {
        int sequencer = -1;
        int gateway = -1;
        for (int host = 0; host < ports.size(); host++) {
            final List<Map<String, String>> roles = StatusQuery.start(
                            new HostPort("127.0.0.1", ports.get(host)), STATUS_TIMEOUT)
                    .handle((report, down) -> down == null ? report.servers() : List.<Map<String, String>>of())
                    .join();
            if (!Stream.of("sequencer", "gateway", "proxy").allMatch(role -> has(roles, role, "state", "READY"))) {
                return List.of();
            }
            sequencer = has(roles, "sequencer", "nodeRole", "LEADER") ? host : sequencer;
            gateway = has(roles, "gateway", "serving", "true") ? host : gateway;
        }
        return sequencer < 0 || gateway < 0 ? List.of() : List.of(sequencer, gateway);
    }

    @Override
    public List<String> clients(final FleetStep.Kind step) {
        return switch (step) {
            case REDIS ->
                Programs.ownJava(
                        RedisClients.class,
                        ServerGroup.loopback(ports, PROXY_OFFSET),
                        tls.certificate().toString(),
                        login.toString());
            case UDP -> Programs.ownJava(JavaHolders.class, udpUrl());
            case SEMAPHORE -> Programs.ownJava(Workers.class, urlOf(ports));
            case ELECTION -> Programs.ownJava(Candidates.class, urlOf(ports));
            case BULK, BURST -> Programs.ownJava(JavaHolders.class, urlOfOneProxy());
            default -> Programs.ownJava(JavaHolders.class, urlOf(ports));
        };
    }

    @Override
    public List<String> load(final boolean isTls) {
        final String url = (isTls ? urlOf(ports) : udpUrl()) + LOAD_TIMEOUTS;
        final List<String> command = Programs.ownJava(build.classPath(), ConnectionPeer.Remote.class, url);
        command.addAll(asOperator("revoke"));
        return command;
    }

    /** Returns the connection string of a client that talks to the hosts directly. */
    public String udpUrl() {
        return "fencegate://" + ServerGroup.loopback(ports, 0) + "?gateway=auto&credentials=" + encode(login);
    }

    /** Returns the connection string of clients that are to compete at one proxy. */
    String urlOfOneProxy() {
        return urlOf(ports.subList(0, 1));
    }

    private String urlOf(final List<Integer> hosts) {
        return "fencegate+tls://" + ServerGroup.loopback(hosts, PROXY_OFFSET) + "?credentials=" + encode(login) + "&ca="
                + encode(tls.certificate());
    }

    private static String encode(final Path file) {
        return URLEncoder.encode(file.toString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static boolean has(
            final List<Map<String, String>> roles, final String role, final String field, final String value) {
        return roles.stream().anyMatch(fields -> role.equals(fields.get("role")) && value.equals(fields.get(field)));
    }

    private void run(final String... args) throws IOException {
        ProgramOutput.of(new ProcessBuilder(command("", args))).checked("fencegate " + args[0] + " " + args[1]);
    }

    /** Without a cache, the launcher does not build a class archive in the background. */
    private List<String> asOperator(final String... args) {
        final List<String> command = new ArrayList<>(List.of("env", "FENCEGATE_CACHE="));
        command.addAll(command("", args));
        command.add("--url=fencegate://" + ServerGroup.loopback(ports, 0));
        command.add("--credentials=" + secret);
        return command;
    }

    private List<String> command(final String jvmFlags, final String... args) {
        final List<String> command = new ArrayList<>(List.of("env", "FENCEGATE_JVM_ARGS=" + jvmFlags));
        command.addAll(build.launcher());
        command.addAll(List.of(args));
        return command;
    }
}

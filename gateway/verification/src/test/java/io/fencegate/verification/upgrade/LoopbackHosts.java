package io.fencegate.verification.upgrade;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.Fencegate;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.harness.SelfSigned;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Up to three hosts of {@code fencegate server} with TLS and logins, each on any release. The deployment's directory has
 * their {@code cluster.secret}, the login files, and their data in {@code host0} to {@code host2}.
 */
public final class LoopbackHosts {
    static final int COUNT = 3;

    /** The JVM options of this release, in place of {@link Programs#classPathOf}. */
    public static final List<String> THIS_RELEASE = List.of();

    private static final String ADDRESS = "127.0.0.1";
    private static final int PORTS_APART = 6;
    private static final int PROXY_OFFSET = 20;
    private static final int PORTS = 48;
    private static final long READY_TIMEOUT_MS = 240_000;

    private final ChildProcess[] processes = new ChildProcess[COUNT];
    private final int port = PortFinder.inARow(ADDRESS, PORTS);
    private final int count;
    private final String members;
    private final String proxies;
    private final LocalDeployment stage;
    private final SelfSigned tls;
    private final Path config;
    private List<String> optionsOfThisRelease = List.of();

    public LoopbackHosts(final LocalDeployment stage, final String... settings) throws IOException {
        this(stage, COUNT, settings);
    }

    LoopbackHosts(final LocalDeployment stage, final int count, final String... settings) throws IOException {
        this.stage = stage;
        this.count = count;
        members = addresses(host -> host * PORTS_APART);
        proxies = addresses(host -> PROXY_OFFSET + host);
        tls = SelfSigned.create(stage.directory(), "IP:" + ADDRESS);
        final List<String> lines = new ArrayList<>(List.of(settings));
        lines.addAll(List.of(
                "cluster.members=" + members,
                "cluster.secret.file=" + secret(),
                "proxy.tls.certificate=" + tls.certificate(),
                "proxy.tls.key=" + tls.key(),
                "memory.directory=" + stage.directory().resolve("memory"),
                "client.timeout=60s"));
        config = Files.write(stage.directory().resolve("cluster.properties"), lines);
    }

    /** Returns the option with which a command finds the cluster, and logs in as its operator. */
    public String configOption() {
        return "--config=" + config;
    }

    int[] all() {
        return IntStream.range(0, count).toArray();
    }

    List<String> members() {
        return List.of(members.split(","));
    }

    public Path secret() {
        return stage.directory().resolve("cluster.secret");
    }

    public Path login(final String principal) {
        return stage.directory().resolve(principal + ".login");
    }

    public Path data(final int host) {
        return stage.directory().resolve("host" + host);
    }

    Path member(final int host) {
        return GatewayDirectory.member(data(host), host);
    }

    public String tlsUrl(final String principal) {
        return "fencegate+tls://" + proxies + "?timeout=60s&ca=" + tls.certificate() + "&credentials="
                + login(principal);
    }

    /** Returns the port at which a host of {@code server} serves its metrics. */
    public int metricsPort(final int host) {
        return port + host * PORTS_APART + 1;
    }

    public String directUrl(final String principal) {
        return "fencegate://" + members + "?timeout=60s&gateway=auto&credentials=" + login(principal);
    }

    /** Starts {@code server} or {@code sequencer} on some hosts, and waits until these are ready. */
    public void start(final List<String> release, final String role, final int... hosts) {
        for (final int host : hosts) {
            final List<String> main = new ArrayList<>(release);
            main.addAll(List.of(Fencegate.class.getName(), role, "--attached", configOption()));
            main.addAll(
                    List.of("--node=" + host, "--dir=" + data(host), "--set=proxy.listen=" + proxies.split(",")[host]));
            main.addAll(release.equals(THIS_RELEASE) ? optionsOfThisRelease : List.of());
            processes[host] = stage.launchWorker("host" + host, ChildProcess.flags(), main);
        }
        for (final int host : hosts) {
            processes[host].await(READY_TIMEOUT_MS);
        }
    }

    /** Sets the further options with which hosts of this release start from now on. */
    void startThisReleaseWith(final String... options) {
        optionsOfThisRelease = List.of(options);
    }

    public void stop(final int... hosts) {
        IntStream.of(hosts).parallel().forEach(host -> processes[host].close());
    }

    /** Waits until {@code status} exits with 0, and returns its JSON objects. */
    public List<String> awaitHealthy() {
        final AtomicReference<Programs.Result> status = new AtomicReference<>();
        Await.slowlyUntil(
                () -> {
                    status.set(Programs.attempt("", "status", "--json", configOption()));
                    return status.get().exitCode() == 0;
                },
                status::toString);
        return status.get().out().lines().toList();
    }

    /** Returns the host that leads the cluster of {@code sequencer} or {@code gateway}. */
    public int leaderOf(final String role) {
        return awaitHealthy().stream()
                .filter(line -> line.startsWith("{\"role\":\"" + role + "\""))
                .map(line -> line.contains("\"leader\":true"))
                .toList()
                .indexOf(true);
    }

    /** Returns a counter of a host's {@code sequencer} or {@code gateway}. */
    long counter(final int host, final String role, final String name) {
        final String stat = Programs.fencegate("", "stat", role, "--json", "--dir=" + data(host), configOption());
        return Long.parseLong(stat.replaceFirst("(?s).*\"" + name + "\":(-?\\d+).*", "$1"));
    }

    public void awaitNewestFeatureLevel() {
        awaitFeatureLevel(FeatureLevel.SUPPORTED);
    }

    void awaitFeatureLevel(final int level) {
        for (int host = 0; host < count; host++) {
            final String[] stat = {"stat", "sequencer", "--json", "--dir=" + data(host), configOption()};
            Await.slowlyUntil(
                    () -> Programs.fencegate("", stat).contains("\"featureLevel\":" + level),
                    () -> Programs.fencegate("", stat));
        }
    }

    /** A host that cannot read its files copies those of its peers, which would hide the fault. Call it when all are stopped. */
    void assertNothingWasSetAside() throws IOException {
        for (int host = 0; host < count; host++) {
            try (Stream<Path> files = Files.walk(data(host))) {
                final List<Path> aside = files.filter(
                                file -> file.endsWith("raft-aside") || file.endsWith("journal.damaged"))
                        .toList();
                assertTrue(aside.isEmpty(), aside::toString);
            }
        }
    }

    private String addresses(final IntUnaryOperator portOffset) {
        return IntStream.range(0, count)
                .mapToObj(host -> ADDRESS + ":" + (port + portOffset.applyAsInt(host)))
                .collect(Collectors.joining(","));
    }
}

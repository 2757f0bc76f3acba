package io.fencegate.verification.hosts;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.client.Operation;
import io.fencegate.verification.harness.client.ProxyTunnel;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Takes empty hosts to a serving cluster and through faults under load, and checks the result. Not thread-safe. */
final class HostsRun {
    private static final String SEQUENCER = "sequencer";
    private static final String GATEWAY = "gateway";
    private static final long STATUS_INTERVAL_MS = 250;

    /** Several times as long as a cluster takes to form, once all its hosts run. */
    private static final long EMPTY_WAIT_MS = 3_000;

    /** Long enough for the others to elect a leader. */
    private static final long PAUSE_MS = 2_000;

    private final List<Long> writesResumeMs = new ArrayList<>();
    private final List<Long> leasesResumeMs = new ArrayList<>();
    private final Hosts hosts;
    private final List<Member> servers;
    private final Supervisor supervisor;
    private final ClusterWorkload workload;
    private final Terminal terminal;
    private final ResultLine summary;
    private String step = "";

    HostsRun(final Hosts hosts, final Terminal terminal, final ResultLine summary) {
        this.hosts = hosts;
        this.terminal = terminal;
        this.summary = summary;
        servers = hosts.servers();
        supervisor = hosts.deployment().supervisor();
        workload = new ClusterWorkload(supervisor);
    }

    /** Runs until all steps are done or one fails, and returns the violations. */
    List<String> run(final int deaths, final Random random) {
        try {
            take("set-up", this::setUp);
            take("clients", () -> startClients(random));
            for (int death = 0; death < deaths; death++) {
                final boolean losesDisk = death == 0;
                take("death", () -> killHostOfBothLeaders(losesDisk, random));
            }
            take("restarts", () -> servers.forEach(this::restart));
            take("no quorum", this::loseQuorum);
            step = "shutdown";
            workload.finish();
            return check();
        } catch (final CommandException failed) {
            servers.forEach(server -> terminal.printNotice(server + " " + server.logTail()));
            return List.of(step + ": " + failed.getMessage());
        } finally {
            supervisor.killAll();
            workload.clients().stop();
        }
    }

    private void take(final String name, final Runnable action) {
        step = name;
        final long fromNs = System.nanoTime();
        workload.clients().recorder().fault(name);
        action.run();
        awaitHealthy();
        terminal.printNotice(name + ": tookMs=" + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
    }

    /** The six commands, with the hosts in reverse order, and a client that comes too early. */
    private void setUp() {
        hosts.createSecret();
        servers.stream().sorted(Comparator.comparing(Member::id).reversed()).forEach(Member::start);
        final List<String> waiting = Collections.nCopies(servers.size(), "WAITING");
        awaitStatus("empty hosts", status -> status.of(SEQUENCER, "state").equals(waiting));
        final Invocation early = hosts.startEarlyClient();
        supervisor.sleep(EMPTY_WAIT_MS);
        expect(
                "no cluster",
                status -> status.exitCode() == ExitCode.NOT_REACHABLE.code()
                        && status.of(SEQUENCER, "state").equals(waiting));
        require(hosts.createCluster() == 0, "the cluster was not created");
        hosts.deployment().finish(early).requireSuccess();
        supervisor.start(servers);
        hosts.allowApp();
        require(hosts.createCluster() == ExitCode.REFUSED.code(), "the cluster was created twice");
    }

    private void startClients(final Random random) {
        final SupervisedServer driver =
                hosts.deployment().server("driver", "driver", "--dir", MountNamespace.ROOT.resolve("driver"));
        supervisor.start(List.of(driver));
        final String[] login =
                Shell.output("cat", Hosts.LOGIN.toString()).strip().split(":");
        final String nodes =
                ConnectionString.parse(Hosts.URL).sequencerEndpoints().orElseThrow();
        final ClientConfig config = ClientConfig.of(driver.awaitEndpoint(Settings.CLIENT_AERON_DIRECTORY))
                .withSequencer(nodes, Network.clientEgress())
                .withGateway(GatewayDiscovery.channelOf(nodes, Duration.ofMinutes(1)))
                .withCredentials(login[0], login[1]);
        final byte[] certificate =
                Shell.output("cat", Hosts.CERTIFICATE.toString()).getBytes(StandardCharsets.US_ASCII);
        final ProxyTunnel tunnel = new ProxyTunnel(certificate, Hosts.PROXY_NAME, login[0], login[1]);
        supervisor.whileWaiting(() -> tunnel.route(hosts.proxies()));
        workload.clients().start(config);
        workload.awaitService();
        require(tunnel.ask(false, "FG.LIST").startsWith("-NOAUTH"), "the proxy served a client without a login");
        workload.startLogClients(config, tunnel.port(), random);
        workload.awaitProgress();
    }

    private void killHostOfBothLeaders(final boolean losesDisk, final Random random) {
        final Member host = gatherLeaders(random);
        workload.awaitService();
        final long fromNs = System.nanoTime();
        host.kill();
        // Only calls made after the exit prove a failover, but the time counts from the signal.
        final long exitNs = System.nanoTime() - fromNs;
        final Map<Operation, Long> delaysNs = workload.awaitService();
        writesResumeMs.add(TimeUnit.NANOSECONDS.toMillis(exitNs + delaysNs.get(Operation.WRITE)));
        leasesResumeMs.add(TimeUnit.NANOSECONDS.toMillis(exitNs + delaysNs.get(Operation.LEASE)));
        terminal.printNotice("writes resumed: afterMs=" + writesResumeMs.get(writesResumeMs.size() - 1));
        awaitWithout(host);
        if (losesDisk) {
            workload.beforeDestroying(host.toString(), host.journal());
            host.disk().wipe();
        }
        host.start();
    }

    /** Pauses the host of one leader or the other, until the same host has both. */
    private Member gatherLeaders(final Random random) {
        Status status = awaitHealthy();
        while (status.leaderOf(SEQUENCER) != status.leaderOf(GATEWAY)) {
            final Member host = servers.get(status.leaderOf(random.nextBoolean() ? SEQUENCER : GATEWAY));
            SupervisedServer.whilePaused(List.of(host), () -> supervisor.sleep(PAUSE_MS));
            workload.awaitService();
            status = awaitHealthy();
        }
        return servers.get(status.leaderOf(GATEWAY));
    }

    private void restart(final Member host) {
        host.stop();
        workload.awaitService();
        awaitWithout(host);
        host.start();
        awaitHealthy();
    }

    private void loseQuorum() {
        final List<Member> lost = servers.subList(0, 2);
        SupervisedServer.killTogether(lost);
        expect(
                "no service, and every host",
                status -> status.exitCode() == ExitCode.NOT_REACHABLE.code()
                        && status.of(GATEWAY, "state").lastIndexOf("UNREACHABLE") == 1
                        && status.of(GATEWAY, "state").size() == servers.size());
        workload.expectNoService(1_000);
        lost.forEach(Member::start);
    }

    /** The status must never claim more than is true, and must come to show the service of the other two. */
    private void awaitWithout(final Member host) {
        awaitStatus("service without " + host, status -> {
            require(!status.canLoseHost() && status.exitCode() != 0, "a host is down, but the status is " + status);
            return status.exitCode() == ExitCode.REFUSED.code()
                    && status.of(SEQUENCER, "state").get(host.id()).equals("UNREACHABLE");
        });
    }

    private Status awaitHealthy() {
        supervisor.await("all hosts to be ready", () -> servers.stream().allMatch(Member::isReady));
        return awaitStatus("a healthy cluster", status -> status.exitCode() == 0 && status.canLoseHost());
    }

    private Status awaitStatus(final String what, final Predicate<Status> isExpected) {
        final Status[] last = {null};
        supervisor.awaitEach("the status to show " + what, () -> {
            last[0] = Status.now();
            if (isExpected.test(last[0])) {
                return List.of();
            }
            supervisor.sleep(STATUS_INTERVAL_MS);
            return List.of("change from " + last[0]);
        });
        return last[0];
    }

    private static void expect(final String what, final Predicate<Status> isExpected) {
        final Status status = Status.now();
        require(isExpected.test(status), "the status does not show " + what + ": " + status);
    }

    private static void require(final boolean condition, final String violation) {
        if (!condition) {
            throw Checks.violation(violation);
        }
    }

    /** The gateway's leader stops after its followers, so that no election adds to some of the journals only. */
    private List<String> check() {
        supervisor.sleep(1_000);
        final int leader = awaitStatus(
                        "no lag",
                        status -> status.exitCode() == 0
                                && Set.copyOf(status.of(GATEWAY, "lag")).equals(Set.of("0")))
                .leaderOf(GATEWAY);
        servers.stream()
                .sorted(Comparator.comparing(server -> server.id() == leader))
                .forEach(Member::stop);
        Collections.sort(writesResumeMs);
        Collections.sort(leasesResumeMs);
        summary.with("deaths", writesResumeMs.size())
                .with("writesResumeP50Ms", writesResumeMs.get((writesResumeMs.size() - 1) / 2))
                .with("writesResumeMaxMs", writesResumeMs.get(writesResumeMs.size() - 1))
                .with("leasesResumeP50Ms", leasesResumeMs.get((leasesResumeMs.size() - 1) / 2));
        final SortedMap<String, Path> journals = new TreeMap<>();
        servers.forEach(server -> journals.put(server.toString(), server.journal()));
        return workload.check(workload.history(journals.get(journals.firstKey())), journals, summary);
    }
}

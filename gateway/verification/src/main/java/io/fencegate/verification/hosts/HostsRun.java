package io.fencegate.verification.hosts;

import static io.fencegate.verification.hosts.Status.GATEWAY;
import static io.fencegate.verification.hosts.Status.SEQUENCER;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.error.FencegateException;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.client.Operation;
import io.fencegate.verification.harness.client.ProxyTunnel;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.deployment.SecretRotation;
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
import java.util.stream.IntStream;

/** Takes empty hosts to a serving cluster and through faults under load, and checks the result. Not thread-safe. */
final class HostsRun {
    /** Several times as long as a cluster takes to form, once all its hosts run. */
    private static final long EMPTY_WAIT_MS = 3_000;

    /** Long enough for the others to elect a leader. */
    private static final long PAUSE_MS = 2_000;

    private final List<String> violations = new ArrayList<>();
    private final List<Long> writesResumeMs = new ArrayList<>();
    private final List<Long> leasesResumeMs = new ArrayList<>();
    private final Hosts hosts;
    private final List<Member> servers;
    private final Supervisor supervisor;
    private final ClusterWorkload workload;
    private final StatusWatch watch;
    private final Holders holders;
    private final DiskSteps disks;
    private final ChangeSteps changes;
    private final Random random;
    private final Terminal terminal;
    private final ResultLine summary;
    private SupervisedServer driver;
    private ProxyTunnel tunnel;
    private String step = "";

    HostsRun(
            final Hosts hosts,
            final String python,
            final Terminal terminal,
            final ResultLine summary,
            final Random random) {
        this.hosts = hosts;
        this.random = random;
        this.terminal = terminal;
        this.summary = summary;
        servers = hosts.servers();
        supervisor = hosts.deployment().supervisor();
        workload = new ClusterWorkload(supervisor);
        watch = new StatusWatch(hosts);
        holders = new Holders(hosts, workload, python);
        disks = new DiskSteps(hosts, workload, holders, terminal);
        changes = new ChangeSteps(hosts, workload, holders, terminal, random);
    }

    /**
     * Runs until all steps are done or one fails, and returns the violations.
     *
     * @param killSteps the steps of the commands at which they or a host are killed
     */
    List<String> run(final List<Step> steps, final int deaths, final List<String> killSteps) {
        try {
            take("set-up", this::setUp);
            take("clients", this::startClients);
            if (hosts.needsUpgrade()) {
                take("upgrade", this::upgrade);
            }
            for (final Step next : steps) {
                if (next.hasHolders() && !holders.areStarted()) {
                    take("holders", this::startHolders);
                }
                take(next.toString(), actionOf(next, deaths, killSteps));
            }
            if (!steps.contains(Step.RESTORE)) {
                finish();
            }
            return violations;
        } catch (final CommandException | FencegateException failed) {
            servers.forEach(server -> terminal.printNotice(server + " " + server.logTail()));
            violations.add(step + ": " + failed.getMessage());
            return violations;
        } finally {
            supervisor.killAll();
            workload.clients().stopOrReport(violations::add);
        }
    }

    private Runnable actionOf(final Step next, final int deaths, final List<String> killSteps) {
        return switch (next) {
            case DEATH -> () -> IntStream.range(0, deaths).forEach(death -> killHostOfBothLeaders(death == 0));
            case RESTARTS -> () -> servers.forEach(this::restart);
            case NO_QUORUM -> this::loseQuorum;
            case SLOW_DISK -> () -> disks.slowEach(random);
            case HUNG_DISK -> disks::hangEach;
            case FULL_DISK -> disks::fillEach;
            case ROTATION -> this::rotateSecret;
            case RESIZE -> changes::changeWithoutKills;
            case KILL_COMMAND -> () -> changes.killCommand(killSteps);
            case KILL_HOST -> () -> changes.killHost(killSteps);
            case RESTORE -> this::restore;
        };
    }

    private void take(final String name, final Runnable action) {
        step = name;
        final long fromNs = System.nanoTime();
        workload.clients().recorder().fault(name);
        action.run();
        watch.awaitHealthy();
        terminal.printNotice(name + ": tookMs=" + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
    }

    /** The six commands, with the hosts in reverse order, and a client that comes too early. */
    private void setUp() {
        hosts.createSecret();
        servers.stream().sorted(Comparator.comparing(Member::id).reversed()).forEach(Member::start);
        final List<String> waiting = Collections.nCopies(servers.size(), servers.size() == 1 ? "STARTING" : "WAITING");
        watch.await("empty hosts", status -> status.of(SEQUENCER, "state").equals(waiting));
        final Invocation early = hosts.startEarlyClient();
        supervisor.sleep(EMPTY_WAIT_MS);
        expect(
                "no cluster",
                status -> status.exitCode() == ExitCode.NOT_REACHABLE.code()
                        && status.of(SEQUENCER, "state").equals(waiting));
        require(hosts.createCluster() == 0, "the cluster was not created");
        hosts.deployment().finish(early).requireSuccess();
        supervisor.start(servers);
        hosts.allow("app");
        require(hosts.createCluster() == ExitCode.REFUSED.code(), "the cluster was created twice");
    }

    private void startClients() {
        driver = hosts.deployment().server("driver", "driver", "--dir", MountNamespace.ROOT.resolve("driver"));
        supervisor.start(List.of(driver));
        final String[] login = loginIn(Hosts.LOGIN);
        final ClientConfig config = clientConfig();
        final byte[] certificate =
                Shell.output("cat", Hosts.CERTIFICATE.toString()).getBytes(StandardCharsets.US_ASCII);
        tunnel = new ProxyTunnel(certificate, Hosts.PROXY_NAME, login[0], login[1]);
        supervisor.whileWaiting(() -> tunnel.route(hosts.proxies()));
        workload.clients().start(config);
        workload.awaitService();
        require(tunnel.ask(false, "FG.LIST").startsWith("-NOAUTH"), "the proxy served a client without a login");
        workload.startLogClients(config, tunnel.port(), random);
        workload.awaitProgress();
    }

    private ClientConfig clientConfig() {
        final String[] login = loginIn(Hosts.LOGIN);
        final String nodes =
                ConnectionString.parse(hosts.url()).sequencerEndpoints().orElseThrow();
        return ClientConfig.of(driver.awaitEndpoint(Settings.CLIENT_AERON_DIRECTORY))
                .withSequencer(nodes, Network.clientEgress())
                .withGateway(GatewayDiscovery.channelOf(nodes, Duration.ofMinutes(1)))
                .withCredentials(login[0], login[1]);
    }

    private void upgrade() {
        for (int slot = 0; slot < servers.size(); slot++) {
            servers.get(slot).stop();
            hosts.upgrade(slot).start();
            watch.awaitHealthy();
            workload.awaitService();
        }
    }

    /** The workload ends first, because a restore loses its writes and its leases. */
    private void restore() {
        final ClientConfig config = clientConfig();
        finish();
        step = Step.RESTORE.toString();
        new RestoreStep(hosts, config).run(summary);
    }

    private void startHolders() {
        hosts.changeCredentials("add", Holders.PRINCIPAL, "--client", Holders.LOGIN);
        hosts.allow(Holders.PRINCIPAL);
        supervisor.sleep(SecretRotation.RELOAD_MS);
        holders.start();
    }

    /** The restarts end every session that the old secret has opened. */
    private void rotateSecret() {
        hosts.rotationOf(Holders.LOGIN).run((name, secret) -> tunnel.ask(false, "AUTH", name, secret));
        for (final Member host : servers) {
            restart(host);
            holders.awaitWrites();
        }
    }

    /** Returns the name and the secret. */
    private static String[] loginIn(final Path file) {
        return Shell.output("cat", file.toString()).split(":");
    }

    private void killHostOfBothLeaders(final boolean losesDisk) {
        final Member host = gatherLeaders();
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
    private Member gatherLeaders() {
        Status status = watch.awaitHealthy();
        while (status.leaderOf(SEQUENCER) != status.leaderOf(GATEWAY)) {
            final Member host = servers.get(status.leaderOf(random.nextBoolean() ? SEQUENCER : GATEWAY));
            SupervisedServer.whilePaused(List.of(host), () -> supervisor.sleep(PAUSE_MS));
            workload.awaitService();
            status = watch.awaitHealthy();
        }
        return servers.get(status.leaderOf(GATEWAY));
    }

    private void restart(final Member host) {
        host.stop();
        workload.awaitService();
        awaitWithout(host);
        host.start();
        watch.awaitHealthy();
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
        watch.await("service without " + host, status -> {
            require(!status.canLoseHost() && status.exitCode() != 0, "a host is down, but the status is " + status);
            return status.exitCode() == ExitCode.REFUSED.code()
                    && status.of(SEQUENCER, "state").get(host.id()).equals("UNREACHABLE");
        });
    }

    private void expect(final String what, final Predicate<Status> isExpected) {
        final Status status = Status.of(hosts);
        require(isExpected.test(status), "the status does not show " + what + ": " + status);
    }

    private static void require(final boolean condition, final String violation) {
        if (!condition) {
            throw Checks.violation(violation);
        }
    }

    /** The gateway's leader stops after its followers, so that no election adds to some of the journals only. */
    private void finish() {
        step = "shutdown";
        workload.finish();
        supervisor.sleep(1_000);
        final int leader = watch.await(
                        "no lag",
                        status -> status.exitCode() == 0
                                && Set.copyOf(status.of(GATEWAY, "lag")).equals(Set.of("0")))
                .leaderOf(GATEWAY);
        servers.stream()
                .sorted(Comparator.comparing(server -> servers.indexOf(server) == leader))
                .forEach(Member::stop);
        if (!writesResumeMs.isEmpty()) {
            summarizeDeaths();
        }
        final SortedMap<String, Path> journals = new TreeMap<>();
        servers.forEach(server -> journals.put(server.toString(), Hosts.journalOf(server, servers)));
        final Path journal = journals.get(journals.firstKey());
        changes.summarize(summary);
        if (holders.areStarted()) {
            violations.addAll(holders.check(journal, summary));
        }
        violations.addAll(workload.check(workload.history(journal), journals, summary));
    }

    private void summarizeDeaths() {
        Collections.sort(writesResumeMs);
        Collections.sort(leasesResumeMs);
        summary.with("deaths", writesResumeMs.size())
                .with("writesResumeP50Ms", writesResumeMs.get((writesResumeMs.size() - 1) / 2))
                .with("writesResumeMaxMs", writesResumeMs.get(writesResumeMs.size() - 1))
                .with("leasesResumeP50Ms", leasesResumeMs.get((leasesResumeMs.size() - 1) / 2));
    }
}

package io.fencegate.verification.harness.workload;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.error.FencegateException;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.checker.Properties;
import io.fencegate.verification.checker.Replicas;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.FinalCheck;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.client.HistoryRecorder;
import io.fencegate.verification.harness.client.ProxyTunnel;
import io.fencegate.verification.harness.deployment.Evidence;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.server.Metrics;
import io.fencegate.verification.harness.server.Role;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.history.History;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * The run loop of {@code chaos server}, {@code network} and {@code chart}. It creates a cluster, starts the workload, and
 * requires full recovery after each fault. In the end it checks the history and every journal. Not thread-safe.
 */
public final class ClusterRun {
    private static final long SCRAPE_INTERVAL_MS = 250;
    private static final long SETTLE_MS = 1_000;

    private final FinalCheck check = new FinalCheck();
    private final Replicas replicas = new Replicas();
    private final TestedCluster cluster;
    private final Supervisor supervisor;
    private final ClusterWorkload workload;
    private final SupervisedServer driver;
    private final Terminal terminal;
    private final ResultLine summary;
    private final Random random;
    private ProxyTunnel tunnel;
    private History history;
    private String step = "";

    /** Starts nothing yet. The run adds its counts to the summary. */
    public ClusterRun(
            final TestedCluster cluster, final Terminal terminal, final ResultLine summary, final Random random) {
        this.cluster = cluster;
        this.terminal = terminal;
        this.summary = summary;
        this.random = random;
        final PackagedDeployment deployment = cluster.deployment();
        supervisor = deployment.supervisor();
        workload = new ClusterWorkload(supervisor);
        driver =
                deployment.server("driver", "driver", "--dir", deployment.root().resolve("driver"));
    }

    /**
     * Runs until all faults are done or one fails, and returns the violations.
     *
     * @param faults calls {@link #take} for each
     * @param savesHistory whether the history is written to the deployment's directory
     */
    public List<String> run(final Runnable faults, final boolean savesHistory) {
        final long fromNs = System.nanoTime();
        try {
            time("set-up", () -> {
                driver.start();
                cluster.create();
                cluster.awaitHealthy();
            });
            take("clients", this::startClients);
            faults.run();
            finish();
        } catch (final CommandException | FencegateException failed) {
            check.add(step + ": " + failed.getMessage());
            cluster.diagnose().forEach(terminal::printNotice);
        } finally {
            workload.clients().abandon();
            cluster.kill();
            CloseHelper.quietClose(tunnel);
        }
        if (history == null) {
            // The journals may lag or be damaged on purpose, so only what the Java clients saw is checked.
            history = HistoryRecorder.history(workload.clients().recorder().events(), List.of(), Durability.DISK);
            check.add(history, Properties.check(history));
        }
        if (savesHistory) {
            Evidence.saveHistory(history, cluster.deployment().root().resolve("history"));
        }
        check.appendTo(summary.with("seconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - fromNs)));
        return check.violations();
    }

    private void startClients() {
        tunnel = cluster.openTunnel();
        supervisor.whileWaiting(() -> tunnel.route(cluster.proxies()));
        supervisor.awaitEach("the proxy", () -> {
            final String reply = tunnel.ask(true, "FG.LIST");
            return reply.startsWith("*") ? List.of() : List.of("list, but " + reply);
        });
        final String anonymous = tunnel.ask(false, "FG.LIST");
        Checks.require(anonymous.startsWith("-NOAUTH"), () -> "without a login, the proxy replied: " + anonymous);
        workload.start(clientConfig(), tunnel.port(), random);
    }

    /** Runs an action that injects a fault and removes it. Clients must then be served, and every member must catch up. */
    public void take(final String name, final Runnable fault) {
        time(name, () -> {
            workload.clients().recorder().fault(name);
            fault.run();
            workload.awaitService();
            cluster.awaitHealthy();
            awaitCaughtUp();
            workload.awaitProgress();
        });
    }

    /** Runs a step, and prints its duration. A failure has its name. */
    public void time(final String name, final Runnable action) {
        step = name;
        final long fromNs = System.nanoTime();
        action.run();
        notice(name + ": tookMs=" + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
    }

    /** Stops the clients and the servers, and checks the history and the journals, unless that is done. */
    public void finish() {
        if (history != null) {
            return;
        }
        time("check", () -> {
            workload.finish();
            supervisor.sleep(SETTLE_MS);
            final List<Path> journals = IntStream.range(
                            0, cluster.metrics(Role.GATEWAY).size())
                    .mapToObj(cluster::journal)
                    .toList();
            awaitCaughtUp();
            cluster.stop(leaderOf(Role.GATEWAY));
            replicas.check(journals).forEach(check::add);
            history = workload.check(
                    journals.getFirst(),
                    check,
                    summary.with("journals", journals.size()).with("tlsLogins", tunnel.logins()));
        });
    }

    private void awaitCaughtUp() {
        awaitAll(Role.SEQUENCER, "catch up", metrics -> metrics.committed(Role.SEQUENCER), committed(Role.SEQUENCER));
        awaitAll(Role.GATEWAY, "catch up", Metrics::journalPosition, highest(Role.GATEWAY, Metrics::journalPosition));
    }

    /** Returns the highest committed position in a role's Raft log. */
    public long committed(final Role role) {
        return highest(role, metrics -> metrics.committed(role));
    }

    /** Waits until the running members of a role have purged its log beyond a position. */
    public void awaitPurged(final Role role, final long position) {
        awaitAll(role, "purge its log", metrics -> metrics.logStart(role), position + 1);
    }

    /** Waits for a role's leader, and returns its index. All members must be running. */
    public int leaderOf(final Role role) {
        return scrapeUntil(
                role,
                "a leader of the " + role,
                all -> IntStream.range(0, all.size())
                        .boxed()
                        .filter(index -> all.get(index).leads(role))
                        .findFirst());
    }

    private long highest(final Role role, final ToLongFunction<Metrics> value) {
        return scrapeUntil(
                role,
                "the metrics of the " + role,
                all -> all.stream().map(value::applyAsLong).max(Long::compare).filter(highest -> highest >= 0));
    }

    private void awaitAll(
            final Role role, final String what, final ToLongFunction<Metrics> value, final long position) {
        scrapeUntil(
                role,
                "every member of the " + role + " to " + what + " to position " + position,
                all -> Optional.of(all)
                        .filter(found -> found.stream().allMatch(each -> value.applyAsLong(each) >= position)));
    }

    private <T> T scrapeUntil(final Role role, final String what, final Function<List<Metrics>, Optional<T>> attempt) {
        return supervisor.awaitResult(what, () -> {
            final Optional<T> result = attempt.apply(cluster.metrics(role));
            supervisor.sleep(result.isPresent() ? 0 : SCRAPE_INTERVAL_MS);
            return result;
        });
    }

    /** Returns the settings of a new client. */
    public ClientConfig clientConfig() {
        return cluster.clientConfig(driver.awaitEndpoint(Settings.CLIENT_AERON_DIRECTORY));
    }

    /** Prints progress. */
    public void notice(final String text) {
        terminal.printNotice(text);
    }

    /** Returns the clients. */
    public ClusterWorkload workload() {
        return workload;
    }

    /** Returns the supervisor of the servers. */
    public Supervisor supervisor() {
        return supervisor;
    }

    /** Returns the media driver of the Java clients that use UDP. */
    public SupervisedServer driver() {
        return driver;
    }

    /** Returns the tunnel of the Redis clients. */
    public ProxyTunnel tunnel() {
        return tunnel;
    }

    /** Returns the checker of the journals, which must know of each one before a fault destroys it. */
    public Replicas replicas() {
        return replicas;
    }

    /** Returns the line of results. */
    public ResultLine summary() {
        return summary;
    }

    /** Returns the source of the faults' choices. */
    public Random random() {
        return random;
    }
}

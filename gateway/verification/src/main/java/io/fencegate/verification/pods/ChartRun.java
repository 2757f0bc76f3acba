package io.fencegate.verification.pods;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.verification.container.OciImage;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.pods.kubernetes.Cluster;
import io.fencegate.verification.pods.kubernetes.Pod;
import io.fencegate.verification.pods.kubernetes.Workload;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.collections.MutableLong;

/** Installs one deployment on empty volumes, takes it through steps under load, and checks the result. Not thread-safe. */
final class ChartRun {
    private static final int BUDGETS = 10;
    private static final long BURST_MS = 20_000;

    /** Nodes keep the log since their second-newest snapshot, and take snapshots and purge once a second. */
    private static final long PURGE_DELAY_MS = 3000;

    private static final long LIMIT_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long SCRAPE_INTERVAL_MS = 250;
    private static final String DATA = "data";
    private static final String ALLOW = "fencegate sequencer access allow " + Load.PRINCIPAL + " '' acquire watch";

    private final Supervisor supervisor;
    private final Context context;
    private final PackagedDeployment deployment;
    private final ResultLine summary;
    private final Cluster cluster;
    private Workload sequencer;
    private Workload gateway;
    private Load load;
    private int restarts;

    /**
     * What the deployments of a run share.
     *
     * @param terminal receives a line for each step
     * @param image the unpacked image
     * @param chart the Secrets and manifests
     * @param network that of the pods
     * @param random decides what the clients do
     */
    record Context(Terminal terminal, OciImage image, Chart chart, Network network, Random random) {}

    /** The time without one sequencer node, which has missed the log since the position {@code from}. */
    private record Outage(List<Pod> survivors, long from, VolumeGrowth growth) {
        boolean hasMissedAllBudgets() {
            return Metrics.highest(survivors, Metrics.COMMITTED) >= from + BUDGETS * Chart.LOG_BUDGET;
        }
    }

    /** Creates a run that keeps its files in a new directory, and adds its counts to a summary. */
    ChartRun(final Context context, final Path root, final ResultLine summary) {
        this.context = context;
        this.summary = summary;
        cluster = new Cluster(context.image(), context.network(), root, exit -> {
            restarts++;
            context.terminal().printNotice("restart: " + exit);
        });
        deployment = new PackagedDeployment(new Installation(context.image().rootfs(), root), root, false);
        supervisor = deployment.supervisor();
        supervisor.whileWaiting(cluster::sync);
    }

    /** Runs steps, of which the first installs the deployment, until one fails. Returns the violations. */
    List<String> run(final List<Step> steps) {
        String stage = "start";
        try {
            for (final Step step : steps) {
                stage = step.toString();
                final long fromNs = System.nanoTime();
                take(step);
                awaitHealthy();
                context.terminal()
                        .printNotice(step + ": tookMs=" + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
            }
            stage = "status";
            exec("until fencegate status; do sleep 1; done");
            stage = "shutdown";
            load.workload().finish();
            stopAll();
            summary.with("restarts", restarts);
            final SortedMap<String, Path> journals = new TreeMap<>();
            IntStream.range(0, gateway.size()).forEach(member -> journals.put("member" + member, journal(member)));
            return load.check(journals, summary);
        } catch (final CommandException failed) {
            cluster.pods().forEach(pod -> context.terminal().printNotice(pod.toString()));
            return List.of(stage + ": " + failed.getMessage());
        } finally {
            cluster.pods().forEach(Pod::kill);
            if (load != null) {
                load.close();
            }
            supervisor.killAll();
        }
    }

    private void take(final Step step) {
        if (load != null) {
            load.onStep(step);
        }
        switch (step) {
            case INSTALL -> install();
            case SERVER -> installServers();
            case LOSE_MEMBER -> {
                load.workload().beforeDestroying("member0", journal(0));
                loseWithVolume(gateway, 0);
            }
            case LOSE_NODE -> loseWithVolume(sequencer, leaderOf(sequencer, "sequencer"));
            case NODE_DOWN -> {
                keepFollowerDown(this::floodSteadily);
                awaitHealthy();
                keepFollowerDown(this::floodAtFullSpeed);
            }
            default -> cluster.pods().forEach(Pod::kill);
        }
    }

    /** The steps of docs/operate/containers.md. */
    private void install() {
        cluster.apply(context.chart().secrets());
        cluster.apply(context.chart().manifests());
        sequencer = cluster.workload(Chart.SEQUENCER);
        gateway = cluster.workload(Chart.GATEWAY);
        createAndLoad("sequencer");
    }

    private void installServers() {
        cluster.apply(context.chart().secrets());
        cluster.apply(context.chart().serverManifests());
        sequencer = cluster.workload(Chart.SERVER);
        gateway = sequencer;
        createAndLoad("server");
    }

    private void createAndLoad(final String role) {
        scrapeUntil(
                "the first pod to wait for the creation",
                () -> !sequencer.pods().isEmpty()
                        && !sequencer.pod(0).get("metrics", "/health/live").isEmpty());
        exec("fencegate " + role + " create");
        startLoad();
    }

    private void startLoad() {
        final SupervisedServer driver =
                deployment.server("driver", "driver", "--dir", deployment.root().resolve("driver"));
        supervisor.start(List.of(driver));
        awaitRollout();
        exec(ALLOW);
        load = new Load(
                cluster,
                supervisor,
                context.chart().proxySettings(isServer()),
                driver.awaitEndpoint(Settings.CLIENT_AERON_DIRECTORY));
        load.start(context.random());
    }

    private void exec(final String script) {
        final List<String> command = sequencer.pod(0).exec("sh", "-c", script);
        deployment.finish(deployment.startProgram("exec", script, command)).requireSuccess();
    }

    private boolean isServer() {
        return gateway == sequencer;
    }

    /** The others must serve without it. */
    private void loseWithVolume(final Workload workload, final int ordinal) {
        workload.schedule(ordinal, false);
        workload.pod(ordinal).kill();
        workload.deleteClaims(ordinal);
        load.awaitService();
        workload.schedule(ordinal, true);
    }

    private void keepFollowerDown(final Consumer<Outage> flood) {
        final int ordinal = (leaderOf(sequencer, "sequencer") + 1) % sequencer.size();
        sequencer.schedule(ordinal, false);
        sequencer.pod(ordinal).kill();
        final List<Pod> survivors = sequencer.pods();
        final VolumeGrowth growth = new VolumeGrowth(
                survivors.stream().map(pod -> pod.volume(DATA).toFile()).toList());
        final long from = awaitValue(survivors, Metrics.COMMITTED);
        flood.accept(new Outage(survivors, from, growth));
        load.leases().renewAt(LeaseFlood.Pace.IDLE);
        scrapeUntil(
                "the purge of the log that the node needs",
                () -> survivors.stream().allMatch(pod -> Metrics.of(pod).value(Metrics.LOG_START) > from));
        load.awaitService();
        sequencer.schedule(ordinal, true);
    }

    private void floodSteadily(final Outage outage) {
        load.leases().renewAt(LeaseFlood.Pace.STEADY);
        scrapeUntil("ten budgets of log", () -> {
            outage.growth().sample();
            outage.growth().requireAtMost(VolumeGrowth.LIMIT);
            return outage.hasMissedAllBudgets();
        });
        summary.with("logBudget", Chart.LOG_BUDGET)
                .with("logMissed", awaitValue(outage.survivors(), Metrics.COMMITTED) - outage.from())
                .with("diskGrowthMax", outage.growth().highest());
    }

    /** The log that waits for its purge can exceed the budget here, so the limit follows from the highest rate. */
    private void floodAtFullSpeed(final Outage outage) {
        final long startNs = System.nanoTime();
        final NavigableMap<Long, Long> committedAtMs = new TreeMap<>(Map.of(Long.MIN_VALUE, outage.from()));
        final MutableLong unpurgedMax = new MutableLong();
        load.leases().renewAt(LeaseFlood.Pace.UNLIMITED);
        scrapeUntil("ten budgets of log at full speed", () -> {
            outage.growth().sample();
            final long committed = Math.max(
                    committedAtMs.lastEntry().getValue(), Metrics.highest(outage.survivors(), Metrics.COMMITTED));
            final long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            committedAtMs.put(nowMs, committed);
            final long unpurged =
                    committed - committedAtMs.floorEntry(nowMs - PURGE_DELAY_MS).getValue();
            unpurgedMax.set(Math.max(unpurgedMax.get(), unpurged));
            return nowMs >= BURST_MS && outage.hasMissedAllBudgets();
        });
        final long limit = VolumeGrowth.LIMIT + unpurgedMax.get();
        summary.with("burstLogMissed", committedAtMs.lastEntry().getValue() - outage.from())
                .with("burstDiskGrowthMax", outage.growth().highest())
                .with("burstDiskGrowthLimit", limit);
        outage.growth().requireAtMost(limit);
    }

    private void awaitRollout() {
        supervisor.await("all pods to be available", LIMIT_NS, cluster::isRolledOut);
    }

    private void awaitHealthy() {
        awaitRollout();
        load.awaitService();
        awaitCaughtUp(sequencer, Metrics.COMMITTED);
        awaitCaughtUp(gateway, Metrics.JOURNAL_POSITION);
    }

    private void awaitCaughtUp(final Workload workload, final String metric) {
        final long position = awaitValue(workload.pods(), metric);
        scrapeUntil(
                metric + " to reach " + position + " in every pod",
                () -> workload.pods().stream().allMatch(pod -> Metrics.of(pod).value(metric) >= position));
    }

    /** The gateway's leader stops after its followers, so that no election adds to some of the journals only. */
    private void stopAll() {
        cluster.freeze();
        if (!isServer()) {
            stop(cluster.workload(Chart.PROXY).pods());
        }
        awaitCaughtUp(gateway, Metrics.JOURNAL_POSITION);
        final Pod leader = gateway.pod(leaderOf(gateway, "gateway"));
        stop(gateway.pods().stream().filter(pod -> pod != leader).toList());
        stop(cluster.pods());
    }

    private void stop(final List<Pod> pods) {
        pods.forEach(Pod::delete);
        supervisor.await("pods to stop", () -> pods.stream().allMatch(Pod::isGone));
    }

    private int leaderOf(final Workload workload, final String role) {
        final int[] leader = {-1};
        scrapeUntil("a leader", () -> {
            leader[0] = IntStream.range(0, workload.size())
                    .filter(ordinal -> Metrics.of(workload.pod(ordinal)).leads(role))
                    .findFirst()
                    .orElse(-1);
            return leader[0] >= 0;
        });
        return leader[0];
    }

    private long awaitValue(final List<Pod> pods, final String metric) {
        final long[] value = {-1};
        scrapeUntil("the metric " + metric, () -> {
            value[0] = Metrics.highest(pods, metric);
            return value[0] >= 0;
        });
        return value[0];
    }

    private void scrapeUntil(final String what, final BooleanSupplier condition) {
        supervisor.await(what, LIMIT_NS, () -> {
            final boolean isMet = condition.getAsBoolean();
            supervisor.sleep(isMet ? 0 : SCRAPE_INTERVAL_MS);
            return isMet;
        });
    }

    private Path journal(final int member) {
        return GatewayDirectory.member(gateway.pod(member).volume(DATA), member).resolve("journal");
    }
}

package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.peers.Metric;
import io.fencegate.benchmarks.peers.PeersSize;
import io.fencegate.benchmarks.peers.WarmUp;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.peers.jobs.Clusters.Client;
import io.fencegate.benchmarks.peers.jobs.Clusters.Cluster;
import io.fencegate.benchmarks.peers.jobs.Clusters.Turn;
import io.fencegate.benchmarks.peers.usage.GcLogs;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.harness.Spread;
import java.io.IOException;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Warms up running clusters, and times their jobs in turns. One thread. */
final class ClusterRun {
    private static final int WARM_UP_THREADS = 4;
    private static final Duration SETTLE_STEP = Duration.ofMillis(100);
    private static final int SETTLE_STEPS_MAX = 10;

    private final Map<Client, WarmUp> warmUps = new HashMap<>();
    private final Run run;
    private final ClusterSize size;
    private final Clusters clusters;
    private final ClusterResults results;

    /** One block, with the CPU use of the waiting systems and the pauses of the measured one. */
    private record Measured(Sample sample, double otherCores, DoubleSummaryStatistics pauses) {}

    ClusterRun(final Run run, final ClusterSize size, final Clusters clusters, final ClusterResults results) {
        this.run = run;
        this.size = size;
        this.clusters = clusters;
        this.results = results;
    }

    /** The clients of a cluster share its time. */
    void warmUp() throws Exception {
        clusters.callAll("disconnect");
        clusters.callAll(
                "open-cycles " + WARM_UP_THREADS + " " + size.jobs().blocks().length() + " WRITE");
        final List<Client> clients = clusters.clients();
        final List<WarmUp> done = WarmUp.inTurns(
                clients.stream().map(Client::system).toList(),
                size.jobs().warmUpMax().dividedBy(size.links().size()),
                run::isStopped,
                (system, durationNs) -> system.measure(JobLoad.CYCLE.command(), durationNs, 0));
        for (int i = 0; i < clients.size(); i++) {
            warmUps.put(clients.get(i), done.get(i));
        }
    }

    void measure(final ClusterJob job) throws Exception {
        final PeersSize blocks = size.jobs().blocks();
        final Map<Cluster, List<Integer>> leadersBefore = leaders();
        clusters.callAll("disconnect");
        clusters.callAll(job.load().setUp(blocks.length()));
        final List<Turn> turns = clusters.turns();
        final List<List<Measured>> measured =
                run.rounds(job.load().isCold() ? 0 : 1, blocks.rounds()).run(turns, turn -> block(job, turn));
        if (measured.get(0).isEmpty()) {
            return;
        }
        if (job.metric() == Metric.P50 && size.delaysSyncs()) {
            new AwaitedCommits(clusters, results).count(job);
        }
        clusters.callAll(job.load().proof());
        final Map<Cluster, List<Integer>> leaders = leaders();
        final Map<Cluster, DoubleSummaryStatistics> pauses = new HashMap<>();
        for (int i = 0; i < turns.size(); i++) {
            final Cluster cluster = turns.get(i).client().cluster();
            final List<Integer> before = leadersBefore.get(cluster);
            final List<Integer> after = leaders.get(cluster);
            report(
                    job,
                    turns.get(i),
                    measured.get(i),
                    "leaders " + before + (before.equals(after) ? "" : ", then " + after));
            final DoubleSummaryStatistics sum = pauses.computeIfAbsent(cluster, first -> new DoubleSummaryStatistics());
            measured.get(i).forEach(block -> sum.combine(block.pauses));
        }
        for (final Cluster cluster : clusters.all()) {
            reportPauses(job, cluster, pauses.get(cluster));
        }
    }

    private Map<Cluster, List<Integer>> leaders() throws IOException {
        final Map<Cluster, List<Integer>> leaders = new HashMap<>();
        for (final Cluster cluster : clusters.all()) {
            leaders.put(cluster, cluster.hosts().awaitLeaders());
        }
        return leaders;
    }

    private Measured block(final ClusterJob job, final Turn turn) throws IOException, InterruptedException {
        final Client client = turn.client();
        clusters.begin(turn);
        final GcLogs logs = new GcLogs(client.cluster().hosts().servers().directories());
        final long startNs = System.nanoTime();
        final long beforeNs = clusters.shares().othersCpuNs(client.system().processes());
        final Sample sample = client.system()
                .measure(job.load().command(), job.blockNs(size), job.load().argument());
        final double othersNs = clusters.shares().othersCpuNs(client.system().processes()) - beforeNs;
        final double otherCores = othersNs / (System.nanoTime() - startNs);
        if (job.load() != JobLoad.READ) {
            checkDelayed(turn.system(), sample.block(), turn.delay());
        }
        if (job.metric() == Metric.RATE) {
            settle(client.cluster());
        }
        return new Measured(sample, otherCores, logs.pauses());
    }

    /** Fails if a system does not wait for its syncs, or syncs in a way that is not delayed. */
    static void checkDelayed(final String system, final Block block, final Duration delay) {
        final long fastestNs = block.histogram().getValueAtPercentile(0);
        if (block.histogram().highestEquivalentValue(fastestNs) < delay.toNanos()) {
            throw new WrongResponseException("a write was acknowledged sooner than a sync takes: system=" + system
                    + " latencyNs=" + fastestNs + " syncDelayMs=" + delay.toMillis());
        }
    }

    /** Waits until a cluster uses less than a core, so that its followers do not catch up in the next system's block. */
    private static void settle(final Cluster cluster) throws InterruptedException {
        for (int step = 0; step < SETTLE_STEPS_MAX; step++) {
            final long beforeNs = MeasuredSystem.cpuNs(cluster.servers());
            Thread.sleep(SETTLE_STEP.toMillis());
            if (MeasuredSystem.cpuNs(cluster.servers()) - beforeNs < SETTLE_STEP.toNanos()) {
                return;
            }
        }
    }

    private void report(final ClusterJob job, final Turn turn, final List<Measured> blocks, final String leaders) {
        final Client client = turn.client();
        final Metric metric = job.metric();
        final String what = job.name() + ": " + job.load() + "; " + turn.title() + " " + metric.title();
        final String note = String.format(
                Locale.ROOT,
                "%s: cores of servers %.2f, client %.2f, waiting systems %.2f%s; %s; warm-up %s",
                (turn.system() + " " + client.version()).strip(),
                Spread.of(blocks, block -> block.sample.serverCores()).median(),
                Spread.of(blocks, block -> block.sample.clientCores()).median(),
                Spread.of(blocks, Measured::otherCores).median(),
                clusters.shares().isAvailable() ? "" : " at full priority",
                leaders,
                Objects.toString(warmUps.get(client), "none"));
        results.add(
                new ClusterResults.Row(
                        what,
                        metric.unit(),
                        job.goals().of(turn),
                        size.jobs().blocks().rounds()),
                turn.system(),
                blocks.stream().map(block -> metric.of(block.sample.block())).toList(),
                note);
    }

    private void reportPauses(final ClusterJob job, final Cluster cluster, final DoubleSummaryStatistics pauses)
            throws IOException {
        if (!new GcLogs(cluster.hosts().servers().directories()).isEmpty()) {
            final Goal none = Goal.reported();
            results.add(job.name() + ": GC pauses of three hosts", "", none, cluster.name(), pauses.getCount());
            results.add(job.name() + ": longest GC pause", "ms", none, cluster.name(), Math.max(0, pauses.getMax()));
        }
    }
}

package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.server.EtcdServer;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares three {@code fencegate server} processes with three of ZooKeeper and of etcd. One start of the clusters serves
 * all jobs, links and sync delays. One thread.
 */
public final class ClusterBenchmark implements Benchmark {
    private static final String TITLE = "the jobs on three hosts";

    private final Installation installation;
    private final ClusterSize size;
    private final Path logs;
    private final ClusterResults results;

    /** Adds rows to the results. */
    @FunctionalInterface
    private interface Step {
        void run() throws Exception;
    }

    /**
     * Creates a benchmark for one run.
     *
     * @param logs the directory in which to keep the processes' logs, or null
     * @param output takes the lines of each row as soon as that is known
     */
    public ClusterBenchmark(
            final Installation installation, final ClusterSize size, final Path logs, final Consumer<String> output) {
        this.installation = installation;
        this.size = size;
        this.logs = logs;
        results = new ClusterResults(size.starts(), output);
    }

    /** {@return the names of its jobs, in the order in which they run} */
    public static List<String> jobs() {
        return Stream.of(Stream.of(ClusterJob.IDLE), names(ClusterJob.COLD), warmJobs())
                .flatMap(Function.identity())
                .toList();
    }

    private static Stream<String> warmJobs() {
        return Stream.of(names(ClusterJob.LATENCIES), Stream.of(ClusterJob.COST), names(ClusterJob.RATES))
                .flatMap(Function.identity());
    }

    private static Stream<String> names(final List<ClusterJob> jobs) {
        return jobs.stream().map(ClusterJob::name);
    }

    @Override
    public List<Measure> run(final Run run) {
        if (size.links().isEmpty() || !size.jobs().profiles().contains(Testbed.DEFAULT_PROFILE)) {
            return List.of(Measure.skipped("", TITLE, Goal.reported(), "they need the profile laptop, and tls or udp"));
        }
        final List<String> peers = new ArrayList<>();
        addIfInstalled("zookeeper", null, peers);
        addIfInstalled("etcd", new EtcdServer(installation.programs()).missing(), peers);
        for (int start = 0; start < size.starts(); start++) {
            attempt(run, TITLE, () -> measureStart(run, peers));
        }
        return results.rows();
    }

    private void addIfInstalled(final String peer, final String missingServer, final List<String> peers) {
        if (!size.jobs().blocks().names().contains(peer)) {
            return;
        }
        final String missing = installation.missing(peer, missingServer);
        if (missing == null) {
            peers.add(peer);
        } else {
            results.add(Measure.skipped("", TITLE + " against " + peer, Goal.reported(), missing));
        }
    }

    private void measureStart(final Run run, final List<String> peers) throws IOException {
        try (Testbed testbed = new Testbed(installation, run)) {
            final Clusters clusters = new Clusters(testbed, run, size, logs);
            final ClusterCosts costs = new ClusterCosts(run, size, clusters, results);
            final ClusterRun timed = new ClusterRun(run, size, clusters, results);
            clusters.start(peers);
            ifChosen(run, ClusterJob.IDLE, costs::measureIdle);
            final Consumer<ClusterJob> measure = job -> ifChosen(run, job.name(), () -> timed.measure(job));
            ClusterJob.COLD.forEach(measure);
            if (warmJobs().anyMatch(size::has)) {
                attempt(run, "warm-up", timed::warmUp);
            }
            ClusterJob.LATENCIES.forEach(measure);
            ifChosen(run, ClusterJob.COST, costs::measureCycles);
            ClusterJob.RATES.forEach(measure);
        }
    }

    private void ifChosen(final Run run, final String job, final Step step) {
        if (size.has(job)) {
            attempt(run, job, step);
        }
    }

    private void attempt(final Run run, final String what, final Step step) {
        final Callable<List<Measure>> part = () -> {
            step.run();
            return List.of();
        };
        run.attempt(what, part).forEach(results::add);
        results.print();
    }
}

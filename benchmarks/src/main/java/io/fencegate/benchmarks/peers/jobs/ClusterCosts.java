package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.jobs.Clusters.Cluster;
import io.fencegate.benchmarks.peers.jobs.Clusters.Turn;
import io.fencegate.benchmarks.peers.usage.SystemCalls;
import io.fencegate.benchmarks.peers.usage.ThreadUsage;
import io.fencegate.benchmarks.run.Run;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Measures what the three servers of each cluster use together, when idle and for a cycle. One thread. */
record ClusterCosts(Run run, ClusterSize size, Clusters clusters, ClusterResults results) {
    private static final Goal NONE = Goal.reported();
    private static final Goal START_SECONDS = Goal.atMost(15);
    private static final Goal IDLE_PERCENT = Goal.atMost(10);
    private static final Goal PSS_MIB = Goal.atMost(750);
    private static final int IDLE_TIME_FACTOR = 3;
    private static final long POLL_MS = 500;

    /** Call it before any client has started. */
    void measureIdle() throws IOException, InterruptedException {
        idle();
        final Map<Cluster, ThreadUsage.Meter> meters = new HashMap<>();
        final long startNs = System.nanoTime();
        for (final Cluster cluster : clusters.all()) {
            meters.put(cluster, new ThreadUsage.Meter(cluster.servers()));
        }
        idle();
        if (run.isStopped()) {
            return;
        }
        final double elapsedNs = System.nanoTime() - startNs;
        final String job = ClusterJob.IDLE + ": ";
        for (final Cluster cluster : clusters.all()) {
            final ThreadUsage used = meters.get(cluster).read();
            final String name = cluster.name();
            results.add(
                    job + "time until healthy",
                    "s",
                    START_SECONDS,
                    name,
                    cluster.hosts().startTime().toMillis() / 1e3);
            results.add(job + "CPU", "% of a core", IDLE_PERCENT, name, 100 * used.cpuNs() / elapsedNs);
            results.add(job + "JIT compilers' CPU", "% of a core", NONE, name, 100 * used.compilerNs() / elapsedNs);
            results.add(job + "wake-ups", "/s", NONE, name, 1e9 * used.wakeUps() / elapsedNs);
            results.add(job + "PSS", "MiB", PSS_MIB, name, ThreadUsage.pssKib(cluster.servers()) / 1024.0);
        }
    }

    private void idle() throws InterruptedException {
        final long idleMs = IDLE_TIME_FACTOR * size.rowTime().toMillis();
        for (long leftMs = idleMs; leftMs > 0 && !run.isStopped(); leftMs -= POLL_MS) {
            Thread.sleep(Math.min(leftMs, POLL_MS));
        }
    }

    void measureCycles() throws Exception {
        clusters.callAll("disconnect");
        clusters.callAll(JobLoad.CYCLE.setUp(size.jobs().blocks().length()));
        for (final Turn turn : clusters.turns()) {
            if (!run.isStopped()) {
                measureCycles(turn);
            }
        }
    }

    private void measureCycles(final Turn turn) throws Exception {
        final MeasuredSystem system = turn.client().system();
        final String command = "count-cycles " + size.rowTime().toMillis() / 2;
        final Callable<Long> cycles = () -> Long.valueOf(system.load().call(command));
        clusters.begin(turn);
        final Optional<Double> calls = SystemCalls.perOperation(system.servers(), cycles);
        final ThreadUsage.Meter meter = new ThreadUsage.Meter(system.servers());
        final double count = cycles.call();
        final ThreadUsage used = meter.read();
        // The shortest block, for its check of the records.
        system.measure(JobLoad.CYCLE.command(), 0, 0);

        final String what = ClusterJob.COST + ": a cycle over " + turn.title() + "; the servers' ";
        results.add(what + "CPU time", "ms", NONE, system.name(), used.cpuNs() / 1e6 / count);
        results.add(what + "wake-ups", "", NONE, system.name(), used.wakeUps() / count);
        results.add(what + "preemptions", "", NONE, system.name(), used.preemptions() / count);
        calls.ifPresent(each -> results.add(what + "system calls", "", NONE, system.name(), each));
    }
}

package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.run.Rounds;
import io.fencegate.benchmarks.run.Run;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures one running cluster in turns with a replicated gateway. One thread.
 *
 * @param run of the benchmark
 * @param size how much is measured
 * @param system the cluster
 * @param peer its members and clients
 * @param ours the gateway's members and clients
 */
record ReplicatedRun(Run run, PeersSize size, ReplicatedSystem system, MeasuredSystem peer, MeasuredSystem ours) {
    /** Four new JVMs on each side may need this many times as long to compile their code as a later warm-up lasts. */
    private static final int FIRST_WARMUP_FACTOR = 20;

    /** Returns one line for each workload. Pipelines come first, because they warm up faster. */
    List<PeerLine> measure(final List<Integer> windows) throws Exception {
        final List<PeerLine> lines = new ArrayList<>();
        callFenced("prove");
        if (!system.isBaseline()) {
            callBoth("open 1 " + size.length());
            for (final int window : windows) {
                add(new Workload(false, DurabilityClass.SYNCED, 1, 0, window), lines);
            }
            callFenced("fence-pipeline");
        }
        for (final int writers : size.writers()) {
            callBoth("open " + writers + " " + size.length());
            for (final int rate : size.rates()) {
                add(new Workload(false, DurabilityClass.SYNCED, writers, rate), lines);
            }
            callFenced("fence");
        }
        return lines;
    }

    private void callBoth(final String command) throws IOException {
        ours.load().call(command);
        peer.load().call(command);
    }

    private void callFenced(final String command) throws IOException {
        ours.load().call(command);
        if (!system.isBaseline()) {
            peer.load().call(command);
        }
    }

    private void add(final Workload workload, final List<PeerLine> lines) throws Exception {
        run.reportProgress(system.title() + ", " + workload);
        final String unlike = lines.isEmpty() ? system.unlike() + "; " + warmUp(workload) : system.unlike();
        final Rounds.Turn<MeasuredSystem, Sample> turn = subject -> workload.measure(subject, size.blockNs());
        final List<PeerLine.Series> series =
                PeerLine.measure(run, size, system.name(), workload, List.of(peer, ours), turn);
        lines.add(new PeerLine(
                peer.load().call("version"),
                system.operation(),
                unlike,
                workload,
                series.get(0),
                List.of(series.get(1)),
                size.rounds()));
    }

    /** Loads both clusters until their JIT compilers have settled, and describes how long that took. */
    private String warmUp(final Workload workload) throws Exception {
        final Duration max = Duration.ofNanos(FIRST_WARMUP_FACTOR * size.blockNs() * size.warmups());
        final List<WarmUp> warmUps = WarmUp.inTurns(List.of(peer, ours), max, run::isStopped, workload::measure);
        return "its warm-up took " + warmUps.get(0) + ", Fencegate's " + warmUps.get(1);
    }
}

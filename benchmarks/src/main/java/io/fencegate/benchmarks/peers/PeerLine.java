package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.peers.load.Block;
import io.fencegate.benchmarks.run.Rounds;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.harness.Paired;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * The samples of a peer under one workload, and Fencegate's from the same rounds. Immutable.
 *
 * @param version of the peer's server
 * @param operation what the peer does, in a few words
 * @param unlike how the peer differs from Fencegate
 * @param workload of all systems
 * @param peer its samples
 * @param ours one series for each profile and transport
 * @param roundsWanted how many rounds there should be
 */
public record PeerLine(
        String version,
        String operation,
        String unlike,
        Workload workload,
        Series peer,
        List<Series> ours,
        int roundsWanted) {
    /** One sample of each round. */
    public record Series(String title, List<Sample> samples) {
        public List<Block> blocks() {
            return samples.stream().map(Sample::block).toList();
        }

        /** A mean, because the kernel counts CPU time in ticks of 10 ms. */
        long cpuPercent(final ToDoubleFunction<Sample> cores) {
            return Math.round(
                    100 * samples.stream().mapToDouble(cores).average().orElse(0));
        }

        public String cpuNote() {
            return "CPU of " + title + ": server " + cpuPercent(Sample::serverCores) + " %, clients "
                    + cpuPercent(Sample::clientCores) + " %";
        }
    }

    /** Measures a workload on some systems in turns, and saves the distribution of each. */
    static List<Series> measure(
            final Run run,
            final PeersSize size,
            final String peerName,
            final Workload workload,
            final List<MeasuredSystem> systems,
            final Rounds.Turn<MeasuredSystem, Sample> turn)
            throws Exception {
        final List<List<Sample>> samples =
                run.rounds(size.warmups(), size.rounds()).run(systems, turn);
        final List<Series> all = new ArrayList<>();
        for (int i = 0; i < systems.size(); i++) {
            final Series series = new Series(systems.get(i).name(), samples.get(i));
            final String line = (series.title() + " " + peerName + " " + workload).toLowerCase(Locale.ROOT);
            run.save(PeersBenchmark.CHART, line.replaceAll("\\W+", "-"), series.blocks(), Block::histogram);
            all.add(series);
        }
        return all;
    }

    String title() {
        return peer.title();
    }

    String what() {
        return operation + "; " + workload;
    }

    /** One row for each of ours: how many times as long the peer takes. */
    List<Measure> rows() {
        return ours.stream().map(this::row).toList();
    }

    /** Fencegate's p50 divided by the peer's or, for a pipeline, its throughput divided by the peer's. */
    Measure rowAgainst(final Goal goal) {
        final Series own = ours.get(0);
        final boolean isPipelined = workload.isPipelined();
        return Measure.ratio(
                        "",
                        "replicated write " + (isPipelined ? "throughput" : "p50") + " against " + title() + "; "
                                + workload,
                        goal,
                        new Paired<>(own.blocks(), peer.blocks(), roundsWanted),
                        isPipelined ? Block::rate : Block::p50Us,
                        new Measure.Names(own.title(), title()),
                        isPipelined ? "/s" : "us")
                .withNote("version " + version + "; " + operation + "; unlike: " + unlike)
                .withNote(peer.cpuNote() + "; " + own.cpuNote());
    }

    private Measure row(final Series own) {
        return Measure.ratio(
                        "",
                        what() + ": p50 beside " + own.title(),
                        Goal.reported(),
                        new Paired<>(peer.blocks(), own.blocks(), roundsWanted),
                        Block::p50Us,
                        new Measure.Names(title(), own.title()),
                        "us")
                .withNote("version " + version + "; unlike: " + unlike)
                .withNote(peer.cpuNote() + "; " + own.cpuNote());
    }
}

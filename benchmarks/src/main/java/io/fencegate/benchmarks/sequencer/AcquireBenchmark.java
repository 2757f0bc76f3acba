package io.fencegate.benchmarks.sequencer;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.local.Gate;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.benchmarks.peers.server.EchoService;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.codecs.wire.AcquireEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.harness.Paired;
import java.util.List;
import java.util.Locale;

/**
 * P8: the closed-loop round trip of an acquire on three unsynced nodes, against a cluster that echoes a message of the
 * same length (see {@link ClusterPair}).
 *
 * <p>All nodes, with four threads each, and the clients' media driver run in this process. The measured cluster's
 * threads yield: there are too many to spin, and the shipped backoff sleeps for up to a millisecond, which would hide
 * what the product adds. The other cluster stays up behind a {@link Gate}, and its CPU use is reported.
 *
 * <p>Not measured: a network, elections, snapshots and a full lease table. A Granted is longer than the Acquire that
 * the baseline echoes.
 */
public final class AcquireBenchmark implements Benchmark {
    private static final Goal GOAL = Goal.atMost(1.2);
    private static final String RESOURCE = "benchmarks/lease-00000001";
    private static final int ACQUIRE_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH
            + AcquireEncoder.BLOCK_LENGTH
            + AcquireEncoder.resourceHeaderLength()
            + RESOURCE.length();
    private static final Names NAMES = new Names("sequencer", "floor");
    private static final int NODES = 3;
    private static final int CALLS_OF_A_CYCLE = 3;

    @Override
    public List<Measure> run(final Run run) throws Exception {
        run.reportProgress("starting");
        try (Scratch scratch = run.scratch();
                Scratch buffers = run.buffers();
                ClusterPair pair = new ClusterPair(NODES, scratch.directory(), buffers.directory(), EchoService::new)) {
            return measure(run, pair);
        }
    }

    static List<Measure> measure(final Run run, final ClusterPair pair) throws Exception {
        run.reportProgress("leases");
        final LeaseCycle cycle = new LeaseCycle(pair.client(), RESOURCE);
        final byte[] message = new byte[ACQUIRE_LENGTH];
        final int cycles = run.byEffort(10, 40, 80);
        final Paired<Block> pairs = run.rounds(run.byEffort(1, 3, 6), run.byEffort(2, 12, 30))
                .compare(
                        () -> pair.ofSubject(cycle, cycles), () -> pair.ofBaseline(message, CALLS_OF_A_CYCLE * cycles));
        run.save("sequencer", NAMES, pairs, Block::histogram);
        final String note = String.format(
                Locale.ROOT,
                "the waiting cluster took %.1f %% of a core; the baseline echoes %d bytes",
                pair.gatedPercent(),
                ACQUIRE_LENGTH);
        return List.of(row(pairs, 50, GOAL).withNote(note), row(pairs, 90, Goal.reported()));
    }

    private static Measure row(final Paired<Block> pairs, final int percentile, final Goal goal) {
        return Measure.ratio(
                "P8",
                "acquire on unsynced nodes: p" + percentile,
                goal,
                pairs,
                block -> block.nanosAt(percentile),
                NAMES,
                "ns");
    }
}

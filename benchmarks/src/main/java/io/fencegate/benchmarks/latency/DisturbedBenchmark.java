package io.fencegate.benchmarks.latency;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.benchmarks.measure.StolenTime;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.harness.Paired;
import io.fencegate.journal.JournalConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * P12: the open-loop latency of one IPC writer with {@code process} durability while something else happens to the
 * journal, in turns with the same load alone. It is reported, and has no goal.
 *
 * <ul>
 *   <li>Another thread syncs, audits or checkpoints the journal, or the gateway replays it to another client. The
 *       baseline is the same gateway without that.
 *   <li>The journal changes its segment about once in a block of 1 KiB messages, and then with the shortest segments
 *       every 50 ms. The baseline is another gateway, whose segment outlasts the run.
 * </ul>
 *
 * <p>The disturbing thread needs a core too. With fewer than three, client and event loop yield in all blocks, so that
 * the figures mostly show the effect on journal and disk. If the hypervisor took cores away, further rows have only the
 * pairs of blocks that it left alone. A block has only one to four messages above p99.99. A disturbance that did
 * nothing fails the benchmark.
 *
 * <p>Not measured: an audit by another process, whose reads are the same, and a change of generation.
 */
public final class DisturbedBenchmark implements Benchmark {
    private static final String ID = "P12";
    private static final long RATE = 20_000;

    /** A block from which more was stolen shows the host rather than the journal. */
    private static final long STOLEN_MAX_MS = 10;

    private static final int CORES_WANTED = 3;
    private static final int LONG_MESSAGE_LENGTH = 1024;
    private static final long SHORT_SEGMENT_LENGTH = 1 << 20;
    private static final long ENDLESS_SEGMENT_LENGTH = 1 << 30;

    /** Long messages that more than fill the shortest segment, and one of 64 MiB. */
    private static final long MESSAGES_MIN = 2_000;

    private static final long MESSAGES_OF_SEGMENT = 70_000;

    /** So few that the baseline's segment does not fill. */
    private static final int SEGMENTS_BLOCKS = 8;

    private static final int SEGMENTS_WARM_UP_BLOCKS = 4;

    private static final double[] PERCENTILES = {99.9, 99.99};
    private static final Names NAMES = new Names("disturbed", "undisturbed");

    /** The latencies of a block, and the milliseconds that the hypervisor took from all cores meanwhile. */
    private record Sample(Block result, long stolenMs) {}

    /**
     * A kind of disturbance.
     *
     * @param name in file names
     * @param words in the row's title, after "while"
     * @param counted the name of its count
     * @param messageLength in bytes
     * @param messagesMin in a block; fewer might not meet the disturbance
     */
    private record Case(String name, String words, String counted, int messageLength, long messagesMin) {
        private static final Case SYNC = new Case(
                "sync", "another thread syncs", "filesSynced", RoundTripBenchmark.MESSAGE_LENGTH, MESSAGES_MIN);
        private static final Case AUDIT = new Case(
                "audit", "another thread audits", "recordsRead", RoundTripBenchmark.MESSAGE_LENGTH, MESSAGES_MIN);
        private static final Case REPLAY = new Case(
                "replay", "the gateway replays", "recordsRead", RoundTripBenchmark.MESSAGE_LENGTH, MESSAGES_MIN);
        private static final Case SEGMENTS = new Case(
                "segments", "segments of 64 MiB change", "segmentsBegun", LONG_MESSAGE_LENGTH, MESSAGES_OF_SEGMENT);
        private static final Case SHORT_SEGMENTS = new Case(
                "short-segments", "segments of 1 MiB change", "segmentsBegun", LONG_MESSAGE_LENGTH, MESSAGES_MIN);
        private static final Case CHECKPOINT = new Case(
                "checkpoint", "another thread writes checkpoints", "checkpoints", LONG_MESSAGE_LENGTH, MESSAGES_MIN);
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final Idling idling = run.idling().forThreads(CORES_WANTED);
        final List<Measure> rows = new ArrayList<>();
        try (Scratch scratch = run.scratch();
                InProcessDriver driver = InProcessDriver.launch(Transport.IPC)) {
            final SystemConfig config = SystemConfig.of(driver, scratch.directory(), Case.SYNC.messageLength(), idling);
            try (InProcessGateway gateway = InProcessGateway.withOwnSessions(config)) {
                driver.take();
                rows.addAll(measure(run, idling, Case.SYNC, Disturbance.sync(gateway.journal()), gateway, gateway));
                rows.addAll(measure(run, idling, Case.AUDIT, Disturbance.audit(gateway.journal()), gateway, gateway));
                rows.addAll(measure(run, idling, Case.REPLAY, Disturbance.replay(gateway), gateway, gateway));
            }
        }
        if (run.effort() != Effort.SMOKE) {
            rows.addAll(acrossSegments(run, idling, Case.SEGMENTS, JournalConfig.SEGMENT_LENGTH_DEFAULT));
        }
        rows.addAll(acrossSegments(run, idling, Case.SHORT_SEGMENTS, SHORT_SEGMENT_LENGTH));
        return rows;
    }

    /** Two gateways with a media driver each: on one they would receive from each other's clients. */
    private static List<Measure> acrossSegments(
            final Run run, final Idling idling, final Case changes, final long segmentLength) throws Exception {
        final List<Measure> rows = new ArrayList<>();
        try (Scratch scratch = run.scratch();
                InProcessDriver driver = InProcessDriver.launch(Transport.IPC);
                InProcessDriver steadyDriver = InProcessDriver.launch(Transport.IPC)) {
            final int length = changes.messageLength();
            final SystemConfig config =
                    SystemConfig.of(driver, scratch.directory(), length, idling).withSegments(segmentLength);
            final SystemConfig steadyConfig = SystemConfig.of(
                            steadyDriver, scratch.directory().resolve("steady"), length, idling)
                    .withSegments(ENDLESS_SEGMENT_LENGTH);
            try (InProcessGateway gateway = InProcessGateway.withOwnSessions(config)) {
                driver.take();
                try (InProcessGateway steady = InProcessGateway.withOwnSessions(steadyConfig)) {
                    steadyDriver.take();
                    final Disturbance segments = Disturbance.segments(gateway.journal());
                    rows.addAll(measure(run, idling, changes, segments, gateway, steady));
                }
                if (changes == Case.SHORT_SEGMENTS) {
                    final Disturbance checkpoint = Disturbance.checkpoint(gateway.journal());
                    rows.addAll(measure(run, idling, Case.CHECKPOINT, checkpoint, gateway, gateway));
                }
            }
        }
        return rows;
    }

    private static List<Measure> measure(
            final Run run,
            final Idling idling,
            final Case disturbed,
            final Disturbance disturbance,
            final InProcessGateway gateway,
            final InProcessGateway undisturbed)
            throws Exception {
        run.reportProgress(disturbed.name());

        final long blockNs = Math.max(
                TimeUnit.MILLISECONDS.toNanos(run.byEffort(100, 500, 1_500)),
                TimeUnit.SECONDS.toNanos(disturbed.messagesMin()) / RATE);
        final int blocks = disturbed == Case.SEGMENTS ? SEGMENTS_BLOCKS : run.byEffort(1, 10, 12);
        final long[] done = {0};
        final Paired<Sample> pairs = run.rounds(warmUpBlocks(run, disturbed), blocks)
                .compare(
                        () -> {
                            disturbance.begin();
                            try {
                                return block(idling, gateway, blockNs);
                            } finally {
                                done[0] += disturbance.end();
                            }
                        },
                        () -> block(idling, undisturbed, blockNs));
        run.save(
                "disturbed-" + disturbed.name(),
                NAMES,
                pairs,
                block -> block.result().histogram());
        final String what = "write, IPC, " + disturbed.messageLength() + " B, open loop at " + RATE + "/s, while "
                + disturbed.words();
        final String note = "idle=" + idling + " messagesInBlock=" + blockNs * RATE / 1_000_000_000L + " "
                + disturbed.counted() + "=" + done[0];
        final Paired<Sample> whole = pairs.where(block -> block.stolenMs() <= STOLEN_MAX_MS);
        final List<Measure> rows = new ArrayList<>();
        for (final double percentile : PERCENTILES) {
            rows.add(row(pairs, what, percentile).withNote(note));
            if (!whole.isEmpty() && whole.subjects().size() < pairs.subjects().size()) {
                rows.add(row(whole, what + ", and the host leaves the cores alone", percentile)
                        .withNote("pairs=" + whole.subjects().size() + " of "
                                + pairs.subjects().size() + " stolenMs<=" + STOLEN_MAX_MS));
            }
        }
        return rows;
    }

    /** Blocks are short, and are not cut short when the run is stopped. */
    private static Sample block(final Idling idling, final InProcessGateway gateway, final long blockNs)
            throws Exception {
        final LoadDriver driver = idling.driver(gateway, new Pace.Open(RATE), () -> false);
        final long stolenBeforeMs = StolenTime.totalMs();
        gateway.resume();
        try {
            driver.run(Long.MAX_VALUE, blockNs);
        } finally {
            gateway.pause();
        }
        return new Sample(driver.result(), StolenTime.totalMs() - stolenBeforeMs);
    }

    private static Measure row(final Paired<Sample> pairs, final String words, final double percentile) {
        final String what = words + ": p" + percentile;
        final Optional<String> missed = Stream.concat(pairs.baselines().stream(), pairs.subjects().stream())
                .flatMap(block -> block.result().missed(RATE).stream())
                .findFirst();
        if (missed.isPresent()) {
            return Measure.failed(ID, what, Goal.reported(), missed.get())
                    .withNote("seen all the same, medians in ns: disturbed="
                            + pairs.subject(block -> at(block, percentile)).median() + " undisturbed="
                            + pairs.baseline(block -> at(block, percentile)).median());
        }
        return Measure.ratio(ID, what, Goal.reported(), pairs, block -> at(block, percentile), NAMES, "ns");
    }

    private static double at(final Sample block, final double percentile) {
        return block.result().nanosAt(percentile);
    }

    /** The first segment changes run new code, and the JIT compiler then needs a core. */
    private static int warmUpBlocks(final Run run, final Case disturbed) {
        if (run.effort() == Effort.SMOKE) {
            return 0;
        }
        return disturbed == Case.SEGMENTS ? SEGMENTS_WARM_UP_BLOCKS : 1;
    }
}

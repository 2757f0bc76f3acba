package io.fencegate.benchmarks.throughput;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.DiskSpace;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.PinnedLayout;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.harness.Paired;
import io.fencegate.storage.Threading;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * P3: pipelined IPC writes per second of one writer at a gateway in this process, against {@link AppendBaseline}. The
 * writer keeps as many writes pending as a session may have, and checks every response.
 *
 * <p>A block is a fixed number of writes, from the first offer to the last response, after some that are not counted.
 * Each block has a new journal or queue on the same disk, which is deleted before the next. Starting and closing are
 * not measured, and neither system waits for the disk at the end.
 */
public final class ThroughputBenchmark implements Benchmark {
    private static final String ID = "P3";
    private static final Goal GOAL = Goal.atLeast(0.6);
    private static final int MESSAGE_LENGTH = 64;
    private static final int LONG_MESSAGE_LENGTH = 1024;
    private static final int RUN_IN_PART = 10;

    private final DiskSpace diskSpace;

    public ThroughputBenchmark() {
        this(DiskSpace.ofSystem());
    }

    ThroughputBenchmark(final DiskSpace diskSpace) {
        this.diskSpace = diskSpace;
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final List<Measure> rows = new ArrayList<>();
        for (final Size size : Size.of(run.effort())) {
            if (!rows.isEmpty() && run.isStopped()) {
                break;
            }
            run.reportProgress(size.messageLength() + " B");
            rows.add(measure(run, size));
        }
        return rows;
    }

    private Measure measure(final Run run, final Size size) throws Exception {
        final int length = size.messageLength();
        final String what = "pipelined writes, IPC, " + length + " B, one writer";

        final Optional<String> lack = diskSpace.lacks(run.directory(), DiskSpace.journaled(size.all(), length));
        if (lack.isPresent()) {
            return Measure.failed(ID, what, GOAL, lack.get());
        }
        final Paired<Block> pairs;
        try (Scratch scratch = run.scratch();
                InProcessDriver driver = InProcessDriver.waking();
                PinnedLayout layout = new PinnedLayout(run)) {
            final SystemConfig config = SystemConfig.of(driver, scratch.directory(), length, run.idling());
            final Path baseline = scratch.directory().resolve("floor");
            pairs = run.rounds(size.warmups(), size.blocks())
                    .compare(
                            () -> subject(config, size, () -> layout.apply(Threading.EVENT_LOOP), run::isStopped),
                            () -> baseline(baseline, size, run::isStopped));
        }
        return Measure.ratio(ID, what, GOAL, pairs, Block::rate, Names.GATEWAY_AND_BASELINE, "writes/s")
                .withNote("window=" + InProcessGateway.WINDOW + " writes; a record of the gateway's journal has "
                        + (JournalLimits.ACCEPTED_FIXED_LENGTH + length) + " bytes, one of the floor's " + length);
    }

    /** Measures one block of the gateway, and deletes its journal. */
    static Block subject(final SystemConfig config, final Size size, final Runnable pin, final BooleanSupplier stopped)
            throws Exception {
        try (InProcessGateway gateway = InProcessGateway.withOneSession(config)) {
            pin.run();
            final Block block = config.idling()
                    .driver(gateway, new Pace.Saturating(), stopped)
                    .block(size.writes(), Long.MAX_VALUE);
            gateway.resume();
            gateway.verify();
            return block;
        } finally {
            FileTree.tryDelete(config.journal());
        }
    }

    /** Measures one block of the baseline, and deletes its queue. */
    static Block baseline(final Path directory, final Size size, final BooleanSupplier stopped) {
        try (AppendBaseline baseline = new AppendBaseline(directory, size.messageLength())) {
            return baseline.block(size.runIn(), size.writes(), stopped);
        } finally {
            FileTree.tryDelete(directory);
        }
    }

    /** For one payload length: the rounds that are not counted, those that are, and the writes in a block. */
    record Size(int messageLength, int warmups, int blocks, int writes) {
        static List<Size> of(final Effort effort) {
            return switch (effort) {
                case SMOKE -> List.of(new Size(MESSAGE_LENGTH, 0, 2, 10_000));
                case QUICK ->
                    List.of(new Size(MESSAGE_LENGTH, 12, 10, 400_000), new Size(LONG_MESSAGE_LENGTH, 4, 10, 100_000));
                case FULL ->
                    List.of(new Size(MESSAGE_LENGTH, 12, 20, 1_000_000), new Size(LONG_MESSAGE_LENGTH, 2, 12, 200_000));
            };
        }

        int runIn() {
            return writes / RUN_IN_PART;
        }

        int all() {
            return writes + runIn();
        }
    }
}

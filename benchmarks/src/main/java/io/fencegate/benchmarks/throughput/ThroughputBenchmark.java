package io.fencegate.benchmarks.throughput;

import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.ResponseTimeout;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.measure.Figure;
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
import io.fencegate.harness.Spread;
import io.fencegate.storage.Threading;
import java.io.IOException;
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
        final Goal goal = length == MESSAGE_LENGTH || length == LONG_MESSAGE_LENGTH ? GOAL : Goal.reported();
        final Optional<String> lack = diskSpace.lacks(run.directory(), DiskSpace.journaled(size.all(), length));
        if (lack.isPresent()) {
            return Measure.failed(ID, what, goal, lack.get());
        }
        final Paired<ThroughputBlock> pairs;
        try (Scratch scratch = run.scratch();
                InProcessDriver driver = InProcessDriver.waking();
                PinnedLayout layout = new PinnedLayout(run)) {
            final SystemConfig config = SystemConfig.of(driver, scratch.directory(), length, run.idling());
            final Path baseline = scratch.directory().resolve("floor");
            pairs = run.rounds(size.warmups(), size.blocks())
                    .compare(
                            () -> subject(config, size, () -> layout.apply(Threading.LINE), run::isStopped),
                            () -> baseline(baseline, size, run::isStopped));
        }
        return withRates(
                        Measure.ratio(
                                ID,
                                what,
                                goal,
                                pairs,
                                ThroughputBlock::perSecond,
                                Names.GATEWAY_AND_BASELINE,
                                "writes/s"),
                        length)
                .withNote("window=" + InProcessGateway.WINDOW + " writes; a record of the gateway's journal has "
                        + (JournalLimits.ACCEPTED_FIXED_LENGTH + length) + " bytes, one of the floor's " + length);
    }

    private static Measure withRates(final Measure row, final int length) {
        final List<Figure> figures = new ArrayList<>(row.figures());
        row.figures().stream()
                .filter(figure -> figure.unit().equals("writes/s"))
                .forEach(figure ->
                        figures.add(new Figure(figure.name() + " payload", megabytes(figure, length), "MB/s")));
        return new Measure(row.id(), row.what(), row.goal(), row.outcome(), figures, row.notes());
    }

    private static Spread megabytes(final Figure perSecond, final int length) {
        final Spread spread = perSecond.spread();
        final double factor = length / 1e6;
        return new Spread(spread.median() * factor, spread.min() * factor, spread.max() * factor);
    }

    /** Measures one block of the gateway, and deletes its journal. */
    static ThroughputBlock subject(
            final SystemConfig config, final Size size, final Runnable pin, final BooleanSupplier stopped)
            throws IOException {
        try (InProcessGateway gateway = InProcessGateway.withOneSession(config)) {
            pin.run();
            final ResponseTimeout timeout = new ResponseTimeout(config.idling().strategy());
            pump(gateway, size.runIn(), timeout, stopped);
            final long startNs = System.nanoTime();
            final long counted = pump(gateway, size.writes(), timeout, stopped);
            final long nanos = System.nanoTime() - startNs;
            gateway.verify();
            return new ThroughputBlock(counted, nanos);
        } finally {
            FileTree.tryDelete(config.journal());
        }
    }

    /** Writes until so many more are acknowledged; fewer, but at least one, if it is stopped. */
    private static long pump(
            final InProcessGateway gateway,
            final long writes,
            final ResponseTimeout timeout,
            final BooleanSupplier stopped) {
        final WriteStream stream = gateway.streams().get(0);
        final long first = stream.acknowledged();
        long last = first + writes;
        while (stream.acknowledged() < last) {
            final int workCount = stream.pump(last);
            gateway.checkAlive();
            timeout.after(workCount);
            if (stopped.getAsBoolean()) {
                last = Math.max(first + 1, stream.offered());
            }
        }
        return last - first;
    }

    /** Measures one block of the baseline, and deletes its queue. */
    static ThroughputBlock baseline(final Path directory, final Size size, final BooleanSupplier stopped) {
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
                    List.of(
                            new Size(MESSAGE_LENGTH, 12, 20, 1_000_000),
                            new Size(256, 2, 12, 600_000),
                            new Size(LONG_MESSAGE_LENGTH, 2, 12, 200_000),
                            new Size(8192, 2, 12, 40_000));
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

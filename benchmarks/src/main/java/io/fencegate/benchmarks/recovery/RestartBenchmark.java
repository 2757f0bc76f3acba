package io.fencegate.benchmarks.recovery;

import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.harness.Paired;
import io.fencegate.harness.Spread;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalConfig;
import java.util.List;

/**
 * P10: the time from a gateway's start to its first open, with a long journal in turns with a short one that has the
 * same live resources. It also measures a start from a checkpoint of many resources, and writing that checkpoint.
 *
 * <p>Gateway, media driver and client run in this process, and connecting counts. A real start also pays for its JVM
 * and for cold code. The journals are written once, and read from the page cache. Each start adds a generation, so both
 * grow by the same few records in a round.
 */
public final class RestartBenchmark implements Benchmark {
    private static final double GOAL = 1.2;
    private static final int RESOURCES = 100;
    private static final int STARTS = 3;
    private static final double NANOS_PER_MILLI = 1e6;

    /** Records in two journals of few resources, and resources in one with a record for each. */
    private record Lengths(long shortest, long longest, int resources) {}

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final Lengths lengths = run.byEffort(
                new Lengths(2_000, 20_000, 2_000),
                new Lengths(100_000, 1_000_000, 1_000_000),
                new Lengths(1_000_000, 20_000_000, 10_000_000));
        return List.of(longBesideShort(run, lengths), manyResources(run, lengths.resources()));
    }

    private static Measure manyResources(final Run run, final int resources) throws Exception {
        final String what = String.format("start to first answer, %,d live resources: time", resources);
        try (Scratch scratch = run.scratch();
                InProcessDriver driver = InProcessDriver.launch(Transport.IPC)) {
            run.reportProgress("writing a journal of many resources");
            final FilledJournal journal =
                    FilledJournal.fill(scratch.directory().resolve("many"), resources, resources, run.stopped());
            if (journal == null) {
                return Measure.skipped("", what, Goal.reported(), Run.NOT_STARTED);
            }
            run.reportProgress("writing its checkpoint");
            final long beganNs = System.nanoTime();
            JournalCheckpoint.write(journal.directory(), JournalConfig.FREE_FLOOR_BYTES_DEFAULT);
            final double checkpointMs = (System.nanoTime() - beganNs) / NANOS_PER_MILLI;
            run.reportProgress("starting gateways");
            final double[] startsMs = new double[STARTS];
            for (int i = 0; i < STARTS; i++) {
                startsMs[i] = new GatewayStart(driver.aeronDirectory(), journal).call();
            }
            return Measure.value(
                            "",
                            what,
                            Goal.reported(),
                            new Figure("start", Spread.of(startsMs), "ms"),
                            new Figure("checkpoint", checkpointMs, "ms"))
                    .withNote("the resources come from the checkpoint; each has a fence and a write");
        }
    }

    private static Measure longBesideShort(final Run run, final Lengths lengths) throws Exception {
        // The goal speaks of these lengths; shorter journals hide behind what every start costs.
        final Goal goal = run.effort() == Effort.FULL ? Goal.atMost(GOAL) : Goal.reported();
        final String what = String.format(
                "start to first answer, %,d records against %,d, %,d live resources: time",
                lengths.longest(), lengths.shortest(), RESOURCES);
        try (Scratch scratch = run.scratch();
                InProcessDriver driver = InProcessDriver.launch(Transport.IPC)) {
            run.reportProgress("writing two journals");
            final FilledJournal shortest = FilledJournal.fill(
                    scratch.directory().resolve("short"), RESOURCES, lengths.shortest(), run.stopped());
            final FilledJournal longest = FilledJournal.fill(
                    scratch.directory().resolve("long"), RESOURCES, lengths.longest(), run.stopped());
            if (shortest == null || longest == null) {
                return Measure.skipped("P10", what, goal, Run.NOT_STARTED);
            }
            run.reportProgress("starting gateways");
            final GatewayStart longStart = new GatewayStart(driver.aeronDirectory(), longest);
            final GatewayStart shortStart = new GatewayStart(driver.aeronDirectory(), shortest);
            final Paired<Double> pairs =
                    run.rounds(run.byEffort(0, 1, 1), run.byEffort(1, 10, 10)).compare(longStart, shortStart);
            final Measure row = Measure.ratio(
                            "P10", what, goal, pairs, Double::doubleValue, new Measure.Names("long", "short"), "ms")
                    .withNote("gateway, driver and client in one process, journals in the page cache");
            return run.effort() == Effort.FULL
                    ? row
                    : row.withNote("not judged: too short to rise above what every start costs; the goal is for 1 M"
                            + " and 20 M records (--full)");
        }
    }
}

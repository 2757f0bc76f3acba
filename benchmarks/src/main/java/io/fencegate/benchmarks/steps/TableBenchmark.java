package io.fencegate.benchmarks.steps;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.harness.Paired;
import java.util.ArrayList;
import java.util.List;

/**
 * P4: the fence check of a write in tables of several sizes, against {@link MemoryBaseline}. Both follow the same
 * random cycle, and each step depends on the last, so neither hides its cache misses. Both must end at the same entry,
 * and every verdict must be ACCEPTED.
 *
 * <p>Both tables are allocated in the same way, in one JVM. A block begins with steps that do not count, so that
 * neither pays for what the other evicted from the caches. The payload's checksum is not included.
 */
public final class TableBenchmark implements Benchmark {
    private static final double GOAL = 1.5;
    private static final Measure.Names NAMES = new Measure.Names("check", "floor");
    private static final int CHUNK = 10_000;

    /** How long a block is, and how many there are. */
    private record Extent(int warmups, int blocks, int steps, int warmSteps) {
        static Extent of(final Effort effort, final int resources) {
            final boolean isCached = resources <= 1_000;
            return switch (effort) {
                case SMOKE -> new Extent(1, 2, 500_000, 20_000);
                case QUICK -> new Extent(2, 10, isCached ? 5_000_000 : 500_000, 100_000);
                case FULL -> new Extent(2, 20, isCached ? 40_000_000 : 4_000_000, 500_000);
            };
        }
    }

    /** One of the two, as a walk that goes on from block to block. */
    @FunctionalInterface
    private interface Walk {
        int walk(int from, int steps);
    }

    /** Measures blocks of one walk, in nanoseconds per step. */
    private static final class Walker {
        private final Walk walk;
        private final Extent extent;
        private int place;

        Walker(final Walk walk, final Extent extent) {
            this.walk = walk;
            this.extent = extent;
        }

        double block() {
            go(extent.warmSteps());
            final long startNs = System.nanoTime();
            go(extent.steps());
            return (System.nanoTime() - startNs) / (double) extent.steps();
        }

        private void go(final int steps) {
            for (int done = 0; done < steps; done += CHUNK) {
                place = walk.walk(place, CHUNK);
            }
        }
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final List<Integer> sizes =
                run.effort() == Effort.SMOKE ? List.of(1_000) : List.of(1_000, 1_000_000, 10_000_000);
        final List<Measure> rows = new ArrayList<>();
        for (final int size : sizes) {
            if (run.isStopped()) {
                rows.add(Measure.skipped("P4", what(size), Goal.atMost(GOAL), Run.NOT_STARTED));
            } else {
                rows.add(measure(run, size));
            }
        }
        return rows;
    }

    private static String what(final int resources) {
        return String.format("fence check, %,d resources, random order: time", resources);
    }

    private static Measure measure(final Run run, final int resources) throws Exception {
        run.reportProgress(String.format("filling a table of %,d resources", resources));
        final int[] successors = RandomWalk.cycle(resources);
        try (MemoryBaseline baseline = new MemoryBaseline(successors);
                FenceWalk fences = new FenceWalk(successors)) {
            run.reportProgress(String.format("%,d resources", resources));
            final Extent extent = Extent.of(run.effort(), resources);
            final Walker check = new Walker(fences::walk, extent);
            final Walker read = new Walker(baseline::walk, extent);
            final Paired<Double> pairs =
                    run.rounds(extent.warmups(), extent.blocks()).compare(check::block, read::block);
            if (pairs.isComplete() && check.place != read.place) {
                throw new WrongResponseException("check and baseline visited different entries: resources=" + resources
                        + " check=" + check.place + " baseline=" + read.place);
            }
            return Measure.ratio("P4", what(resources), Goal.atMost(GOAL), pairs, Double::doubleValue, NAMES, "ns");
        }
    }
}

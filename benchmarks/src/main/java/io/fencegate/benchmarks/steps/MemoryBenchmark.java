package io.fencegate.benchmarks.steps;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.harness.Spread;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * P11: the memory per resource of a full fence table, with names of 24 bytes. Off-heap memory is the growth of the
 * process's anonymous memory, and must agree with the table's own account. Heap use is measured after collections,
 * against a small table. Each sample is a new {@link TableMemory} process.
 *
 * <p>A table allocates for its capacity at the start, so a half-empty one needs twice as much per resource.
 */
public final class MemoryBenchmark implements Benchmark {
    private static final double GOAL_OFF_HEAP = 128;
    private static final double TOLERANCE = 0.05;
    /** Memory of a process beside its table that comes and goes: compiled code, the collector. */
    private static final long TOLERANCE_BYTES = 4L << 20;

    /**
     * The output of one process.
     *
     * @param resources in the table
     * @param accounted off-heap bytes according to the table
     * @param anonymous bytes by which the process grew
     * @param heap bytes by which the heap in use grew
     */
    record Sample(long resources, long accounted, long anonymous, long heap) {
        static Sample parse(final String line) {
            final long[] values = new long[4];
            final String[] names = {"resources=", "accounted=", "anonymous=", "heap="};
            final String[] facts = line.split(" ");
            for (int i = 0; i < names.length; i++) {
                if (facts.length != names.length || !facts[i].startsWith(names[i])) {
                    throw new WrongResponseException("unexpected output from the fence table process: " + line);
                }
                values[i] = Long.parseLong(facts[i].substring(names[i].length()));
            }
            return new Sample(values[0], values[1], values[2], values[3]);
        }

        /** Throws unless the table's account agrees with the kernel's. */
        Sample checked(final long resourcesExpected) {
            if (resources != resourcesExpected
                    || Math.abs(anonymous - accounted) > TOLERANCE * accounted + TOLERANCE_BYTES) {
                throw new WrongResponseException("resources=" + resources + " of " + resourcesExpected + " accounted="
                        + accounted + " anonymous=" + anonymous);
            }
            return this;
        }
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final int resources = run.byEffort(100_000, 1_000_000, 10_000_000);
        final int samplesWanted = run.byEffort(1, 3, 3);
        final List<Sample> samples = new ArrayList<>();
        while (samples.size() < samplesWanted && !run.isStopped()) {
            run.reportProgress(String.format("a table of %,d resources in a process of its own", resources));
            sample(resources, run).ifPresent(samples::add);
        }
        return rows(resources, samples, samplesWanted);
    }

    private static Optional<Sample> sample(final int resources, final Run run) throws IOException {
        final List<String> arguments = List.of("-Xms32m", "-Xmx32m", "-XX:+UseSerialGC", "-XX:+AlwaysPreTouch");
        final String line = ChildJvm.lineOf(arguments, TableMemory.class, List.of(Integer.toString(resources)), run);
        return Optional.ofNullable(line).map(Sample::parse).map(sample -> sample.checked(resources));
    }

    static List<Measure> rows(final int resources, final List<Sample> samples, final int samplesWanted) {
        final String table = String.format("fence table, %,d resources, names of 24 B: ", resources);
        final String offHeap = table + "bytes a resource outside the heap";
        final String onHeap = table + "bytes a resource on the heap";
        if (samples.isEmpty()) {
            return List.of(
                    Measure.skipped("P11", offHeap, Goal.atMost(GOAL_OFF_HEAP), Run.NOT_STARTED),
                    Measure.skipped("P11", onHeap, Goal.atMost(0), Run.NOT_STARTED));
        }
        final Measure outside = Measure.value(
                        "P11",
                        offHeap,
                        Goal.atMost(GOAL_OFF_HEAP),
                        each("process", samples, Sample::anonymous),
                        each("accounted", samples, Sample::accounted))
                .withNote("of a full table; its memory is taken at the start, for all that it may hold");
        final Measure inside = Measure.value("P11", onHeap, Goal.atMost(0), each("heap", samples, Sample::heap))
                .withNote("in use after collections, against a small table; to a hundredth of a byte");
        if (samples.size() < samplesWanted) {
            final String stopped = "stopped after samples=" + samples.size() + " of " + samplesWanted;
            return List.of(outside.partial(stopped), inside.partial(stopped));
        }
        return List.of(outside, inside);
    }

    private static Figure each(final String name, final List<Sample> samples, final ToDoubleFunction<Sample> bytes) {
        final double[] values = samples.stream()
                .mapToDouble(sample -> Math.round(100 * bytes.applyAsDouble(sample) / sample.resources()) / 100.0)
                .toArray();
        return new Figure(name, Spread.of(values), "B");
    }
}

package io.fencegate.benchmarks.peers.fleet;

import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.harness.Spread;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One system's results, each printed as soon as it is known. One thread, except for {@link #print}. */
final class FleetResults {
    private final Map<Row, List<Double>> values = new LinkedHashMap<>();
    private final List<Measure> failures = new ArrayList<>();
    private final long startNs = System.nanoTime();
    private final String system;
    private final Consumer<String> output;

    /** If it is relative, its goal is for Fencegate's figure divided by the peer's. */
    private record Row(String what, String unit, Goal goal, boolean isRelative) {}

    FleetResults(final String system, final Consumer<String> output) {
        this.system = system;
        this.output = output;
    }

    void print(final String text) {
        output.accept(
                String.format(Locale.ROOT, "%tT %4.0f s %s: %s", LocalTime.now(), secondsSince(startNs), system, text));
    }

    static double secondsSince(final long startNs) {
        return (System.nanoTime() - startNs) / 1e9;
    }

    void add(final String what, final double value, final String unit, final Goal goal) {
        add(new Row(what, unit, goal, false), value);
    }

    void addRelative(final String what, final double value, final String unit, final double ratioMax) {
        add(new Row(what, unit, Goal.atMost(ratioMax), true), value);
    }

    private void add(final Row row, final double value) {
        values.computeIfAbsent(row, first -> new ArrayList<>()).add(value);
        print(String.format(
                Locale.ROOT,
                value == Math.rint(value) ? "%s = %,.0f %s" : "%s = %,.2f %s",
                row.what(),
                value,
                row.unit()));
    }

    /** Adds a count of lost locks. Any of Fencegate's fails the run. */
    void addLost(final String what, final long lost) {
        add(what, lost, "locks", Goal.reported());
        if (lost > 0 && system.equals(FleetBenchmark.FENCEGATE)) {
            fail(what, "lost=" + lost);
        }
    }

    void fail(final String what, final String reason) {
        failures.add(Measure.failed("", system + ": " + what, Goal.reported(), reason));
        print("FAILED " + what + ": " + reason);
    }

    /** Returns the rows of this system and of a peer, side by side. */
    List<Measure> rowsBeside(final FleetResults peer) {
        final List<Measure> rows = new ArrayList<>();
        Stream.concat(values.keySet().stream(), peer.values.keySet().stream())
                .distinct()
                .forEach(row -> rows.add(measure(row, peer)));
        rows.addAll(failures);
        rows.addAll(peer.failures);
        return rows;
    }

    private Measure measure(final Row row, final FleetResults peer) {
        final List<Figure> figures = new ArrayList<>();
        for (final FleetResults results : List.of(this, peer)) {
            if (results.values.containsKey(row)) {
                figures.add(new Figure(results.system, Spread.of(results.values.get(row), value -> value), row.unit()));
            }
        }
        final boolean hasRatio = row.isRelative()
                && figures.size() == 2
                && figures.get(1).spread().median() > 0;
        if (hasRatio) {
            figures.add(
                    0,
                    new Figure(
                            "ratio",
                            figures.get(0).spread().median()
                                    / figures.get(1).spread().median(),
                            ""));
        }
        final boolean hasGoal = row.isRelative() ? hasRatio : values.containsKey(row);
        return Measure.value("", row.what(), hasGoal ? row.goal() : Goal.reported(), figures.toArray(Figure[]::new));
    }
}

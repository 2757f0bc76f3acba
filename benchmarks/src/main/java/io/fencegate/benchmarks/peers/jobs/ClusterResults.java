package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.report.Table;
import io.fencegate.harness.Paired;
import io.fencegate.harness.Spread;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Pools the figures of all starts of the clusters, and makes rows of them. One thread. */
final class ClusterResults {
    static final String FENCEGATE = "Fencegate";
    static final String ZOOKEEPER = "ZooKeeper";

    private final Map<Row, Map<String, Series>> table = new LinkedHashMap<>();
    private final Set<Row> unprinted = new LinkedHashSet<>();
    private final List<Measure> unmeasured = new ArrayList<>();
    private final int starts;
    private final Consumer<String> output;

    /**
     * A figure of every system.
     *
     * @param goal of the ratio to ZooKeeper or, without rounds, of Fencegate's own figure
     * @param rounds in each start; 0 if the systems are not measured in turns
     */
    record Row(String what, String unit, Goal goal, int rounds) {}

    private record Series(List<Double> values, List<String> notes) {}

    ClusterResults(final int starts, final Consumer<String> output) {
        this.starts = starts;
        this.output = output;
    }

    /** Adds a figure that is measured once in a start. */
    void add(final String what, final String unit, final Goal goal, final String system, final double value) {
        series(new Row(what, unit, goal, 0), system).values.add(value);
    }

    /** Adds a system's figure of each round. */
    void add(final Row row, final String system, final List<Double> values, final String note) {
        final Series series = series(row, system);
        series.values.addAll(values);
        series.notes.add(note);
    }

    /** Adds and prints a row that was skipped or has failed. */
    void add(final Measure row) {
        unmeasured.add(row);
        Table.text(List.of(row)).forEach(output);
    }

    /** Prints the rows that have changed. */
    void print() {
        Table.text(unprinted.stream().flatMap(this::measures).toList()).forEach(output);
        unprinted.clear();
    }

    List<Measure> rows() {
        return Stream.concat(table.keySet().stream().flatMap(this::measures), unmeasured.stream())
                .toList();
    }

    private Series series(final Row row, final String system) {
        unprinted.add(row);
        return table.computeIfAbsent(row, added -> new LinkedHashMap<>())
                .computeIfAbsent(system, added -> new Series(new ArrayList<>(), new ArrayList<>()));
    }

    private Stream<Measure> measures(final Row row) {
        final Set<String> systems = table.get(row).keySet();
        if (row.rounds == 0 || systems.size() == 1) {
            return Stream.of(absolute(row));
        }
        return systems.stream().filter(system -> !system.equals(FENCEGATE)).map(other -> ratio(row, other));
    }

    private Measure absolute(final Row row) {
        final Map<String, Series> systems = table.get(row);
        final Figure[] figures = systems.keySet().stream()
                .sorted(Comparator.comparing(system -> !system.equals(FENCEGATE)))
                .map(system -> new Figure(system, Spread.of(systems.get(system).values, Double::doubleValue), row.unit))
                .toArray(Figure[]::new);
        final Goal goal = row.rounds == 0 && systems.containsKey(FENCEGATE) ? row.goal : Goal.reported();
        return withNotes(Measure.value("", row.what, goal, figures), List.copyOf(systems.values()));
    }

    private Measure ratio(final Row row, final String other) {
        final Series ours = table.get(row).get(FENCEGATE);
        final Series theirs = table.get(row).get(other);
        final Measure ratio = Measure.ratio(
                "",
                row.what + " against " + other,
                other.equals(ZOOKEEPER) ? row.goal : Goal.reported(),
                new Paired<>(ours.values, theirs.values, starts * row.rounds),
                Double::doubleValue,
                new Measure.Names(FENCEGATE, other),
                row.unit);
        return withNotes(ratio, List.of(ours, theirs));
    }

    private static Measure withNotes(final Measure plain, final List<Series> systems) {
        Measure row = plain;
        for (final Series series : systems) {
            for (final String note : series.notes) {
                row = row.withNote(note);
            }
        }
        return row;
    }
}

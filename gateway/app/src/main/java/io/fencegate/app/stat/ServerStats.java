package io.fencegate.app.stat;

import io.fencegate.app.output.Json;
import io.fencegate.core.metrics.TimeMetric;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * A snapshot of one running server's counters, by name. Some are in groups, such as {@code answers ACCEPTED}.
 *
 * <p>Not thread-safe.
 */
final class ServerStats {
    /** Receives each numeric counter. */
    @FunctionalInterface
    interface NumberVisitor {
        /**
         * Receives one value.
         *
         * @param counter its name, or that of its group
         * @param member its name within the group, or empty
         * @param isMonotonic whether it never decreases while the server runs
         */
        void onNumber(String counter, String member, long value, boolean isMonotonic);
    }

    private sealed interface Value {}

    private record Count(long value) implements Value {}

    private record Text(String value) implements Value {}

    private record Texts(List<String> values) implements Value {}

    private record Group(Map<String, Long> members) implements Value {}

    private final String role;
    private final String name;
    private final Map<String, Value> values = new LinkedHashMap<>();
    private final Set<String> monotonic = new HashSet<>();
    private final Map<TimeMetric, long[]> histograms = new EnumMap<>(TimeMetric.class);
    private Path journal;

    /**
     * Creates an empty snapshot.
     *
     * @param role driver, gateway, sequencer or proxy
     * @param name the node, member or partition, or empty if the role has only one server
     */
    ServerStats(final String role, final String name) {
        this.role = role;
        this.name = name;
    }

    String role() {
        return role;
    }

    String name() {
        return name;
    }

    /** Returns the directory of a gateway's journal. */
    Optional<Path> journal() {
        return Optional.ofNullable(journal);
    }

    void journal(final Path directory) {
        journal = directory;
    }

    void put(final String counter, final long value) {
        values.put(counter, new Count(value));
    }

    void put(final String counter, final String value) {
        values.put(counter, new Text(value));
    }

    void put(final String counter, final List<String> texts) {
        values.put(counter, new Texts(texts));
    }

    /** Sets a value in a group. */
    void put(final String group, final String counter, final long value) {
        members(group).put(counter, value);
    }

    /** Adds to a value in a group, for counters that share a name. */
    void add(final String group, final String counter, final long value) {
        members(group).merge(counter, value, Long::sum);
    }

    private Map<String, Long> members(final String group) {
        return ((Group) values.computeIfAbsent(group, _ -> new Group(new LinkedHashMap<>()))).members();
    }

    /** Sets the values of a histogram's slots. Only Prometheus is served them. */
    void putHistogram(final TimeMetric metric, final long[] slots) {
        histograms.put(metric, slots);
    }

    Map<TimeMetric, long[]> histograms() {
        return histograms;
    }

    /** Marks a counter or group as one that never decreases while the server runs. */
    void markMonotonic(final String counter) {
        monotonic.add(counter);
    }

    /** Returns a value as text, or a dash if it is missing. */
    String text(final String counter) {
        return switch (values.get(counter)) {
            case Count(long value) -> Long.toString(value);
            case Text(String value) -> value;
            case Texts(List<String> texts) -> texts.isEmpty() ? "none" : String.join(",", texts);
            case Group(Map<String, Long> members) -> members.toString();
            case null -> "-";
        };
    }

    /** Returns a number, or the fallback if it is missing. */
    long number(final String counter, final long fallback) {
        return values.get(counter) instanceof Count(long value) ? value : fallback;
    }

    /**
     * Returns the text of every value by name, with one entry for each member of a group.
     *
     * @param zeros whether to include counters that are zero
     */
    Map<String, String> lines(final boolean zeros) {
        final Map<String, String> lines = new LinkedHashMap<>();
        values.forEach((counter, value) -> {
            switch (value) {
                case Group(Map<String, Long> members) ->
                    members.forEach((member, count) -> lines.put(counter + " " + member, count.toString()));
                case Count _, Text _, Texts _ -> lines.put(counter, text(counter));
            }
        });
        lines.values().removeIf(text -> !zeros && text.equals("0"));
        return lines;
    }

    /** Visits every numeric counter. */
    void numbers(final NumberVisitor visitor) {
        values.forEach((counter, value) -> {
            final Map<String, Long> numbers = switch (value) {
                case Count(long count) -> Map.of("", count);
                case Group(Map<String, Long> members) -> members;
                case Text _, Texts _ -> Map.of();
            };
            numbers.forEach((member, count) -> visitor.onNumber(counter, member, count, monotonic.contains(counter)));
        });
    }

    /** Returns the non-numeric values by name, with lists joined by commas. */
    Map<String, String> texts() {
        final Map<String, String> texts = new LinkedHashMap<>();
        values.forEach((counter, value) -> {
            switch (value) {
                case Text(String text) -> texts.put(counter, text);
                case Texts(List<String> list) -> texts.put(counter, String.join(",", list));
                case Count _, Group _ -> {}
            }
        });
        return texts;
    }

    ObjectNode json() {
        final ObjectNode json = Json.object().put("role", role);
        if (!name.isEmpty()) {
            json.put("name", name);
        }
        values.forEach((counter, value) -> {
            switch (value) {
                case Count(long count) -> json.put(counter, count);
                case Text(String text) -> json.put(counter, text);
                case Texts(List<String> texts) -> json.set(counter, Json.strings(texts));
                case Group(Map<String, Long> members) -> members.forEach(json.putObject(counter)::put);
            }
        });
        return json;
    }

    /** Returns a copy whose name begins with a partition's. */
    ServerStats inPartition(final int index) {
        final ServerStats copy = new ServerStats(role, "partition" + index + (name.isEmpty() ? "" : "/" + name));
        copy.values.putAll(values);
        copy.monotonic.addAll(monotonic);
        copy.histograms.putAll(histograms);
        copy.journal = journal;
        return copy;
    }
}

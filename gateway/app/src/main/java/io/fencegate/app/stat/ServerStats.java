package io.fencegate.app.stat;

import io.fencegate.app.output.Json;
import io.fencegate.core.metrics.TimeMetric;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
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

    private final String role;
    private final String name;
    private final Map<String, Object> values = new LinkedHashMap<>();
    private final Set<String> monotonic = new HashSet<>();
    private final Map<TimeMetric, long[]> histograms = new EnumMap<>(TimeMetric.class);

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

    /** Sets a value, which is a string, a {@code Long} or a list of strings. */
    void put(final String counter, final Object value) {
        values.put(counter, value);
    }

    /** Sets a value in a group. */
    void put(final String group, final String counter, final long value) {
        members(group).put(counter, value);
    }

    /** Adds to a value in a group, for counters that share a name. */
    void add(final String group, final String counter, final long value) {
        members(group).merge(counter, value, Long::sum);
    }

    @SuppressWarnings("unchecked")
    private Map<String, Long> members(final String group) {
        return (Map<String, Long>) values.computeIfAbsent(group, ignored -> new LinkedHashMap<String, Long>());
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
        final Object value = values.get(counter);
        return value == null ? "-" : value.toString();
    }

    /** Returns a number, or the fallback if it is missing. */
    long number(final String counter, final long fallback) {
        return values.get(counter) instanceof Long value ? value : fallback;
    }

    /**
     * Returns the text of every value by name, with one entry for each member of a group.
     *
     * @param zeros whether to include counters that are zero
     */
    Map<String, String> lines(final boolean zeros) {
        final Map<String, String> lines = new LinkedHashMap<>();
        values.forEach((counter, value) -> {
            if (value instanceof List<?> texts) {
                lines.put(counter, texts.isEmpty() ? "none" : text(texts));
            } else if (value instanceof Map<?, ?> members) {
                members.forEach((member, count) -> {
                    if (zeros || !count.equals(0L)) {
                        lines.put(counter + " " + member, count.toString());
                    }
                });
            } else if (zeros || !value.equals(0L)) {
                lines.put(counter, value.toString());
            }
        });
        return lines;
    }

    /** Visits every numeric counter. */
    void numbers(final NumberVisitor visitor) {
        values.forEach((counter, value) -> {
            if (value instanceof Map<?, ?> members) {
                members.forEach((member, count) ->
                        visitor.onNumber(counter, (String) member, (Long) count, monotonic.contains(counter)));
            } else if (value instanceof Long number) {
                visitor.onNumber(counter, "", number, monotonic.contains(counter));
            }
        });
    }

    /** Returns the non-numeric values by name, with lists joined by commas. */
    Map<String, String> texts() {
        final Map<String, String> texts = new LinkedHashMap<>();
        values.forEach((counter, value) -> {
            if (value instanceof List<?> list) {
                texts.put(counter, text(list));
            } else if (value instanceof String text) {
                texts.put(counter, text);
            }
        });
        return texts;
    }

    private static String text(final List<?> texts) {
        return texts.stream().map(Object::toString).collect(Collectors.joining(","));
    }

    ObjectNode json() {
        final ObjectNode json = Json.object().put("role", role);
        if (!name.isEmpty()) {
            json.put("name", name);
        }
        values.forEach((counter, value) -> {
            switch (value) {
                case Map<?, ?> members -> {
                    final ObjectNode group = json.putObject(counter);
                    members.forEach((member, count) -> group.put((String) member, (Long) count));
                }
                case List<?> texts ->
                    json.set(
                            counter,
                            Json.strings(texts.stream().map(Object::toString).toList()));
                case Long number -> json.put(counter, number);
                default -> json.put(counter, value.toString());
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
        return copy;
    }
}

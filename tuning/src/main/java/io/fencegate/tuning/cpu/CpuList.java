package io.fencegate.tuning.cpu;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The kernel's text form of a set of CPUs, such as {@code 0-3,8}. */
public final class CpuList {
    private CpuList() {}

    /** Parses a list as it appears in {@code /sys} into a new set. Blank text and {@code (null)} mean no CPUs. */
    public static SortedSet<Integer> parse(final String text) {
        final SortedSet<Integer> cpus = new TreeSet<>();
        for (final String part : text.replace("(null)", "").split(",")) {
            if (!part.isBlank()) {
                final String[] range = part.strip().split("-");
                IntStream.rangeClosed(Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1]))
                        .forEach(cpus::add);
            }
        }
        return cpus;
    }

    /**
     * Extracts a thread's affinity from the text of its {@code status} file in {@code /proc}; empty if it is missing.
     */
    public static Optional<SortedSet<Integer>> allowedIn(final String status) {
        final String key = "Cpus_allowed_list:";
        return status.lines()
                .filter(line -> line.startsWith(key))
                .findFirst()
                .map(line -> parse(line.substring(key.length())));
    }

    /** Formats a set, with ranges for consecutive CPUs. */
    public static String format(final Set<Integer> cpus) {
        final StringJoiner text = new StringJoiner(",");
        for (final int first : new TreeSet<>(cpus)) {
            if (!cpus.contains(first - 1)) {
                int last = first;
                while (cpus.contains(last + 1)) {
                    last++;
                }
                text.add(last == first ? Integer.toString(first) : first + "-" + last);
            }
        }
        return text.toString();
    }

    /** Formats CPUs in the given order and without ranges, as settings list them. */
    public static String join(final List<Integer> cpus) {
        return cpus.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}

package io.fencegate.tuning.cpu;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.stream.Stream;

/** The CPU and memory limits of this process's cgroup, version 1 or 2, and of its ancestors. */
public record ControlGroup(KernelFiles files) {
    private static final String ROOT = "/sys/fs/cgroup";

    /** Returns the CPUs to which a thread can be pinned; empty if unknown. */
    Optional<SortedSet<Integer>> cpuset() {
        return Stream.concat(
                        directories("cpuset").map(directory -> directory + "/cpuset.effective_cpus"),
                        directories("").map(directory -> directory + "/cpuset.cpus.effective"))
                .flatMap(path -> files.text(path).stream())
                .filter(text -> !text.isBlank())
                .findFirst()
                .map(CpuList::parse);
    }

    /** Returns the tightest CPU quota, in cores; empty if there is none. */
    public OptionalDouble quota() {
        return Stream.concat(
                        directories("cpu")
                                .map(directory -> read(directory, "cpu.cfs_quota_us") + " "
                                        + read(directory, "cpu.cfs_period_us")),
                        directories("").map(directory -> read(directory, "cpu.max")))
                .filter(text -> text.matches("\\d+ \\d+"))
                .map(text -> text.split(" "))
                .mapToDouble(parts -> Double.parseDouble(parts[0]) / Double.parseDouble(parts[1]))
                .min();
    }

    /** Returns the tightest memory limit, in bytes; empty if there is none. */
    public OptionalLong memoryLimit() {
        // Without a limit, version 2 has "max", and version 1 a number of 19 digits.
        return Stream.concat(
                        directories("memory").map(directory -> read(directory, "memory.limit_in_bytes")),
                        directories("").map(directory -> read(directory, "memory.max")))
                .filter(text -> text.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .min();
    }

    private String read(final String directory, final String name) {
        return files.text(directory + "/" + name).orElse("");
    }

    /** Returns the cgroup directories from this process's up to the root. Version 2 has the empty controller name. */
    private Stream<String> directories(final String controller) {
        return files.text("/proc/self/cgroup")
                .orElse("")
                .lines()
                .map(line -> line.split(":", 3))
                .filter(fields ->
                        fields.length == 3 && List.of(fields[1].split(",")).contains(controller))
                .flatMap(fields -> Stream.iterate(Path.of(fields[2]), Objects::nonNull, Path::getParent))
                .map(group -> Path.of(ROOT, controller, group.toString()).toString());
    }
}

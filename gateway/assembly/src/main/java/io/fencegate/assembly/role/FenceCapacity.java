package io.fencegate.assembly.role;

import io.fencegate.assembly.config.ClusterSize;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.storage.FenceLimits;
import io.fencegate.tuning.cpu.ControlGroup;
import io.fencegate.tuning.cpu.KernelFiles;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses the limits of a gateway's fence table from its settings and its memory. Thread-safe. */
final class FenceCapacity {
    private static final int RESOURCES_DEFAULT = 1 << 20;

    /** A resource takes up to half of this, in the tables, the index and a checkpoint. The rest is for the JVM. */
    private static final long RESOURCE_LENGTH = 2 << 10;

    private static final Pattern MEMORY_TOTAL = Pattern.compile("MemTotal:\\s+(\\d{1,15}) kB");

    private FenceCapacity() {}

    static FenceLimits of(final Configuration configuration, final KernelFiles kernel) {
        final Optional<Integer> chosen = configuration.get(Settings.FENCES_CAPACITY);
        final int resources = chosen.orElseGet(() -> fitting(memoryLength(kernel) / gateways(configuration)));
        return new FenceLimits(
                resources,
                configuration.get(Settings.FENCES_NAMES_LENGTH).orElse((long) resources * ResourceName.LENGTH_MAX),
                configuration.get(Settings.PAYLOAD_LENGTH_MAX),
                chosen.isEmpty());
    }

    private static int fitting(final long memoryLength) {
        return (int) Math.max(FenceLimits.IDLE_MAX, Math.min(RESOURCES_DEFAULT, memoryLength / RESOURCE_LENGTH));
    }

    /** Returns how many gateways and members share the process's memory. */
    private static int gateways(final Configuration configuration) {
        return configuration.get(Settings.GATEWAY_PARTITIONS)
                * configuration
                        .get(Settings.GATEWAY_NODES)
                        .map(ClusterSize::count)
                        .orElse(1);
    }

    private static long memoryLength(final KernelFiles kernel) {
        final Matcher total = MEMORY_TOTAL.matcher(kernel.text("/proc/meminfo").orElse(""));
        return Math.min(
                total.find() ? Long.parseLong(total.group(1)) << 10 : Long.MAX_VALUE,
                new ControlGroup(kernel).memoryLimit().orElse(Long.MAX_VALUE));
    }
}

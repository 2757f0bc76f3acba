package io.fencegate.assembly.role;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.storage.FenceLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The fence table's limits, as memory and settings decide them. */
class FenceCapacityTest {
    private final Map<String, String> files =
            new HashMap<>(Map.of("/proc/self/cgroup", "0::/a", "/proc/meminfo", "MemTotal:       16777216 kB"));

    @Test
    void theDefaultHoldsAMillionNamesOfAnyLength() {
        assertEquals(new FenceLimits(1 << 20, 128L << 20, 65_536, true), limits(Map.of()));
    }

    @Test
    void theDefaultFollowsTheMemoryThatEachGatewayHas() {
        files.put("/sys/fs/cgroup/a/memory.max", Long.toString(1L << 30));
        assertEquals(1 << 19, limits(Map.of()).resourcesMax());
        assertEquals(1 << 17, limits(Map.of("gateway.partitions", "4")).resourcesMax());
        assertEquals(1 << 16, limits(Map.of("gateway.partitions", "16")).resourcesMax());
    }

    @Test
    void oneSettingRaisesBothLimits() {
        assertEquals(
                new FenceLimits(10_000_000, 1_280_000_000L, 65_536), limits(Map.of("fences.capacity", "10000000")));
    }

    private FenceLimits limits(final Map<String, String> settings) {
        return FenceCapacity.of(
                Configuration.of(Settings.own(), List.of(new Source("test", settings))),
                path -> Optional.ofNullable(files.get(path)));
    }
}

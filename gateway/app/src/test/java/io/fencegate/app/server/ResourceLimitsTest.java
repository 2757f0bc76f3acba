package io.fencegate.app.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.tuning.cpu.ControlGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A server's configuration against the limits of a cgroup whose files are made up. */
class ResourceLimitsTest {
    private static final long MIB = 1L << 20;

    private final Map<String, String> files = new HashMap<>(Map.of("/proc/self/cgroup", "4:memory:/a/b\n0::/a/b"));
    private final Map<String, String> settings = new HashMap<>(Map.of("fences.names.length", "2m"));

    @Test
    void withoutLimitsThereIsNothingToReport() {
        files.put("/sys/fs/cgroup/a/b/memory.max", "max");
        files.put("/sys/fs/cgroup/a/b/cpu.max", "max 100000");
        files.put("/sys/fs/cgroup/memory/a/b/memory.limit_in_bytes", "9223372036854771712");
        settings.put("threads.idle", "spin");

        assertEquals(List.of(), check("up", 64 << 10));
    }

    @Test
    void theTightestMemoryLimitMustHoldTheFenceTable() {
        files.put("/sys/fs/cgroup/a/b/memory.max", Long.toString(4096 * MIB));
        files.put("/sys/fs/cgroup/a/memory.max", Long.toString(256 * MIB));
        settings.put("fences.capacity", "1048576");

        assertEquals(List.of(), check("sequencer", 128));
        assertTrue(check("gateway", 128).get(0).contains("role=gateway limit=256m needed=258m"));

        settings.put("fences.capacity", "2097152");
        final String message = assertThrows(CommandException.class, () -> check("gateway", 128))
                .getMessage();
        assertTrue(message.contains("role=gateway limit=256m needed=322m"), message);
    }

    @Test
    void aHeapThatDoesNotFitIsReported() {
        files.put("/sys/fs/cgroup/memory/memory.limit_in_bytes", Long.toString(512 * MIB));

        assertEquals(List.of(), check("proxy", 256));
        assertTrue(check("proxy", 512).get(0).contains("limit=512m heap=512m"));
    }

    @Test
    void aCpuLimitIsReportedOnlyToAServerThatSpins() {
        files.put("/sys/fs/cgroup/a/b/cpu.max", "150000 100000");
        assertEquals(List.of(), check("gateway", 256));

        settings.put("threads.idle", "spin");
        assertEquals(List.of(), check("proxy", 256));
        assertTrue(check("gateway", 256).get(0).contains("limit=1.50 cores"));
    }

    private List<String> check(final String role, final long heapMib) {
        return ResourceLimits.check(
                Configuration.of(Settings.all(), List.of(new Source("test", settings))),
                Preset.valueOf(role.toUpperCase(Locale.ROOT)),
                new ControlGroup(path -> Optional.ofNullable(files.get(path))),
                heapMib * MIB);
    }
}

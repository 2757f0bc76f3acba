package io.fencegate.app.cores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.threads.EventLoops;
import io.fencegate.tuning.cpu.CorePlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code plan} prints for hosts of {@code fencegate server} that are given as the files of their kernels. */
class PlanReportTest {
    private static final String CPUS = "/sys/devices/system/cpu/";

    private final Configuration cluster = ClusterSettings.apply(
            Configuration.of(Settings.all(), List.of(new Source("flag", Map.of("cluster.members", "a,b,c")))));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # CPUs | SMT | event loop | server's CPUs | others | isolated
            2 | false | 1 | 0-1     | 0       | 1
            4 | false | 3 | 0-3     | 0-2     | 3
            4 | true  | 3 | 0,2-3   | 0,2     | 1,3
            8 | false | 7 | 0-7     | 0-6     | 7
            8 | true  | 7 | 0-2,4-7 | 0-2,4-6 | 3,7
            """)
    void aHostGivesItsEventLoopOnePhysicalCore(
            final int cpus,
            final boolean hasSmt,
            final int loop,
            final String own,
            final String others,
            final String isolated) {
        final String text = new PlanReport(plan(cpus, hasSmt), cluster, "server").text();

        for (final String expected : List.of(
                "threads.cores=" + loop + "\n",
                "edit fencegate-server\n[Service]\nEnvironment=FENCEGATE_PROFILE=server\nCPUAffinity=" + own + "\n",
                "other services on this host\n[Service]\nCPUAffinity=" + others + "\n",
                " nohz_full=" + isolated + " ")) {
            assertTrue(text.contains(expected), text);
        }
        assertEquals(cpus == 2, text.contains("use 4 cores or more"), text);
    }

    private CorePlan plan(final int cpus, final boolean hasSmt) {
        final Map<String, String> files = new HashMap<>(Map.of(CPUS + "online", "0-" + (cpus - 1)));
        for (int cpu = 0; hasSmt && cpu < cpus; cpu++) {
            files.put(CPUS + "cpu" + cpu + "/topology/thread_siblings_list", cpu + "," + (cpu + cpus / 2) % cpus);
        }
        return CorePlan.of(
                path -> Optional.ofNullable(files.get(path)),
                EventLoops.ofHost(cluster).count(),
                List.of());
    }
}

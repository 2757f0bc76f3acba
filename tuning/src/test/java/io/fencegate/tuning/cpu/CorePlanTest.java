package io.fencegate.tuning.cpu;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans for hosts that are given as the files of their kernels. */
class CorePlanTest {
    private static final String SYSTEM = "/sys/devices/system/";

    private final Map<String, String> files = new HashMap<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # CPUs | SMT | nodes | isolated | affinity | cpuset | event loop | reserved | others
              2 | 1 | 1 | ''        | 0-1     | 0-1   |   1 | 1      | 0
              2 | 2 | 1 | ''        | 0-1     | 0-1   |   1 | 1      | 0
              2 | 1 | 1 | 1         | 0       | 0-1   |   1 | 1      | 0
              4 | 2 | 1 | ''        | 0-3     | 0-3   |   3 | 1,3    | 0,2
              8 | 2 | 1 | 1,5,7     | 0,2-4,6 | 0-7   |   5 | 1,5    | 0,2-4,6
              8 | 2 | 1 | ''        | 0-1,4   | 0-7   |   1 | 1,5    | 0,4
             16 | 1 | 1 | 12-15     | 4-5     | 4-5   |   5 | 5      | 4
             16 | 1 | 2 | ''        | 5-8     | 5-8   |   7 | 7      | 5-6
             16 | 1 | 2 | 8-15      | 0-7     | 0-15  |  15 | 15     | 0-7
            128 | 2 | 4 | ''        | 0-127   | 0-127 | 127 | 63,127 | 48-62,112-126
            """)
    void followsTheTopology(final ArgumentsAccessor row) {
        host(row.getInteger(0), row.getInteger(1), row.getInteger(2));
        files.put(SYSTEM + "cpu/isolated", row.getString(3));
        restrict(row.getString(4), row.getString(5));

        final CorePlan plan = plan(null);

        assertEquals(row.getInteger(6), plan.eventLoop().id());
        assertEquals(row.getString(7), CpuList.format(plan.reserved()));
        assertEquals(row.getString(8), CpuList.format(plan.others()));
    }

    @Test
    void everyHostOf2To128CpusGivesTheEventLoopAPhysicalCore() {
        for (int cpus = 2; cpus <= 128; cpus++) {
            for (final int smt : List.of(1, 2, 4)) {
                for (final int nodes : List.of(1, 2, 4, 8)) {
                    if (cpus % (smt * nodes) == 0 && cpus > smt) {
                        host(cpus, smt, nodes);
                        final CorePlan plan = plan(null);
                        assertEquals(smt, plan.reserved().size(), plan::toString);
                        assertFalse(plan.reserved().contains(0), plan::toString);
                        assertTrue(Collections.disjoint(plan.eventLoop().siblings(), plan.others()), plan::toString);
                        assertEquals(
                                (cpus / nodes > smt ? cpus / nodes : cpus) - smt,
                                plan.others().size());
                    }
                }
            }
        }
    }

    @Test
    void aChosenCoreMayBeOutsideTheAffinityMaskButNotOutsideTheCpuset() {
        host(8, 1, 1);
        restrict("0", "0-3");

        assertEquals(Set.of(3), plan(3).reserved());
        assertTrue(refusal(4).contains("core=4"));
        assertTrue(refusal(null).contains("2 usable cores"));
    }

    @Test
    void kernelArgumentsKeepWhatIsIsolatedAlready() {
        host(8, 2, 1);
        files.put(SYSTEM + "cpu/isolated", "2");

        assertEquals(
                "isolcpus=managed_irq,domain,2-3,7 nohz_full=2-3,7 rcu_nocbs=2-3,7 irqaffinity=0-1,4-6",
                plan(3).kernelArguments());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # CPUs | SMT | nodes | isolated | event loops | reserved | others | a warning
              4 | 1 | 1 | ''      | 3,2,1    | 1-3     | 0    | core 2 is not isolated
              8 | 2 | 1 | ''      | 7,6,5    | 1-3,5-7 | 0,4  | core 5 is not isolated
              8 | 2 | 1 | 1,5     | 5,7,6    | 1-3,5-7 | 0,4  | core 7 is not isolated
              6 | 2 | 1 | ''      | 5,4,3    | 3-5     | 0-2  | no physical core is left
              4 | 2 | 1 | ''      | 3,2,1    | 1-3     | 0    | share a physical core
             16 | 1 | 2 | ''      | 15,14,13 | 13-15   | 8-12 | core 13 is not isolated
              6 | 1 | 2 | 3-5     | 5,4,3    | 3-5     | 0-2  | another NUMA node
            """)
    void threeEventLoopsGetACoreEach(final ArgumentsAccessor row) {
        host(row.getInteger(0), row.getInteger(1), row.getInteger(2));
        files.put(SYSTEM + "cpu/isolated", row.getString(3));

        final CorePlan plan = planThree(List.of());

        assertEquals(row.getString(4), CpuList.join(plan.eventLoopIds()));
        assertEquals(row.getString(5), CpuList.format(plan.reserved()));
        assertEquals(row.getString(6), CpuList.format(plan.others()));
        assertTrue(plan.warnings().toString().contains(row.getString(7)), plan.warnings()::toString);
    }

    @Test
    void threeEventLoopsNeedFourCores() {
        for (int cpus = 1; cpus <= 3; cpus++) {
            host(cpus, 1, 1);
            assertTrue(refusalOfThree(List.of()).contains("4 usable cores"));
        }
    }

    @Test
    void chosenCoresKeepTheirOrderAndAreOneForEachEventLoop() {
        host(8, 1, 1);

        assertEquals(List.of(2, 5, 1), planThree(List.of(2, 5, 1)).eventLoopIds());
        assertEquals("0,3-4,6-7", CpuList.format(planThree(List.of(2, 5, 1)).others()));
        assertTrue(refusalOfThree(List.of(2, 5)).contains("cores=[2, 5]"));
        assertTrue(refusalOfThree(List.of(2, 5, 2)).contains("cores=[2, 5, 2]"));
        assertTrue(refusalOfThree(List.of(2, 5, 8)).contains("core=8"));
    }

    private String refusalOfThree(final List<Integer> chosen) {
        return assertThrows(IllegalArgumentException.class, () -> planThree(chosen))
                .getMessage();
    }

    private CorePlan planThree(final List<Integer> chosen) {
        return CorePlan.of(path -> Optional.ofNullable(files.get(path)), 3, chosen);
    }

    private String refusal(final Integer chosen) {
        return assertThrows(IllegalArgumentException.class, () -> plan(chosen)).getMessage();
    }

    private CorePlan plan(final Integer chosen) {
        return CorePlan.of(
                path -> Optional.ofNullable(files.get(path)),
                1,
                Optional.ofNullable(chosen).stream().toList());
    }

    private void restrict(final String affinity, final String cpuset) {
        files.put("/proc/self/status", "Name:\tjava\nCpus_allowed_list:\t" + affinity);
        files.put("/proc/self/cgroup", "0::/system.slice/gateway.service");
        files.put("/sys/fs/cgroup/system.slice/cpuset.cpus.effective", cpuset);
    }

    /** Numbered as x86 hosts are: the first thread of every core, then the second. */
    private void host(final int cpus, final int smt, final int nodes) {
        final int cores = cpus / smt;
        files.clear();
        files.put(SYSTEM + "cpu/online", "0-" + (cpus - 1));
        files.put(SYSTEM + "node/online", "0-" + (nodes - 1));
        for (int cpu = 0; cpu < cpus; cpu++) {
            append(SYSTEM + "node/node" + cpu % cores / (cores / nodes) + "/cpulist", cpu);
            for (int sibling = cpu % cores; sibling < cpus; sibling += cores) {
                append(SYSTEM + "cpu/cpu" + cpu + "/topology/thread_siblings_list", sibling);
            }
        }
    }

    private void append(final String path, final int cpu) {
        files.merge(path, Integer.toString(cpu), (list, one) -> list + "," + one);
    }
}

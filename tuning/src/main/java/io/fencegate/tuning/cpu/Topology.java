package io.fencegate.tuning.cpu;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The logical CPUs that this process can use: those of its affinity mask, and the isolated ones of its cpuset, which
 * the kernel leaves out of the default mask.
 *
 * @param usable in rising order
 * @param online all CPUs of the host
 * @param isolated all isolated CPUs of the host
 */
public record Topology(List<Cpu> usable, Set<Integer> online, Set<Integer> isolated) {
    private static final String CPUS = "/sys/devices/system/cpu/";
    private static final String NODES = "/sys/devices/system/node/";

    /**
     * One logical CPU.
     *
     * @param id its number
     * @param siblings the hardware threads of its physical core, itself included
     * @param node its NUMA node
     * @param isIsolated whether the scheduler keeps unpinned threads off it
     */
    public record Cpu(int id, Set<Integer> siblings, int node, boolean isIsolated) {}

    /** Reads a host's topology. It has no CPUs on systems other than Linux. */
    public static Topology read(final KernelFiles files) {
        final Optional<SortedSet<Integer>> allowed =
                files.text("/proc/self/status").flatMap(CpuList::allowedIn);
        final SortedSet<Integer> online = files.text(CPUS + "online")
                .map(CpuList::parse)
                .or(() -> allowed)
                .orElseGet(TreeSet::new);
        final Set<Integer> isolated = list(files, CPUS + "isolated");
        final SortedSet<Integer> ids = new TreeSet<>(isolated);
        ids.retainAll(new ControlGroup(files).cpuset().orElse(online));
        ids.addAll(allowed.orElse(online));
        ids.retainAll(online);

        final Map<Integer, Integer> nodes = new HashMap<>();
        for (final int node : list(files, NODES + "online")) {
            list(files, NODES + "node" + node + "/cpulist").forEach(id -> nodes.put(id, node));
        }
        final List<Cpu> usable = new ArrayList<>();
        for (final int id : ids) {
            final Set<Integer> siblings = list(files, CPUS + "cpu" + id + "/topology/thread_siblings_list");
            siblings.add(id);
            usable.add(new Cpu(id, siblings, nodes.getOrDefault(id, 0), isolated.contains(id)));
        }
        return new Topology(List.copyOf(usable), online, isolated);
    }

    /** Returns the numbers of the usable CPUs that meet a condition. */
    SortedSet<Integer> ids(final Predicate<Cpu> wanted) {
        return usable.stream().filter(wanted).map(Cpu::id).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the numbers of all usable CPUs, as a new set. */
    public SortedSet<Integer> ids() {
        return ids(cpu -> true);
    }

    /**
     * Looks up a CPU; empty if it is offline or outside the cpuset. One outside the affinity mask is found too, because
     * a thread can still pin itself there.
     */
    public static Optional<Cpu> find(final KernelFiles files, final int id) {
        final Topology unmasked = read(path -> path.equals("/proc/self/status") ? Optional.empty() : files.text(path));
        final boolean isInCpuset =
                new ControlGroup(files).cpuset().map(cpus -> cpus.contains(id)).orElse(true);
        return unmasked.usable.stream()
                .filter(cpu -> isInCpuset && cpu.id() == id)
                .findFirst();
    }

    private static Set<Integer> list(final KernelFiles files, final String path) {
        return CpuList.parse(files.text(path).orElse(""));
    }
}

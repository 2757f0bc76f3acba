package io.fencegate.tuning.cpu;

import io.fencegate.tuning.cpu.Topology.Cpu;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Where the threads of a host's pinned gateways or gateway members run.
 *
 * @param eventLoops the CPU on which each event loop spins, never empty
 * @param others the CPUs of every other thread, never empty
 */
public record CorePlan(Topology topology, List<Cpu> eventLoops, SortedSet<Integer> others) {
    /**
     * Plans for a host. Each event loop in turn prefers a physical core without another event loop, then an isolated
     * CPU, then one whose SMT siblings are isolated too, then a physical core without CPU 0 (which handles most of the
     * kernel's housekeeping), then a NUMA node with room for the other threads, then the highest number.
     *
     * @param count the number of event loops, at least 1
     * @param chosen the CPU of each event loop, or empty to choose them
     * @throws IllegalArgumentException if no CPU is left for the other threads, or the chosen ones cannot be used
     */
    public static CorePlan of(final KernelFiles files, final int count, final List<Integer> chosen) {
        final Topology topology = Topology.read(files);
        if (!chosen.isEmpty() && (chosen.size() != count || Set.copyOf(chosen).size() != count)) {
            throw new IllegalArgumentException(
                    "each event loop takes one core of its own: eventLoops=" + count + " cores=" + chosen);
        }
        final List<Cpu> loops = new ArrayList<>();
        while (loops.size() < count) {
            loops.add(
                    chosen.isEmpty()
                            ? best(topology, loops).orElseThrow(() -> tooFew(topology, count))
                            : find(files, topology, chosen.get(loops.size())));
        }
        final Predicate<Cpu> isOther = cpu -> loops.stream().noneMatch(loop -> loop.id() == cpu.id());
        final Predicate<Cpu> isApart = cpu -> isApart(cpu, loops);
        final Predicate<Cpu> isScheduled = isApart.and(cpu -> !cpu.isIsolated());
        final Predicate<Cpu> isNear = isScheduled.and(cpu -> isOnNodeOf(cpu, loops));
        final SortedSet<Integer> others = Stream.of(isNear, isScheduled, isApart, isOther)
                .map(topology::ids)
                .filter(ids -> !ids.isEmpty())
                .findFirst()
                .orElseThrow(() -> tooFew(topology, count));
        return new CorePlan(topology, List.copyOf(loops), others);
    }

    /** Returns the CPU of the first event loop. */
    public Cpu eventLoop() {
        return eventLoops.get(0);
    }

    /** Returns the numbers of the event loops' CPUs, in the order of the event loops. */
    public List<Integer> eventLoopIds() {
        return eventLoops.stream().map(Cpu::id).toList();
    }

    /** Returns whether every event loop has an isolated CPU. */
    public boolean isIsolated() {
        return eventLoops.stream().allMatch(Cpu::isIsolated);
    }

    /**
     * Returns the CPUs to keep free of other work: the event loops', and their siblings unless other threads need them.
     */
    public SortedSet<Integer> reserved() {
        final SortedSet<Integer> reserved = new TreeSet<>();
        eventLoops.forEach(loop -> reserved.addAll(loop.siblings()));
        reserved.removeAll(others);
        return reserved;
    }

    /** Returns one line of kernel arguments that isolate the reserved CPUs and those that are isolated already. */
    public String kernelArguments() {
        final SortedSet<Integer> isolated = reserved();
        isolated.addAll(topology.isolated());
        final SortedSet<Integer> interrupts = new TreeSet<>(topology.online());
        interrupts.removeAll(isolated);
        final String list = CpuList.format(isolated);
        return "isolcpus=managed_irq,domain," + list + " nohz_full=" + list + " rcu_nocbs=" + list + " irqaffinity="
                + CpuList.format(interrupts.isEmpty() ? others : interrupts);
    }

    /** Returns this plan's weaknesses, one sentence each. */
    public List<String> warnings() {
        final List<String> warnings = new ArrayList<>();
        for (final Cpu loop : eventLoops) {
            if (!loop.isIsolated()) {
                warnings.add("core " + loop.id() + " is not isolated, so other processes and interrupts can run on it");
            }
        }
        if (eventLoops.stream().map(Cpu::siblings).distinct().count() < eventLoops.size()) {
            warnings.add("some event loops share a physical core");
        }
        if (!topology.ids(cpu -> isApart(cpu, eventLoops)).containsAll(others)) {
            warnings.add("no physical core is left, so the other threads run on an event loop's SMT sibling");
        }
        if (!topology.ids(cpu -> isOnNodeOf(cpu, eventLoops)).containsAll(others)) {
            warnings.add("the other threads run on another NUMA node than the event loop");
        }
        return warnings;
    }

    /** Like {@link #warnings()}, for event loops of Raft members, whose every write also needs other threads. */
    public List<String> memberWarnings() {
        final List<String> warnings = new ArrayList<>(warnings());
        if (others.size() == 1) {
            warnings.add("one core is left for consensus, syncs and clients, which a replicated write waits for;"
                    + " use 4 cores or more, or the profile laptop");
        }
        return warnings;
    }

    private static Optional<Cpu> best(final Topology topology, final List<Cpu> taken) {
        return topology.usable().stream()
                .filter(cpu -> !taken.contains(cpu))
                .max(Comparator.comparing((Cpu cpu) -> isApart(cpu, taken))
                        .thenComparing(Cpu::isIsolated)
                        .thenComparing(cpu -> topology.isolated().containsAll(cpu.siblings()))
                        .thenComparing(cpu -> !cpu.siblings().contains(0))
                        .thenComparing(cpu -> topology.usable().stream().anyMatch(neighbourOf(cpu)))
                        .thenComparing(Cpu::id));
    }

    private static Cpu find(final KernelFiles files, final Topology topology, final int id) {
        return Topology.find(files, id)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the event loop's core is offline or outside this process's cpuset: core=" + id
                                + " usableCores=[" + CpuList.format(topology.ids()) + "]"));
    }

    private static boolean isApart(final Cpu cpu, final List<Cpu> eventLoops) {
        return eventLoops.stream().noneMatch(loop -> loop.siblings().contains(cpu.id()));
    }

    private static boolean isOnNodeOf(final Cpu cpu, final List<Cpu> eventLoops) {
        return eventLoops.stream().anyMatch(loop -> loop.node() == cpu.node());
    }

    private static Predicate<Cpu> neighbourOf(final Cpu eventLoop) {
        return cpu -> cpu.node() == eventLoop.node()
                && !cpu.isIsolated()
                && !eventLoop.siblings().contains(cpu.id());
    }

    private static IllegalArgumentException tooFew(final Topology topology, final int count) {
        final String need = count == 1
                ? "a pinned event loop needs Linux and 2 usable cores, one for itself"
                : count + " pinned event loops on one host need Linux and " + (count + 1)
                        + " usable cores, one for each";
        return new IllegalArgumentException(
                need + " and one for all other threads: usableCores=[" + CpuList.format(topology.ids()) + "]");
    }
}

package io.fencegate.tuning.cpu;

import io.fencegate.tuning.cpu.Topology.Cpu;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Where the threads of a pinned gateway run.
 *
 * @param eventLoop the CPU on which the event loop spins
 * @param others the CPUs of every other thread, never empty
 */
public record CorePlan(Topology topology, Cpu eventLoop, SortedSet<Integer> others) {
    /**
     * Plans for a host. The event loop prefers an isolated CPU, then one whose SMT siblings are isolated too, then a
     * physical core without CPU 0 (which handles most of the kernel's housekeeping), then a NUMA node with room for the
     * other threads, then the highest number.
     *
     * @param chosen the event loop's CPU, or empty to choose one
     * @throws IllegalArgumentException if there are fewer than two CPUs, or the chosen one cannot be used
     */
    public static CorePlan of(final KernelFiles files, final Optional<Integer> chosen) {
        final Topology topology = Topology.read(files);
        final Cpu eventLoop = chosen.isEmpty()
                ? best(topology)
                : Topology.find(files, chosen.get())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "the event loop's core is offline or outside this process's cpuset: core="
                                        + chosen.get() + " usableCores=[" + CpuList.format(topology.ids()) + "]"));
        final Predicate<Cpu> isOther = cpu -> cpu.id() != eventLoop.id();
        final Predicate<Cpu> isApart = cpu -> !eventLoop.siblings().contains(cpu.id());
        final Predicate<Cpu> isScheduled = cpu -> !cpu.isIsolated();
        final SortedSet<Integer> others = Stream.of(neighbourOf(eventLoop), isApart.and(isScheduled), isApart, isOther)
                .map(topology::ids)
                .filter(ids -> !ids.isEmpty())
                .findFirst()
                .orElseThrow(() -> tooFew(topology));
        return new CorePlan(topology, eventLoop, others);
    }

    /**
     * Returns the CPUs to keep free of other work: the event loop's, and its siblings unless other threads need them.
     */
    public SortedSet<Integer> reserved() {
        final SortedSet<Integer> reserved = new TreeSet<>(eventLoop.siblings());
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
        if (!eventLoop.isIsolated()) {
            warnings.add(
                    "core " + eventLoop.id() + " is not isolated, so other processes and interrupts can run on it");
        }
        if (!reserved().containsAll(eventLoop.siblings())) {
            warnings.add("there is one physical core, so the other threads run on the event loop's SMT sibling");
        }
        if (!topology.ids(cpu -> cpu.node() == eventLoop.node()).containsAll(others)) {
            warnings.add("the other threads run on another NUMA node than the event loop");
        }
        return warnings;
    }

    private static Cpu best(final Topology topology) {
        return topology.usable().stream()
                .max(Comparator.comparing(Cpu::isIsolated)
                        .thenComparing(cpu -> topology.isolated().containsAll(cpu.siblings()))
                        .thenComparing(cpu -> !cpu.siblings().contains(0))
                        .thenComparing(cpu -> topology.usable().stream().anyMatch(neighbourOf(cpu)))
                        .thenComparing(Cpu::id))
                .orElseThrow(() -> tooFew(topology));
    }

    private static Predicate<Cpu> neighbourOf(final Cpu eventLoop) {
        return cpu -> cpu.node() == eventLoop.node()
                && !cpu.isIsolated()
                && !eventLoop.siblings().contains(cpu.id());
    }

    private static IllegalArgumentException tooFew(final Topology topology) {
        return new IllegalArgumentException(
                "a pinned event loop needs Linux and 2 usable cores, one for itself and one for all other threads: usableCores=["
                        + CpuList.format(topology.ids()) + "]");
    }
}

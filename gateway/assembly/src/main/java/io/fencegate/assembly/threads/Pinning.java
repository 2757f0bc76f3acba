package io.fencegate.assembly.threads;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.ThreadsIdle;
import io.fencegate.assembly.config.ThreadsMode;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Role;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.threads.ProcessThreads.Task;
import io.fencegate.replica.MemberConfig;
import io.fencegate.storage.Threading;
import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.CorePlan;
import io.fencegate.tuning.cpu.CpuList;
import io.fencegate.tuning.cpu.Topology.Cpu;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * {@code threads.mode=pinned}: puts each event loop on its core and every other thread of the process on the others. A
 * thread that starts later inherits the affinity of the one that starts it, and an event loop starts none.
 *
 * <p>The main thread.
 */
public final class Pinning {
    /** A thread that starts during a pass may inherit the old affinity, so passes repeat until one changes nothing. */
    private static final int PASSES_MAX = 20;

    private final CorePlan plan;
    private final List<Cpu> eventLoops;
    private final ThreadsIdle idle;
    private final boolean hasGateway;
    private final Set<Integer> configuredCores = new TreeSet<>();

    /** Null unless this process runs gateway members. */
    private MemberPinning members;

    private Pinning(
            final Configuration configuration, final CorePlan plan, final EventLoops loops, final boolean hasGateway) {
        this.plan = plan;
        this.hasGateway = hasGateway;
        eventLoops = plan.eventLoops().subList(loops.first(), loops.first() + loops.own());
        idle = configuration.get(Settings.THREADS_IDLE);
        for (final Setting<List<Integer>> setting : List.of(Settings.DRIVER_CORES, Settings.SEQUENCER_CORES)) {
            for (final int core : configuration.get(setting)) {
                if (plan.eventLoopIds().contains(core)) {
                    throw new ConfigurationException("the event loop's core cannot be shared: core=" + core + " "
                            + setting.name() + "=" + configuration.text(setting)
                            + "; choose another core there or in threads.cores");
                }
                configuredCores.add(core);
            }
        }
    }

    /**
     * Plans the layout of a host's threads, without applying it.
     *
     * @return empty unless {@code threads.mode=pinned}
     * @throws ConfigurationException if this host lacks the cores for the configuration
     */
    public static Optional<Pinning> of(final Plan host) {
        final Configuration configuration = host.configuration();
        if (configuration.get(Settings.THREADS_MODE) != ThreadsMode.PINNED) {
            return Optional.empty();
        }
        if (!host.runs(Role.GATEWAY)) {
            return besideGateway(configuration);
        }
        final EventLoops loops;
        if (host.node().isPresent()) {
            loops = EventLoops.ofMember(configuration, host.node().getAsInt());
        } else {
            loops = host.preset().isWholeDeployment() ? EventLoops.ofProcess(configuration) : EventLoops.ONE;
        }
        return Optional.of(new Pinning(configuration, plan(configuration, loops.count()), loops, true));
    }

    /** Plans the layout for this host. The event loops get {@code threads.cores}, if that is set. */
    public static CorePlan plan(final Configuration configuration) {
        // With dedicated, threads.cores lists the threads of one gateway.
        final boolean isDedicated = configuration.get(Settings.THREADS_MODE) == ThreadsMode.DEDICATED;
        final EventLoops loops = isDedicated ? EventLoops.ONE : EventLoops.ofHost(configuration);
        return plan(configuration, loops.count());
    }

    /** Returns the core of the first event loop, even if this host has too few for the others. */
    public static int firstCore(final Configuration configuration) {
        final boolean isChosen = !configuration.get(Settings.THREADS_CORES).isEmpty();
        final CorePlan plan = isChosen ? plan(configuration) : plan(configuration, 1);
        return plan.eventLoop().id();
    }

    private static CorePlan plan(final Configuration configuration, final int count) {
        final List<Integer> cores = chosenCores(configuration, count);
        try {
            return CorePlan.of(new LinuxHost()::text, count, cores);
        } catch (final IllegalArgumentException unusable) {
            throw new ConfigurationException(
                    unusable.getMessage() + "; make the cores available to the process, or use --profile laptop");
        }
    }

    private static List<Integer> chosenCores(final Configuration configuration, final int count) {
        final List<Integer> cores = configuration.get(Settings.THREADS_CORES);
        if (count == 1 && configuration.get(Settings.THREADS_MODE) == ThreadsMode.DEDICATED) {
            return cores.stream().limit(1).toList();
        }
        if (cores.isEmpty() || cores.size() == count && Set.copyOf(cores).size() == count) {
            return cores;
        }
        final String setting = "threads.cores=" + configuration.text(Settings.THREADS_CORES);
        throw new ConfigurationException(
                count == 1
                        ? "threads.mode=pinned takes one core, the event loop's: " + setting
                                + "; list one core or leave it empty"
                        : "threads.mode=pinned takes one core for each event loop on this host: eventLoops=" + count
                                + " " + setting + "; list " + count + " different cores or leave it empty");
    }

    /** Returns the configuration of a gateway member whose event loop takes this process's next core. */
    public MemberConfig place(final MemberConfig member) {
        if (members == null) {
            members = new MemberPinning(eventLoopIds(), plan.others(), idle);
        }
        return members.place(member);
    }

    /**
     * Moves the threads and reads their affinities back from the kernel. Call it after all components are launched.
     *
     * @return the verified affinities, as a message for the operator
     * @throws AssemblyException INVALID if a thread cannot be moved
     */
    public String apply() {
        if (!hasGateway) {
            return apply(tasks -> tasks.stream().noneMatch(this::isEventLoop));
        }
        if (members == null) {
            return apply(tasks -> tasks.stream().anyMatch(this::isEventLoop));
        }
        return apply(tasks -> members.areAllPinned());
    }

    /** Stays off the cores that a pinned gateway with the same settings takes, if this process has a choice of cores. */
    private static Optional<Pinning> besideGateway(final Configuration configuration) {
        final boolean isReplicated = Settings.isReplicated(configuration);
        final EventLoops loops = isReplicated ? EventLoops.ofHost(configuration) : EventLoops.ONE;
        final List<Integer> cores = chosenCores(configuration, loops.count());
        final CorePlan plan;
        try {
            plan = CorePlan.of(new LinuxHost()::text, loops.count(), cores);
        } catch (final IllegalArgumentException confinedByOperator) {
            return Optional.empty();
        }
        return Optional.of(new Pinning(configuration, plan, loops, false));
    }

    private String apply(final Predicate<List<Task>> hasItsEventLoops) {
        final ProcessThreads threads = new ProcessThreads();
        List<Task> misplaced = List.of();
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            final List<Task> tasks = threads.list();
            misplaced = tasks.stream()
                    .filter(task -> !task.cpus().equals(coresOf(task, tasks)))
                    .toList();
            if (misplaced.isEmpty() && hasItsEventLoops.test(tasks)) {
                return describe(tasks);
            }
            misplaced.forEach(task -> threads.tryMove(task.id(), coresOf(task, tasks)));
        }
        throw new AssemblyException(
                FailureKind.INVALID,
                "cannot set the threads' affinities: eventLoopCore=" + CpuList.join(eventLoopIds()) + " otherCores="
                        + CpuList.format(plan.others()) + " threads="
                        + misplaced.stream().map(Task::name).toList()
                        + "; allow sched_setaffinity on these cores, or use --profile laptop");
    }

    private Set<Integer> coresOf(final Task task, final List<Task> tasks) {
        if (isEventLoop(task)) {
            return members == null ? Set.of(coreOfGateway(task, tasks)) : task.cpus();
        }
        final boolean isPinnedBySetting = task.cpus().size() == 1 && configuredCores.containsAll(task.cpus());
        return isPinnedBySetting ? task.cpus() : plan.others();
    }

    /** The event loops of partitions all have the same name, so they get their cores in the order of their IDs. */
    private int coreOfGateway(final Task eventLoop, final List<Task> tasks) {
        final long earlier = tasks.stream()
                .filter(task -> isEventLoop(task) && task.id() < eventLoop.id())
                .count();
        return eventLoops.get((int) (earlier % eventLoops.size())).id();
    }

    private boolean isEventLoop(final Task task) {
        return members == null ? task.name().equals(Threading.EVENT_LOOP) : members.isEventLoop(task);
    }

    private List<Integer> eventLoopIds() {
        return eventLoops.stream().map(Cpu::id).toList();
    }

    private String describe(final List<Task> tasks) {
        final List<Task> others =
                tasks.stream().filter(task -> !isEventLoop(task)).toList();
        final Set<Integer> cpus =
                others.stream().flatMap(task -> task.cpus().stream()).collect(Collectors.toSet());
        final int running = tasks.size() - others.size();
        final String warning = running > eventLoops.size()
                ? "; " + running + " event loops share that core, so requests wait for time slices: give them "
                        + (running + 1) + " cores, or use --profile laptop"
                : "";
        return "affinities verified: eventLoopCore=" + CpuList.join(eventLoopIds()) + " isolated="
                + eventLoops.stream().allMatch(Cpu::isIsolated) + " otherCores=[" + CpuList.format(cpus)
                + "] otherThreads=" + others.size() + warning;
    }
}

package io.fencegate.app.cores;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.ConfigurationException;
import io.fencegate.app.config.Setting;
import io.fencegate.app.config.Settings;
import io.fencegate.app.config.ThreadsMode;
import io.fencegate.app.cores.ProcessThreads.Task;
import io.fencegate.storage.Threading;
import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.CorePlan;
import io.fencegate.tuning.cpu.CpuList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * {@code threads.mode=pinned}: puts the event loop on its core and every other thread of the process on the others. A
 * thread that starts later inherits the affinity of the one that starts it, and the event loop starts none.
 *
 * <p>The main thread.
 */
public final class Pinning {
    /** A thread that starts during a pass may inherit the old affinity, so passes repeat until one changes nothing. */
    private static final int PASSES_MAX = 20;

    private final CorePlan plan;
    private final Set<Integer> configuredCores = new TreeSet<>();

    private Pinning(final Configuration configuration, final CorePlan plan) {
        this.plan = plan;
        for (final Setting<List<Integer>> setting : List.of(Settings.DRIVER_CORES, Settings.SEQUENCER_CORES)) {
            if (configuration.get(setting).contains(plan.eventLoop().id())) {
                throw new ConfigurationException("the event loop's core cannot be shared: core="
                        + plan.eventLoop().id() + " " + setting.name() + "=" + configuration.text(setting)
                        + "; choose another core there or in threads.cores");
            }
            configuredCores.addAll(configuration.get(setting));
        }
    }

    /**
     * Plans the layout without applying it.
     *
     * @return empty unless {@code threads.mode=pinned}
     * @throws ConfigurationException if this host lacks the cores for the configuration
     */
    public static Optional<Pinning> of(final Configuration configuration) {
        return configuration.get(Settings.THREADS_MODE) == ThreadsMode.PINNED
                ? Optional.of(new Pinning(configuration, plan(configuration)))
                : Optional.empty();
    }

    /** Plans the layout for this host. The event loop gets the first of {@code threads.cores}, if that is set. */
    static CorePlan plan(final Configuration configuration) {
        final Optional<Integer> core = chosenCore(configuration);
        try {
            return CorePlan.of(new LinuxHost()::text, core);
        } catch (final IllegalArgumentException unusable) {
            throw new ConfigurationException(
                    unusable.getMessage() + "; make the cores available to the process, or use --profile laptop");
        }
    }

    private static Optional<Integer> chosenCore(final Configuration configuration) {
        final List<Integer> cores = configuration.get(Settings.THREADS_CORES);
        if (cores.size() > 1 && configuration.get(Settings.THREADS_MODE) != ThreadsMode.DEDICATED) {
            throw new ConfigurationException("threads.mode=pinned takes one core, the event loop's: threads.cores="
                    + configuration.text(Settings.THREADS_CORES) + "; list one core or leave it empty");
        }
        return cores.stream().findFirst();
    }

    /**
     * Moves the threads and reads their affinities back from the kernel. Call it after all components are launched.
     *
     * @return the verified affinities, as a message for the operator
     * @throws CommandException USAGE if a thread cannot be moved
     */
    public String apply() {
        return apply(true);
    }

    /**
     * Plans for a driver or a sequencer, which stays off the core that a pinned gateway with the same settings takes.
     *
     * @return empty unless {@code threads.mode=pinned} and this process has a choice of cores
     * @throws ConfigurationException if the settings for cores conflict
     */
    public static Optional<Pinning> besideGateway(final Configuration configuration) {
        if (configuration.get(Settings.THREADS_MODE) != ThreadsMode.PINNED) {
            return Optional.empty();
        }
        final Optional<Integer> core = chosenCore(configuration);
        final CorePlan plan;
        try {
            plan = CorePlan.of(new LinuxHost()::text, core);
        } catch (final IllegalArgumentException confinedByOperator) {
            return Optional.empty();
        }
        return Optional.of(new Pinning(configuration, plan));
    }

    /** Like {@link #apply()}, for a process without an event loop. */
    public String keepOffEventLoopCore() {
        return apply(false);
    }

    private String apply(final boolean hasEventLoop) {
        final ProcessThreads threads = new ProcessThreads();
        List<Task> misplaced = List.of();
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            final List<Task> tasks = threads.list();
            misplaced = tasks.stream()
                    .filter(task -> !task.cpus().equals(coresOf(task)))
                    .toList();
            if (misplaced.isEmpty() && tasks.stream().anyMatch(Pinning::isEventLoop) == hasEventLoop) {
                return describe(tasks);
            }
            misplaced.forEach(task -> threads.tryMove(task.id(), coresOf(task)));
        }
        throw new CommandException(
                ExitCode.USAGE,
                "cannot set the threads' affinities: eventLoopCore="
                        + plan.eventLoop().id() + " otherCores=" + CpuList.format(plan.others()) + " threads="
                        + misplaced.stream().map(Task::name).toList()
                        + "; allow sched_setaffinity on these cores, or use --profile laptop");
    }

    private Set<Integer> coresOf(final Task task) {
        if (isEventLoop(task)) {
            return Set.of(plan.eventLoop().id());
        }
        final boolean isPinnedBySetting = task.cpus().size() == 1 && configuredCores.containsAll(task.cpus());
        return isPinnedBySetting ? task.cpus() : plan.others();
    }

    private static boolean isEventLoop(final Task task) {
        return task.name().equals(Threading.LINE);
    }

    private String describe(final List<Task> tasks) {
        final List<Task> others =
                tasks.stream().filter(task -> !isEventLoop(task)).toList();
        final Set<Integer> cpus =
                others.stream().flatMap(task -> task.cpus().stream()).collect(Collectors.toSet());
        return "affinities verified: eventLoopCore=" + plan.eventLoop().id() + " isolated="
                + plan.eventLoop().isIsolated() + " otherCores=[" + CpuList.format(cpus) + "] otherThreads="
                + others.size();
    }
}

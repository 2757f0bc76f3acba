package io.fencegate.benchmarks.run;

import io.fencegate.assembly.threads.ProcessThreads;
import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.CorePlan;
import io.fencegate.tuning.cpu.CpuList;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Places this process's threads as the {@code pinned} profile does: those that serve requests on the event loop's core, and
 * all others elsewhere. Does nothing in a smoke run, without spinning, or where the profile cannot work.
 */
public final class PinnedLayout implements AutoCloseable {
    private final Optional<CorePlan> plan;
    private final ProcessThreads threads = new ProcessThreads();
    private Set<Integer> original;

    /** Plans for a run's effort and idle strategy, and moves no thread yet. */
    public PinnedLayout(final Run run) {
        plan = run.effort() == Effort.SMOKE || run.idling() != Idling.SPIN ? Optional.empty() : plan();
    }

    /** Moves the threads that exist now. The named ones get the event loop's core, and must not spin together. */
    public void apply(final String... serverNames) {
        plan.ifPresent(cores -> {
            final List<ProcessThreads.Task> tasks = threads.list();
            original = original == null ? tasks.get(0).cpus() : original;
            for (final ProcessThreads.Task task : tasks) {
                final boolean isServer = List.of(serverNames).contains(task.name());
                threads.tryMove(task.id(), isServer ? Set.of(cores.eventLoop().id()) : cores.others());
            }
        });
    }

    /**
     * Returns a command that keeps a program off a pinned server's core, as {@code fencegate plan} advises. If {@code
     * taskset} is null, the command is unchanged.
     */
    public static List<String> besideServer(final List<String> command, final Path taskset) {
        final List<String> confined = new ArrayList<>();
        if (taskset != null) {
            plan().ifPresent(cores ->
                    confined.addAll(List.of(taskset.toString(), "-c", CpuList.format(cores.others()))));
        }
        confined.addAll(command);
        return confined;
    }

    /** Gives the calling thread the event loop's core, and moves this process's other threads off it. */
    public static void takeEventLoopCore() {
        final CorePlan cores = CorePlan.of(new LinuxHost()::text, 1, List.of());
        final ProcessThreads threads = new ProcessThreads();
        threads.list().forEach(task -> threads.tryMove(task.id(), cores.others()));
        final int core = cores.eventLoop().id();
        if (!threads.tryMove(0, Set.of(core))) {
            throw new IllegalStateException("cannot set the thread's affinity: core=" + core);
        }
    }

    /** Restores the affinity. */
    @Override
    public void close() {
        if (original != null) {
            threads.list().forEach(task -> threads.tryMove(task.id(), original));
        }
    }

    private static Optional<CorePlan> plan() {
        try {
            return Optional.of(CorePlan.of(new LinuxHost()::text, 1, List.of()));
        } catch (final IllegalArgumentException unusable) {
            return Optional.empty();
        }
    }
}

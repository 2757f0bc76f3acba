package io.fencegate.assembly.threads;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.CpuList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The threads of this process as the kernel sees them, the JVM's own included, and their CPU affinity. Linux only. */
public final class ProcessThreads {
    private static final Path TASKS = Path.of("/proc/self/task");

    /**
     * One thread.
     *
     * @param id the kernel's thread id
     * @param name the first 15 characters of its name
     * @param cpus the cores on which it may run
     */
    public record Task(int id, String name, Set<Integer> cpus) {}

    private final LinuxHost host = new LinuxHost();

    /** Lists the threads, skipping any that exit meanwhile. */
    public List<Task> list() {
        try (Stream<Path> tasks = Files.list(TASKS)) {
            return tasks.flatMap(task -> read(task).stream()).toList();
        } catch (final IOException ex) {
            throw new AssemblyException(
                    FailureKind.INVALID, "cannot list this process's threads: dir=" + TASKS + "; is /proc mounted?");
        }
    }

    /**
     * Sets a thread's affinity.
     *
     * @param threadId 0 for the calling thread
     * @return false if the kernel refuses
     */
    public boolean tryMove(final int threadId, final Set<Integer> cpus) {
        final BitSet mask = new BitSet();
        cpus.forEach(mask::set);
        return CpuAffinity.trySet(threadId, mask);
    }

    private Optional<Task> read(final Path task) {
        final int id = Integer.parseInt(task.getFileName().toString());
        final String name = host.text(task + "/comm").orElse("");
        return host.text(task + "/status").flatMap(CpuList::allowedIn).map(cpus -> new Task(id, name, cpus));
    }
}

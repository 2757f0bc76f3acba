package io.fencegate.benchmarks.peers.usage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What some threads have used. The JIT compilers' threads count only in {@code compilerNs}. Immutable.
 *
 * @param wakeUps voluntary context switches
 * @param preemptions involuntary context switches
 */
public record ThreadUsage(long cpuNs, long compilerNs, long wakeUps, long preemptions) {
    private static final ThreadUsage NONE = new ThreadUsage(0, 0, 0, 0);

    /** Measures the threads of some processes in intervals. It misses those that end within one, and reports nothing outside Linux. */
    public static final class Meter {
        private final List<ProcessHandle> processes;
        private Map<Path, ThreadUsage> before;

        public Meter(final List<ProcessHandle> processes) throws IOException {
            this.processes = processes;
            before = ofThreads(processes);
        }

        /** Returns what was used since the last call, or since its creation. */
        public ThreadUsage read() throws IOException {
            final Map<Path, ThreadUsage> now = ofThreads(processes);
            ThreadUsage sum = NONE;
            for (final Map.Entry<Path, ThreadUsage> thread : now.entrySet()) {
                sum = sum.plusChange(before.getOrDefault(thread.getKey(), NONE), thread.getValue());
            }
            before = now;
            return sum;
        }
    }

    /** Returns the sum of the processes' proportional set sizes. */
    public static long pssKib(final List<ProcessHandle> processes) throws IOException {
        long sum = 0;
        for (final ProcessHandle process : processes) {
            sum += field(Files.readString(Path.of("/proc/" + process.pid(), "smaps_rollup")), "Pss");
        }
        return sum;
    }

    private ThreadUsage plusChange(final ThreadUsage from, final ThreadUsage to) {
        return new ThreadUsage(
                cpuNs + to.cpuNs - from.cpuNs,
                compilerNs + to.compilerNs - from.compilerNs,
                wakeUps + to.wakeUps - from.wakeUps,
                preemptions + to.preemptions - from.preemptions);
    }

    private static Map<Path, ThreadUsage> ofThreads(final List<ProcessHandle> processes) throws IOException {
        final Map<Path, ThreadUsage> usage = new HashMap<>();
        if (!Files.isDirectory(Path.of("/proc"))) {
            return usage;
        }
        for (final ProcessHandle process : processes) {
            try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid(), "task"))) {
                threads.forEach(thread -> ofThread(thread).ifPresent(used -> usage.put(thread, used)));
            }
        }
        return usage;
    }

    private static Optional<ThreadUsage> ofThread(final Path thread) {
        try {
            final String status = Files.readString(thread.resolve("status"));
            final long cpuNs =
                    Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
            if (status.contains("CompilerThre")) {
                return Optional.of(new ThreadUsage(0, cpuNs, 0, 0));
            }
            return Optional.of(new ThreadUsage(
                    cpuNs, 0, field(status, "voluntary_ctxt_switches"), field(status, "nonvoluntary_ctxt_switches")));
        } catch (final IOException ended) {
            return Optional.empty();
        }
    }

    private static long field(final String text, final String name) {
        final int start = text.indexOf("\n" + name + ":") + name.length() + 2;
        return Long.parseLong(text.substring(start).strip().split("\\s", 2)[0]);
    }
}

package io.fencegate.benchmarks.peers.usage;

import io.fencegate.benchmarks.peers.server.Programs;
import java.io.BufferedReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** Counts system calls with {@code perf}, which slows them. */
public final class SystemCalls {
    private static final String EVENT = "raw_syscalls:sys_enter";
    private static final String COUNTING = "counting";

    private SystemCalls() {}

    /**
     * Returns the processes' system calls per operation, or nothing if {@code perf} is missing or not permitted.
     *
     * @param operations runs them, and returns their number
     */
    public static Optional<Double> perOperation(final List<ProcessHandle> processes, final Callable<Long> operations)
            throws Exception {
        if (Programs.ofMachine().find("perf") == null) {
            return Optional.empty();
        }
        final String pids =
                processes.stream().map(process -> Long.toString(process.pid())).collect(Collectors.joining(","));
        // It counts for as long as this script runs.
        final String script = "echo " + COUNTING + "; cat";
        final Process perf = new ProcessBuilder(
                        "perf", "stat", "-x,", "-e", EVENT, "-p", pids, "--", "sh", "-c", script)
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = perf.inputReader()) {
            if (output.lines().noneMatch(COUNTING::equals)) {
                return Optional.empty();
            }
            final long count = operations.call();
            perf.getOutputStream().close();
            return output.lines()
                    .filter(line -> line.matches("\\d+,," + EVENT + ",.*"))
                    .map(line -> Double.parseDouble(line.split(",")[0]) / count)
                    .findFirst();
        } finally {
            perf.destroy();
        }
    }
}

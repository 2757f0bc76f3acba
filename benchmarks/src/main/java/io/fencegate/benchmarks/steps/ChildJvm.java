package io.fencegate.benchmarks.steps;

import io.fencegate.benchmarks.run.Run;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a class of this module in its own JVM, which never outlives the call. */
final class ChildJvm {
    private static final long DEADLINE_S = 300;
    private static final long LOOK_MS = 100;

    private ChildJvm() {}

    /**
     * Runs a main class to its end, and returns its last line of output, or null if the run was stopped.
     *
     * @param flags of the JVM, besides those with which this one opens modules
     * @throws IOException if it fails or times out
     */
    static String lineOf(final List<String> flags, final Class<?> program, final List<String> arguments, final Run run)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> flag.startsWith("--add-") || flag.startsWith("-Dchronicle."))
                .forEach(command::add);
        command.addAll(flags);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
        command.addAll(arguments);
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_S);
            while (!process.waitFor(LOOK_MS, TimeUnit.MILLISECONDS)) {
                if (run.isStopped()) {
                    return null;
                }
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IOException(
                            "the process did not exit: program=" + program.getSimpleName() + " seconds=" + DEADLINE_S);
                }
            }
            final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.exitValue() != 0 || said.isEmpty()) {
                throw new IOException("the process failed: program=" + program.getSimpleName() + " exitCode="
                        + process.exitValue() + " output=" + said);
            }
            return said.substring(said.lastIndexOf('\n') + 1);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}

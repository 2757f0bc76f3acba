package io.fencegate.benchmarks.steps;

import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.run.ProgramOutput;
import io.fencegate.benchmarks.run.Run;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Runs a class of this module in its own JVM, which never outlives the call. */
final class ChildJvm {
    private ChildJvm() {}

    /**
     * Runs a main class to its end, and returns its last line of output, or null if the run was stopped.
     *
     * @param flags of the JVM, besides those with which this one opens modules
     * @throws IOException if it fails or times out
     */
    static String lineOf(final List<String> flags, final Class<?> program, final List<String> arguments, final Run run)
            throws IOException {
        final List<String> command = Programs.ownJava(program, arguments.toArray(String[]::new));
        // The last flag wins, so these override the default heap size.
        command.addAll(command.indexOf("-cp"), flags);
        final Optional<ProgramOutput> output = ProgramOutput.of(new ProcessBuilder(command), run.stopped());
        if (output.isEmpty()) {
            return null;
        }
        return output.get()
                .checked(program.getSimpleName())
                .lines()
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new IOException(program.getSimpleName() + " printed nothing"));
    }
}

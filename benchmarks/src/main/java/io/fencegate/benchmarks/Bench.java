package io.fencegate.benchmarks;

import io.fencegate.app.RootCommand;
import io.fencegate.app.output.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The entry point of {@code ./fencegate bench}. The launcher passes {@code bench} as the first argument. */
@Command(name = "fencegate", description = "Fencegate benchmarks.")
public final class Bench extends RootCommand {
    private Bench() {}

    /** Runs a command, and exits with its code. */
    public static void main(final String[] args) {
        System.exit(run(Terminal.ofProcess(), args));
    }

    /** Runs {@code bench} with the arguments that follow that word, and returns the exit code. */
    public static int run(final Terminal terminal, final String... args) {
        return run(() -> commandLine(terminal), terminal, args);
    }

    static CommandLine commandLine(final Terminal terminal) {
        final Interruption interruption = new Interruption();
        final CommandLine bench = new CommandLine(new BenchCommand(terminal, Catalog::all, interruption))
                .addSubcommand(new PeersCommand(terminal, interruption));
        return new CommandLine(new Bench()).addSubcommand("bench", bench);
    }
}

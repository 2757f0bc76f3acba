package io.fencegate.app;

import io.fencegate.app.cli.Failures;
import io.fencegate.app.cli.NativeDirectory;
import io.fencegate.app.cli.Version;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ValueSyntax;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The base of the main classes that the launcher starts. The first argument names a subcommand, which is required.
 *
 * <p>Runs on the main thread.
 */
public abstract class RootCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    private boolean showVersion;

    protected RootCommand() {}

    @Override
    public final Integer call() {
        throw new ParameterException(spec.commandLine(), "no command was given");
    }

    /**
     * Runs the command that the arguments name, and reports any failure as a one-line message.
     *
     * @param commands builds the root command with its subcommands
     * @return the exit code
     */
    protected static int run(final Supplier<CommandLine> commands, final Terminal terminal, final String... args) {
        final Failures failures = new Failures(terminal);
        try {
            NativeDirectory.choose(terminal.environment());
            final CommandLine commandLine = commands.get();
            commandLine.getCommandSpec().versionProvider(() -> new String[] {"fencegate " + Version.number()});
            final int exitCode = commandLine
                    .registerConverter(Path.class, RootCommand::parsePath)
                    .setExpandAtFiles(false)
                    .setOut(terminal.outWriter())
                    .setErr(terminal.errWriter())
                    .setParameterExceptionHandler(failures)
                    .setExecutionExceptionHandler(failures)
                    .execute(args);
            if (exitCode == 0 && commandLine.isVersionHelpRequested() && !commandLine.isUsageHelpRequested()) {
                // Programs read standard output as a single line.
                commandLine.getErr().println("commit " + Version.commit());
                commandLine.getErr().flush();
            }
            return exitCode;
        } catch (final Throwable unexpected) {
            return failures.report(unexpected, false);
        }
    }

    private static Path parsePath(final String text) {
        try {
            return ValueSyntax.path(text);
        } catch (final IllegalArgumentException invalid) {
            throw new CommandLine.TypeConversionException(text + ": " + invalid.getMessage());
        }
    }
}

package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.PrintingCommand;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Settings;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Internal: the base of commands for the journal in a directory, or in a server's {@code --dir} and settings. */
public abstract class JournalDirectoryCommand extends PrintingCommand {
    @Spec
    private CommandSpec command;

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description =
                    "Journal directory, or the data directory that contains it; for audit and timeline, also a backup,"
                            + " or a directory of backups. Omit it to use the journal of the server with this --dir and --config.")
    private Path given;

    @Mixin
    private ConfigurationOptions options;

    protected JournalDirectoryCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        final ParseResult parsed = command.commandLine().getParseResult();
        if (given != null && !options.printOnly()) {
            return run(given);
        }
        // An unset shell variable in place of DIR must not select the default directory.
        if (!options.printOnly() && !parsed.hasMatchedOption("--dir") && !parsed.hasMatchedOption("--config")) {
            throw new CommandException(ExitCode.USAGE, "name the journal: pass DIR, or the server's --dir or --config");
        }
        return options.run(
                terminal(),
                json(),
                Map.of(),
                settings ->
                        run(settings.get(Settings.JOURNAL_DIRECTORY).orElseGet(() -> options.directory(terminal()))));
    }

    /** Does the command's work, and returns the exit code. It may throw the journal's exceptions. */
    protected abstract int execute(Path directory);

    /** Returns what an error says about the state that a failure leaves. */
    protected String outcomeOfFailure() {
        return "nothing was changed";
    }

    private int run(final Path directory) {
        return JournalErrors.explained(directory, outcomeOfFailure(), () -> execute(directory));
    }
}

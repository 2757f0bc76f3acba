package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code journal}: what is done to a journal beside its gateway. */
@Command(
        name = "journal",
        description = "Checkpoint, repair, trim, hash or import a journal.",
        footer = {
            "",
            "Example:",
            "  $ fencegate journal checkpoint ~/.local/state/fencegate",
            "",
            "Exit codes: those of the subcommand; 2 if none is given."
        })
public final class JournalCommand implements Callable<Integer> {
    @Mixin
    private OutputOptions output;

    /** The command. */
    public JournalCommand() {}

    @Override
    public Integer call() {
        throw new CommandException(ExitCode.USAGE, "journal needs a subcommand; see: fencegate journal --help");
    }
}

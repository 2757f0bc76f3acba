package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code fencegate journal checkpoint}: writes a checkpoint, so that the next start replays only later records. */
@Command(
        name = "checkpoint",
        description = {
            "Write a checkpoint to shorten the next gateway start.",
            "The checkpoint covers all records synced to disk, so the next start replays only"
                    + " later ones. The gateway may be running; it also writes checkpoints automatically."
                    + " If DIR holds several members, prints a line for each."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate journal checkpoint ~/.local/state/fencegate",
            "  checkpoint=1204 generation=3 resources=17",
            "",
            "Exit codes: 0 written, or already up to date; 2 invalid usage, no journal, a gateway is"
                    + " starting on it, or the checkpoint cannot be written;"
                    + " 4 the journal is damaged (nothing was changed)."
        })
public final class CheckpointCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private JournalLocation location;

    public CheckpointCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        return location.run(terminal, output.json(), this::execute);
    }

    private int execute() {
        GatewayDirectory.findJournals(location.directory()).forEach(journal -> print(write(journal)));
        return ExitCode.DONE.code();
    }

    private void print(final Checkpoint checkpoint) {
        terminal.print(
                output.json()
                        ? Json.text(Json.object()
                                .put("checkpoint", checkpoint.position())
                                .put("generation", checkpoint.generation())
                                .put("resources", checkpoint.resources()))
                        : "checkpoint=" + checkpoint.position() + " generation=" + checkpoint.generation()
                                + " resources=" + checkpoint.resources());
    }

    private Checkpoint write(final Path journal) {
        try {
            return JournalCheckpoint.write(journal, 0);
        } catch (final JournalForeignException | JournalInUseException refused) {
            throw new CommandException(ExitCode.USAGE, refused.getMessage());
        } catch (final UncheckedIOException failed) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot write the checkpoint; any previous one remains valid: dir=" + location.directory()
                            + " reason=" + FailureText.describe(failed));
        } catch (final JournalCorruptException corrupt) {
            throw new CommandException(
                    ExitCode.VIOLATION,
                    corrupt.getMessage() + "; nothing was changed; see: fencegate audit --verify "
                            + location.directory());
        }
    }
}

package io.fencegate.app.journal;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.recovery.Checkpoint;
import java.nio.file.Path;
import picocli.CommandLine.Command;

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
public final class CheckpointCommand extends JournalDirectoryCommand {

    public CheckpointCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute(final Path directory) {
        GatewayDirectory.findJournals(directory).forEach(journal -> print(JournalCheckpoint.write(journal, 0)));
        return ExitCode.DONE.code();
    }

    private void print(final Checkpoint checkpoint) {
        print(Json.object()
                .put("checkpoint", checkpoint.position())
                .put("generation", checkpoint.generation())
                .put("resources", checkpoint.resources()));
    }
}

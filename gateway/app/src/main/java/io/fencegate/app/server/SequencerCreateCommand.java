package io.fencegate.app.server;

import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.role.Creation;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code fencegate sequencer create}: lets a new sequencer form. */
@Command(
        name = "create",
        description = {
            "Declare a sequencer new; run once, on the host of node 0.",
            "Takes that node's --dir, before or after the nodes start. Without this command, nodes with empty"
                    + " directories only wait for a log to copy. Never put it into a unit or a start script."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate sequencer create --dir /var/lib/fencegate",
            "",
            "Exit codes: 0 the sequencer may form; 1 the directory already has a sequencer; 2 invalid usage or"
                    + " configuration, or an unusable directory."
        })
public final class SequencerCreateCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    public SequencerCreateCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        return options.run(terminal, output.json(), Map.of(), configuration -> {
            final Path directory = options.directory(terminal);
            new Creation(directory).request();
            terminal.print(CreateCommand.requested(directory, output.json()));
            terminal.printNotice("the sequencer forms once all its nodes run, and this is the directory of node 0");
            return ExitCode.DONE.code();
        });
    }
}

package io.fencegate.app.server;

import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.plan.Preset;
import picocli.CommandLine.Command;

/** {@code fencegate driver}: runs an Aeron media driver. */
@Command(
        name = "driver",
        description = {
            "Run an Aeron media driver.",
            "A gateway and its clients on this host share the driver. Runs until Ctrl-C or SIGTERM."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate driver --dir /var/lib/fencegate",
            "",
            "Exit codes: 0 stopped by Ctrl-C or SIGTERM; 2 invalid usage or configuration, not enough"
                    + " shared memory, or directory in use; 5 internal error; 6 its shared memory was deleted;"
                    + ServerCommand.FORCED_EXIT
        })
public final class DriverCommand extends ServerCommand {
    public DriverCommand(final Terminal terminal) {
        super(terminal, Preset.DRIVER);
    }
}

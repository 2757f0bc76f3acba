package io.fencegate.app.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfiguredCommand;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.init.HostBootstrap;
import io.fencegate.assembly.role.Creation;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code fencegate server create}: lets a new deployment form, whichever commands run its servers. */
@Command(
        name = "create",
        description = {
            "Declare a deployment new; run once, on its first host.",
            "With separate roles, that is the host of sequencer node 0. Takes that server's --dir and settings, before"
                    + " or after the servers start. Without this command, servers with empty directories only wait"
                    + " for others to copy from. Never put it into a unit or a start script."
        },
        footer = {
            "",
            "Example, on the host a:",
            "  $ fencegate server create --members a,b,c --dir /var/lib/fencegate",
            "",
            "Exit codes: 0 the cluster may form; 1 this host already belongs to a cluster; 2 invalid usage or"
                    + " configuration, this is not the first host, or an unusable directory."
        })
public final class CreateCommand extends ConfiguredCommand {

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OwnHost host;

    public CreateCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Map<String, String> flags() {
        return cluster.flags();
    }

    @Override
    protected int execute(final Configuration configuration) {
        final Path directory = directory();
        if (configuration.get(Settings.CLUSTER_MEMBERS).isEmpty()) {
            new Creation(directory).request();
        } else if (host.index(configuration, terminal()) == 0) {
            new HostBootstrap(configuration, directory, 0).request();
        } else {
            throw new CommandException(
                    ExitCode.USAGE,
                    "a cluster is created on its first host: run this command on "
                            + configuration.get(Settings.SEQUENCER_MEMBERS).get(0));
        }
        print(Json.object().put("state", "REQUESTED").put("dir", directory.toString()));
        terminal().printNotice("the cluster forms once all its servers run, the first of them with this directory");
        return ExitCode.DONE.code();
    }
}

package io.fencegate.app.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.init.HostBootstrap;
import io.fencegate.codecs.text.NameText;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code fencegate server create}: lets a new cluster form. */
@Command(
        name = "create",
        description = {
            "Declare a cluster new; run once, on its first host.",
            "Takes the server's --dir and members, before or after the servers start. The cluster forms once all its"
                    + " hosts run. Without this command, hosts with empty directories only wait for a cluster to"
                    + " copy from. Never put it into a unit or a start script."
        },
        footer = {
            "",
            "Example, on the host a:",
            "  $ fencegate server create --members a,b,c --dir /var/lib/fencegate",
            "",
            "Exit codes: 0 the cluster may form; 1 this host already belongs to a cluster; 2 invalid usage or"
                    + " configuration, this is not the first host, or an unusable directory."
        })
public final class CreateCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OwnHost host;

    public CreateCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        return options.run(terminal, output.json(), cluster.flags(), this::execute);
    }

    private int execute(final Configuration configuration) {
        if (host.index(configuration, terminal) != 0) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "a cluster is created on its first host: run this command on "
                            + configuration.get(Settings.SEQUENCER_MEMBERS).get(0));
        }
        final Path directory = options.directory(terminal);
        new HostBootstrap(configuration, directory, 0).request();
        terminal.print(requested(directory, output.json()));
        terminal.printNotice("the cluster forms once fencegate server runs on all its hosts");
        return ExitCode.DONE.code();
    }

    /** Returns the line that confirms a request. */
    static String requested(final Path directory, final boolean isJson) {
        return isJson
                ? Json.text(Json.object().put("state", "REQUESTED").put("dir", directory.toString()))
                : NameText.printable("REQUESTED dir=" + directory);
    }
}

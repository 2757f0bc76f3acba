package io.fencegate.app.server;

import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.secret.SealKeyFile;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;

/** The base of the commands that change a running cluster's hosts. */
abstract class ChangeCommand implements Callable<Integer> {
    /** The last paragraph of their help. */
    static final String EXIT_CODES = "Exit codes: 0 done, now or before; 1 refused; 2 invalid usage or configuration;"
            + " 3 a host did not respond or is not ready: start it, and run the command again.";

    private final Terminal terminal;
    private final String result;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    @Mixin
    private ClusterOptions cluster;

    /** {@code result} is the first word of the line that reports success. */
    ChangeCommand(final Terminal terminal, final String result) {
        this.terminal = terminal;
        this.result = result;
    }

    /**
     * Makes the change, and returns the new list.
     *
     * @param known the hosts that the settings name, which may be none or outdated
     */
    abstract HostList change(ControlClient client, List<String> known, Consumer<String> progress);

    @Override
    public final Integer call() {
        return options.run(terminal, output.json(), cluster.flags(), this::execute);
    }

    /** Parses an argument with 1, 3 or 5 hosts. */
    static List<String> hostsOf(final String label, final String text) {
        try {
            if (text.isBlank()) {
                throw new IllegalArgumentException("expected a host");
            }
            return ClusterSettings.parseMembers(text);
        } catch (final IllegalArgumentException invalid) {
            throw new ConfigurationException(label + " is invalid: " + invalid.getMessage());
        }
    }

    private int execute(final Configuration configuration) {
        final SealKeyFile file = SealKeyFile.configured(configuration)
                .orElseThrow(() -> new ConfigurationException(
                        "pass --secret with the cluster's secret file, or a host's --config"));
        final HostList list = change(
                ControlClient.ofCommand(file, ClusterSecret.fingerprint(configuration)),
                configuration.get(Settings.CLUSTER_MEMBERS),
                terminal::printNotice);
        terminal.print(
                output.json()
                        ? Json.text(Json.object().put("state", result).put("members", list.membersText()))
                        : result + " members=" + list.membersText());
        return ExitCode.DONE.code();
    }
}

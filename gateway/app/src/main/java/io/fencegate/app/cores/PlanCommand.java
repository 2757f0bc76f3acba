package io.fencegate.app.cores;

import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.ThreadsMode;
import io.fencegate.assembly.threads.Pinning;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate plan}: proposes a core layout. */
@Command(
        name = "plan",
        description = {
            "Propose a core layout for the pinned profile.",
            "Reads this host's SMT siblings, NUMA nodes, isolated cores and cpuset, and prints"
                    + " settings, systemd affinity and kernel arguments. Changes nothing."
                    + " For a replicated gateway, each member on this host gets a core."
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate plan",
            "  $ fencegate plan --set threads.cores=1",
            "",
            "Exit codes: 0 success; 2 invalid usage, or too few usable cores."
        })
public final class PlanCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    @Option(names = "--gateways", paramLabel = "N", description = "Plan for fencegate up --gateways N.")
    private String gateways;

    @Option(names = "--members", paramLabel = "HOSTS", description = "Plan for fencegate server --members HOSTS.")
    private String members;

    public PlanCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        final Map<String, String> flags = new HashMap<>();
        if (gateways != null) {
            flags.put(Settings.GATEWAY_NODES.name(), gateways);
        }
        if (members != null) {
            flags.put(Settings.CLUSTER_MEMBERS.name(), members);
        }
        return options.allowMembers().run(terminal, output.json(), flags, this::execute);
    }

    private int execute(final Configuration configuration) {
        final boolean keepsProfile = configuration.get(Settings.THREADS_MODE) == ThreadsMode.PINNED
                && ClusterSettings.isUnset(configuration, Settings.THREADS_MODE);
        final PlanReport report = new PlanReport(
                Pinning.plan(configuration), configuration, keepsProfile ? options.profileName(terminal) : "pinned");
        terminal.print(output.json() ? Json.text(report.json()) : report.text());
        return ExitCode.DONE.code();
    }
}

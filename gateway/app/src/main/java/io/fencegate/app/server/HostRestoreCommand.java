package io.fencegate.app.server;

import io.fencegate.app.backup.RestoreNotices;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.Durations;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.restore.ClusterRestore;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.codecs.text.NameText;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate server restore}: lets a new cluster form with the data of a lost one. */
@Command(
        name = "restore",
        description = {
            "Restore a lost cluster; run once, on one host, in place of create.",
            "Copies and verifies the journal, and sets a token floor, so that no earlier ticket is accepted again. The"
                    + " host's old data is set aside. Then start all hosts, the others with empty directories. The"
                    + " cluster gets the old access rules and limits, and grants nothing until the old leases have"
                    + " ended. It may have other hosts, and another size. If the command is interrupted, run it again."
        },
        footer = {
            "",
            "Examples, from a backup and from this host's own data:",
            "  $ fencegate server restore /backup/fencegate --members a,b,c --secret cluster.secret",
            "  $ fencegate server restore /srv/fg --dir /srv/fg --config fencegate.properties",
            "",
            "Exit codes: 0 restored; 1 a host of the old cluster is running; 2 invalid usage or configuration, no"
                    + " backup or journal, a directory is in use, the clock is wrong, or the disk is full; 4 the source is damaged."
        })
public final class HostRestoreCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OwnHost host;

    @Parameters(
            paramLabel = "SOURCE",
            description = "The TARGET of fencegate backup for the newest backup, one backup, or the data directory of a"
                    + " surviving host, which may be --dir.")
    private Path source;

    @Option(
            names = "--grant-delay",
            paramLabel = "TIME",
            description = "How long the cluster grants nothing. Default: a minute more than the longest"
                    + " possible TTL of 24h. Pass the longest TTL that the lost cluster has granted, plus the time that a"
                    + " holder needs to stop. fencegate sequencer grant-delay changes it later.")
    private String grantDelay;

    public HostRestoreCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        return options.run(terminal, output.json(), cluster.flags(), this::execute);
    }

    private int execute(final Configuration configuration) {
        final OptionalLong given = grantDelay == null
                ? OptionalLong.empty()
                : OptionalLong.of(Durations.read("--grant-delay", grantDelay, 0).toMillis());
        if (Settings.heldFeatureLevel(configuration).isPresent()) {
            throw new ConfigurationException(
                    "remove sequencer.feature.level on all hosts: a restored cluster cannot go back to an earlier release");
        }
        final int node = host.index(configuration, terminal);
        SealKeyFile.configured(configuration)
                .orElseThrow(() -> new ConfigurationException("pass --secret with the cluster's secret file. If that is"
                        + " lost too, create a new one with: fencegate server secret FILE"))
                .all();
        final ClusterRestore.Result result = new ClusterRestore(
                        configuration, options.directory(terminal), node, new TerminalListener(terminal))
                .run(source.toAbsolutePath().normalize(), given);
        print(result);
        result.doubt().map(RestoreNotices::ofDoubt).ifPresent(terminal::printNotice);
        terminal.printNotice(RestoreNotices.ofDelay(result.grantDelayMs()));
        if (!result.hasRules()) {
            terminal.printNotice("warning: the source lacks the sequencer's access rules and limits, so only the"
                    + " operator has rights. Once the cluster runs, add them by hand, or from a backup with: fencegate"
                    + " restore BACKUP --rules-only");
        }
        terminal.printNotice("the cluster forms once fencegate server runs on all its hosts; the others must start with"
                + " empty directories");
        return ExitCode.DONE.code();
    }

    private void print(final ClusterRestore.Result result) {
        final String rules = result.hasRules() ? "restored" : "missing";
        final ObjectNode json = Json.object()
                .put("state", "RESTORED")
                .put("source", result.source().toString())
                .put("position", result.position())
                .setAll(Json.exact("floor", result.floor()))
                .put("grantDelayMs", result.grantDelayMs())
                .put("rules", rules)
                .put("complete", result.doubt().isEmpty());
        terminal.print(
                output.json()
                        ? Json.text(json)
                        : NameText.printable("RESTORED source=" + result.source() + " position=" + result.position()
                                + " floor=" + result.floor() + " grantDelayMs=" + result.grantDelayMs() + " rules="
                                + rules + (result.doubt().isEmpty() ? "" : " complete=false")));
    }
}

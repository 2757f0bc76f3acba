package io.fencegate.app.server;

import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ConfiguredCommand;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.NodeChoice;
import io.fencegate.app.lifecycle.DiskGuard;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.Durations;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.init.Preparation;
import io.fencegate.assembly.registry.Site;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate init}: prepares the directory of a gateway or member, and exits. */
@Command(
        name = "init",
        description = {
            "Prepare a gateway's directory; safe before every start.",
            "Takes the gateway's --dir and settings. In an empty directory, it creates a journal if the sequencer"
                    + " knows of none for the partition. An existing journal is registered, but needs no running"
                    + " sequencer. A member without a journal copies it from the others when it starts."
                    + " 'fencegate up' needs no init."
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate init --dir /var/lib/fencegate --config gateway.properties",
            "  $ fencegate init --node hostname --dir /var/lib/fencegate --config gateway.properties",
            "  $ fencegate init --replace --dir /var/lib/fencegate --config gateway.properties",
            "",
            "Exit codes: 0 the gateway may start; 1 refused (the journal is lost, a copy or rolled back, the partition has another"
                    + " gateway, or the login lacks rights); 2 invalid usage or configuration, or an unusable directory;"
                    + " 3 the sequencer is unreachable or too old; 4 with --floor, the journal is damaged."
        })
public final class InitCommand extends ConfiguredCommand {

    @Option(
            names = "--node",
            paramLabel = "I",
            converter = NodeChoice.Converter.class,
            description =
                    "Prepare member I of a replicated gateway, counting from 0 in gateway.members." + NodeChoice.HELP)
    private NodeChoice node;

    @Mixin
    private FloorOption floor;

    @Option(
            names = "--replace",
            description = "Make this directory the partition's journal, although it was lost, copied, rolled back or"
                    + " replaced. Gets a new token floor, so holders need new leases, and stops the other gateway."
                    + " For a member, starts a new cluster from its journal.")
    private boolean replaces;

    @Mixin
    private CheckWaitOption checkWait;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "5m",
            description =
                    "How long to wait for the sequencer if the directory is empty, or with --replace. Default: 5m.")
    private String waitText;

    public InitCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute(final Configuration configuration) {
        ConfigurationOptions.warnAboutVariables(configuration, terminal());
        final Duration wait = Durations.read("--wait", waitText, 1);
        final OptionalInt index = node == null
                ? OptionalInt.empty()
                : OptionalInt.of(node.index(configuration, Settings.GATEWAY_MEMBERS, terminal()));
        final Site site = new Site(configuration, directory(), index).requireValid();
        index.ifPresent(member -> awaitSpace(site, member));
        print(
                site,
                Preparation.run(
                        site,
                        floor.floor(configuration, replaces),
                        replaces,
                        wait,
                        checkWait.duration(),
                        new TerminalListener(terminal())));
        return ExitCode.DONE.code();
    }

    /** A unit whose {@code init} failed again and again would not be started any more. */
    private void awaitSpace(final Site site, final int member) {
        new DiskGuard(List.of(DataDisks.beforeMember(site.directory(), member)))
                .awaitSpace(
                        pauseMs -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs)),
                        terminal()::printNotice);
    }

    private void print(final Site site, final Preparation.Result result) {
        final ObjectNode json = Json.object()
                .put("state", result.state().name())
                .put("partition", site.partition().toString());
        result.journalId().ifPresent(id -> json.put("journalId", HexFormat.of().toHexDigits(id)));
        print(json.put("registered", result.isRegistered())
                .put("journal", site.journal().toString()));
    }
}

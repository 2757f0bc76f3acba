package io.fencegate.app.backup;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.ClientCommand;
import io.fencegate.app.request.Durations;
import io.fencegate.app.server.ClusterOptions;
import io.fencegate.app.server.OwnHost;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.registry.NewFloor;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.restore.Restore;
import io.fencegate.assembly.restore.RestoreInfo;
import io.fencegate.assembly.restore.RestoreTarget;
import io.fencegate.assembly.restore.RulesChange;
import io.fencegate.assembly.secret.RoleSealing;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.checkin.TokenFloors;
import io.fencegate.journal.Floor;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import io.fencegate.transport.link.Sealing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate restore}: rebuilds a cluster, the directory of {@code up}, or a gateway beside its sequencer. */
@Command(
        name = "restore",
        description = {
            "Restore a lost cluster or gateway; run once, on one host.",
            "Takes that server's --dir and settings. Verifies and copies the journal, and sets a token floor, so that no"
                    + " earlier ticket is accepted again. Then start all servers, the others with empty directories. If"
                    + " the command is interrupted, run it again.",
            "With cluster.members, or as 'server restore', it rebuilds the whole cluster, on any hosts. Otherwise it"
                    + " restores a gateway, and takes the floor from the sequencer. The old data of a host or a member is"
                    + " set aside; a single gateway's journal directory must be empty. Member 0 of a replicated gateway gets"
                    + " the journal, unless --node names another.",
            "A new sequencer gets the old access rules and limits, and grants nothing until the old leases have ended."
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate restore /backup/fencegate --dir /srv/fg --config fg.properties",
            "  $ fencegate restore /backup/fencegate --drill --dir /tmp/drill",
            "  $ fencegate restore /backup/fencegate --rules-only --credentials root.login",
            "",
            "Exit codes: 0 restored; 1 a server of the old cluster is running, or the sequencer refuses or has other"
                    + " rules; 2 invalid usage, no backup or journal, a directory is in use or not empty, the floor is too"
                    + " low, the clock is wrong, or the disk is full; 3 sequencer unreachable; 4 the source is damaged."
        })
public final class RestoreCommand extends ClientCommand {
    private final boolean isOfServer;

    @Parameters(
            paramLabel = "SOURCE",
            description = "The TARGET of fencegate backup for the newest backup, or one backup. For a cluster or a"
                    + " replicated gateway, also a surviving data directory, which may be --dir.")
    private Path source;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OwnHost host;

    @Option(
            names = "--grant-delay",
            paramLabel = "TIME",
            description =
                    "How long a new sequencer grants nothing. Default: a minute more than the longest possible TTL"
                            + " of 24h. Pass the longest TTL that the lost one has granted, plus the time that a holder needs to"
                            + " stop. fencegate sequencer grant-delay changes it later.")
    private String grantDelay;

    @Option(
            names = "--floor",
            paramLabel = "TOKEN",
            description = "A gateway's token floor, if no sequencer can be asked: a token above all that were issued.")
    private String floor;

    @Option(
            names = "--rules-only",
            description = "Restore only the sequencer's access rules and limits, unless it has others. The gateway may"
                    + " keep running.")
    private boolean isRulesOnly;

    @Option(
            names = "--drill",
            description = "Restore a copy for a trial with fencegate up. It serves reads, refuses every token, and can"
                    + " never replace the real gateway. Needs no sequencer.")
    private boolean isDrill;

    private Sealing sealing = Sealing.NONE;

    public RestoreCommand(final Terminal terminal) {
        this(terminal, false);
    }

    private RestoreCommand(final Terminal terminal, final boolean isOfServer) {
        super(terminal, Target.SEQUENCER);
        this.isOfServer = isOfServer;
    }

    /** Returns {@code server restore}, which also rebuilds a cluster whose settings lack {@code cluster.members}. */
    public static CommandLine ofServer(final Terminal terminal) {
        final CommandLine command = new CommandLine(new RestoreCommand(terminal, true));
        command.getCommandSpec().usageMessage().hidden(true);
        return command;
    }

    @Override
    protected Map<String, String> flags() {
        return cluster.flags();
    }

    @Override
    protected void prepare() {
        if (isRulesOnly && (floor != null || grantDelay != null)) {
            throw usage("--rules-only restores no journal, so it takes neither --floor nor --grant-delay");
        }
        if (isDrill && (isRulesOnly || floor != null || grantDelay != null)) {
            throw usage("--drill takes neither --floor, --grant-delay nor --rules-only");
        }
    }

    @Override
    protected Sealing sealing() {
        return sealing;
    }

    @Override
    protected int run(final Configuration settings, final Path directory) {
        // The directory counts as it is before the restore.
        sealing = RoleSealing.ofCommand(settings, directory, settings.get(Settings.CLIENT_SEQUENCER_ENDPOINTS));
        final SurvivingSequencer sequencer =
                new SurvivingSequencer(settings, directory, hasSequencer(), terminal(), this::withClient);
        final RulesRestore rules = new RulesRestore(sequencer, this::principal, terminal());
        if (isRulesOnly) {
            return rules.runAlone(source, json());
        }
        final RestoreTarget target = targetOf(settings, directory, sequencer);
        final Restore.Result result = new Restore(target, new TerminalListener(terminal()))
                .run(source.toAbsolutePath().normalize());
        switch (target) {
            case RestoreTarget.Host _ -> printHost(result, target.grantDelayMs().orElseThrow());
            case RestoreTarget.Gateway _ ->
                printGateway(result, target.site(), isDrill ? RulesChange.Result.NONE : rules.runAfter(result));
        }
        result.doubt()
                .ifPresent(
                        doubt -> terminal().printNotice("warning: the source may lack acknowledged writes: " + doubt));
        target.grantDelayMs().ifPresent(this::explainDelay);
        if (target.site().isMember()) {
            terminal()
                    .printNotice("the cluster forms once all its servers run; this is member "
                            + target.site().member() + ", and the others must start with empty directories");
        }
        return ExitCode.DONE.code();
    }

    @Override
    protected int execute(final FencegateClient client) {
        throw new IllegalStateException("run() connects for each step that needs the sequencer");
    }

    private RestoreTarget targetOf(
            final Configuration settings, final Path directory, final SurvivingSequencer sequencer) {
        if (isDrill) {
            return new RestoreTarget.Gateway(
                    new Site(settings, directory, OptionalInt.empty()),
                    new Floor(TokenFloors.UNREACHABLE),
                    NewFloor::fromClock,
                    OptionalLong.empty());
        }
        final OptionalLong delayMs = grantDelay == null
                ? OptionalLong.empty()
                : OptionalLong.of(Durations.read("--grant-delay", grantDelay, 0).toMillis());
        if (isOfServer || !settings.get(Settings.CLUSTER_MEMBERS).isEmpty()) {
            return new RestoreTarget.Host(hostOf(settings, directory), delayMs);
        }
        // Without its settings, a host would pass for the directory of up. Separate roles name their sequencer.
        if ((sequencer.isLost() || sequencer.isInDirectory()) && RestoreInfo.isOfHost(directory)) {
            throw usage("this directory belongs to a host of fencegate server: dir=" + directory
                    + "; pass the host's --config, or its --members and --secret");
        }
        if (delayMs.isPresent() && !sequencer.isLost()) {
            throw usage("--grant-delay is for a new sequencer, but this restores only a gateway; give a rebuilt"
                    + " sequencer the setting sequencer.grant.delay");
        }
        return new RestoreTarget.Gateway(
                new Site(settings, directory, host.member(settings, terminal())),
                floor == null
                        ? Floor.NOT_GIVEN
                        : new Floor(
                                floor.contains("/")
                                        ? Formats.parseToken(floor)
                                        : Formats.parseNumber("--floor", floor)),
                journals -> sequencer.floorOf(journals, keyFile()),
                sequencer.isLost()
                        ? OptionalLong.of(delayMs.orElse(LeaseSettings.GRANT_DELAY_SAFE_MS))
                        : OptionalLong.empty());
    }

    private Site hostOf(final Configuration settings, final Path directory) {
        if (floor != null) {
            throw usage("a restored cluster takes its token floor from the clock; leave out --floor");
        }
        if (Settings.heldFeatureLevel(settings).isPresent()) {
            throw usage(
                    "remove sequencer.feature.level on all hosts: a restored cluster cannot go back to an earlier release");
        }
        final int node = host.index(settings, terminal());
        SealKeyFile.configured(settings)
                .orElseThrow(
                        () -> usage("pass --secret with the cluster's secret file. If that is lost too, create a new"
                                + " one with: fencegate server secret FILE"))
                .all();
        return new Site(settings, directory, OptionalInt.of(node));
    }

    private void printHost(final Restore.Result result, final long delayMs) {
        final String rules = result.rules().isEmpty() ? "missing" : "restored";
        printResult(
                result,
                "source",
                Json.object()
                        .put("state", "RESTORED")
                        .put("grantDelayMs", delayMs)
                        .put("rules", rules),
                " grantDelayMs=" + delayMs + " rules=" + rules);
        if (result.rules().isEmpty()) {
            terminal()
                    .printNotice("warning: the source lacks the sequencer's access rules and limits, so only the"
                            + " operator has rights. Once the cluster runs, add them by hand, or from a backup with: fencegate"
                            + " restore BACKUP --rules-only");
        }
    }

    private void printGateway(final Restore.Result result, final Site site, final RulesChange.Result rules) {
        printResult(
                result,
                "backup",
                RulesRestore.withOutcomes(
                        Json.object().put("journal", site.journal().toString()), rules),
                " journal=" + site.journal() + rules.text());
    }

    private void printResult(
            final Restore.Result result, final String sourceName, final ObjectNode moreJson, final String moreText) {
        final ObjectNode json = Json.object()
                .put(sourceName, result.source().toString())
                .put("position", result.position())
                .setAll(Json.exact("floor", result.floor()))
                .setAll(moreJson)
                .put("complete", result.doubt().isEmpty());
        final String text = "RESTORED " + sourceName + "=" + result.source() + " position=" + result.position()
                + " floor=" + result.floor() + moreText + (result.doubt().isEmpty() ? "" : " complete=false");
        print(json, text);
    }

    private void explainDelay(final long delayMs) {
        final String delay =
                Duration.ofMillis(delayMs).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
        terminal()
                .printNotice(
                        delayMs == 0
                                ? "the new sequencer grants at once, so all earlier holders must have stopped"
                                : "the new sequencer grants nothing for its first " + delay
                                        + ", because earlier holders may still work."
                                        + " If you know that their leases end sooner, run this once it is up: fencegate sequencer"
                                        + " grant-delay TIME");
    }

    private static CommandException usage(final String message) {
        return new CommandException(ExitCode.USAGE, message);
    }
}

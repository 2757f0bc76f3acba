package io.fencegate.app.demo;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.tuning.Profile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate demo}: runs the paused-client scenario with real processes. */
@Command(
        name = "demo",
        description = {
            "Show how fencing stops a paused client's late write.",
            "Runs real processes on this host and needs no configuration."
                    + " Client A is paused until its lease expires, client B takes over, and A resumes and tries"
                    + " to write. The demo then checks the outcome."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate demo --keep /tmp/demo",
            "",
            "Exit codes: 0 all properties held; 2 invalid usage; 3 a demo process failed;"
                    + " 4 a property was violated."
        })
public final class DemoCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description = "Run in this new or empty directory, and keep the journal and logs afterwards.")
    private Path keep;

    @Option(names = "--unfenced", description = "Use storage that does not check tokens, and show the corrupted file.")
    private boolean unfenced;

    @Option(
            names = "--replicated",
            description = "Use three gateway members, and kill the leader and delete its data while a client writes.")
    private boolean replicated;

    @Option(
            names = "--takeover",
            description = "Keep a ledger in a log, and let a hot standby take over from the paused leader.")
    private boolean takeover;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Profile of the demo's servers: laptop (default), pinned or server.")
    private String profile;

    public DemoCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (replicated && unfenced) {
            throw new CommandException(ExitCode.USAGE, "--replicated cannot be combined with --unfenced; choose one");
        }
        if (takeover && (replicated || unfenced)) {
            throw new CommandException(
                    ExitCode.USAGE, "--takeover cannot be combined with --replicated or --unfenced; choose one");
        }
        // Fails before any process starts if the profile needs cores that this host lacks.
        final Configuration configuration = Configuration.of(
                Settings.all(),
                List.of(Settings.profile(System.getProperty("fencegate.profile", Profile.DEFAULT_NAME))));
        final int gateways = replicated ? ReplicatedScenario.MEMBERS : 1;
        final Configuration servers =
                configuration.with(Map.of(Settings.GATEWAY_NODES, Integer.toString(gateways)), "the demo");
        Pinning.of(Plan.of(Preset.UP, servers, Path.of("")));
        final DemoReport report = new DemoReport(terminal, output.json());
        try (LocalDeployment deployment = LocalDeployment.open(keep, "fencegate-demo-")) {
            if (unfenced) {
                new UnfencedScenario(deployment, report).run();
            } else if (replicated) {
                new ReplicatedScenario(deployment, report).run();
            } else if (takeover) {
                new TakeoverScenario(deployment, report).run();
            } else {
                new FencedScenario(deployment, report).run();
            }
        }
        return end(report).code();
    }

    private ExitCode end(final DemoReport report) {
        final boolean held = report.allHeld();
        report.blankLine();
        if (output.json()) {
            terminal.print(Json.text(Json.object()
                    .put("checks", report.checks())
                    .set("broken", Json.strings(report.broken()))
                    .put("held", held)));
        } else if (!held) {
            terminal.print("BROKEN: " + String.join("; ", report.broken()));
        } else if (unfenced) {
            terminal.print("A lock alone did not protect the file. The same scenario with fencing: fencegate demo");
        } else if (replicated || takeover) {
            terminal.print("All " + report.checks() + " properties held.");
        } else {
            terminal.print("All " + report.checks()
                    + " properties held. Without fencing the same scenario corrupts the file:"
                    + " fencegate demo --unfenced");
        }
        if (keep != null) {
            terminal.printNotice("kept dir=" + keep + "; inspect it with: fencegate audit " + keep);
        }
        return held ? ExitCode.DONE : ExitCode.VIOLATION;
    }
}

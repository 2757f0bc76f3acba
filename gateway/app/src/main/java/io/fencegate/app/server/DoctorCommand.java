package io.fencegate.app.server;

import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.threads.EventLoops;
import io.fencegate.tuning.Doctor;
import io.fencegate.tuning.Finding;
import io.fencegate.tuning.Health;
import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.Profile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code fencegate doctor}: checks this host against a tuning profile. */
@Command(
        name = "doctor",
        description = {
            "Check this host and the settings, and suggest fixes.",
            "Checks the JVM, CPUs, memory, socket buffers, journal volume and time sources against the selected"
                    + " profile. Warns of settings that are unfit for production: unsynced writes, and no retention,"
                    + " seal key or logins. Give it the server's settings. It changes nothing."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate doctor --profile server",
            "",
            "Exit codes: 0 no check failed (warnings are possible);"
                    + " 1 the profile cannot run on this host; 2 invalid usage."
        })
public final class DoctorCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    @Mixin
    private ClusterOptions cluster;

    public DoctorCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        return options.allowMembers().run(terminal, output.json(), cluster.flags(), this::execute);
    }

    private int execute(final Configuration settings) {
        final Path directory = options.directory(terminal);
        final boolean hasMembers = !settings.get(Settings.GATEWAY_MEMBERS).isEmpty();
        final boolean lacksSettings = !hasMembers && GatewayDirectory.holdsSeparateMember(directory);
        final List<Finding> findings = new ArrayList<>(checkHost(settings, hasMembers || lacksSettings));
        findings.addAll(
                lacksSettings
                        ? List.of(DeploymentChecks.unknownSettings(directory))
                        : new DeploymentChecks(settings).run(new LinuxHost()::text));
        boolean failed = false;
        for (final Finding finding : findings) {
            failed |= finding.health() == Health.FAIL;
            if (output.json()) {
                terminal.print(Json.text(Json.object()
                        .put("check", finding.check())
                        .put("health", finding.health().name())
                        .put("found", finding.found())
                        .put("why", finding.why())
                        .put("mend", finding.fix())));
            } else {
                terminal.print(String.format("%-4s  %-16s  %s", finding.health(), finding.check(), finding.found()));
                if (finding.health() != Health.OK) {
                    terminal.print("      why:  " + finding.why());
                    terminal.print("      fix:  " + finding.fix());
                }
            }
        }
        return (failed ? ExitCode.REFUSED : ExitCode.DONE).code();
    }

    private List<Finding> checkHost(final Configuration settings, final boolean isMember) {
        final Profile profile = Profile.named(options.profileName(terminal));
        final int eventLoops = EventLoops.ofHost(settings).count();
        final Path directory = options.directory(terminal);
        return isMember
                ? Doctor.runForMembers(
                        effectiveProfile(profile.forMember(), settings),
                        eventLoops,
                        GatewayDirectory.member(directory, 0).getParent())
                : Doctor.run(
                        effectiveProfile(profile, settings), eventLoops, DataDirectory.journalOf(settings, directory));
    }

    /** Returns the profile with the user's thread and core settings applied. */
    private static Profile effectiveProfile(final Profile profile, final Configuration configuration) {
        final Map<String, String> values = profile.values();
        for (final Setting<?> setting : List.of(
                Settings.THREADS_MODE,
                Settings.THREADS_IDLE,
                Settings.THREADS_CORES,
                Settings.DRIVER_CORES,
                Settings.SEQUENCER_IDLE)) {
            values.put(setting.name(), configuration.text(setting).toLowerCase(Locale.ROOT));
        }
        return profile.withValues(values::get);
    }
}

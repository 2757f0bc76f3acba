package io.fencegate.app.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Failures;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.lifecycle.DiskGuard;
import io.fencegate.app.lifecycle.ProcessHalt;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.AsyncOutput;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.ServerLog;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.proxy.ProxyServer;
import io.fencegate.app.stat.ProcessMetrics;
import io.fencegate.app.stat.StatusPorts;
import io.fencegate.assembly.Host;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.LogFormat;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.ThreadsMode;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.host.HostProxy;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.ControlGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.event.Level;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base of commands that run a {@link Host} until Ctrl-C or SIGTERM. A subclass has only the options of its preset.
 * This class starts the host, prints a READY line with its endpoints on standard output, tends it, and closes it.
 *
 * <p>Runs on the main thread.
 */
public abstract class ServerCommand implements Callable<Integer> {
    /** The last exit code in the help of every server. */
    static final String FORCED_EXIT = " 143 stopped by a second signal or early in start-up, or stopping timed out.";

    private static final long CHECK_INTERVAL_MS = 1000;

    private final Terminal terminal;
    private final Preset preset;
    private final String role;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    @Option(names = "--attached", hidden = true, description = "Exit when standard input is closed.")
    private boolean attached;

    private List<String> listedHosts;

    protected ServerCommand(final Terminal terminal, final Preset preset) {
        this.terminal = terminal;
        this.preset = preset;
        role = preset.command();
    }

    @Override
    public final Integer call() {
        if (preset == Preset.SERVER || preset == Preset.GATEWAY) {
            options.allowMembers();
        }
        final Configuration given = options.read(terminal, List.of(), flags());
        listedHosts = given.get(Settings.CLUSTER_MEMBERS);
        return options.run(terminal, output.json(), withDefaults(given, options.directory(terminal)), this::execute);
    }

    /** Applies the defaults that depend on the command or on its data directory. */
    protected Configuration withDefaults(final Configuration configuration, final Path directory) {
        return configuration;
    }

    /** Returns the command's own flags, by setting name. */
    protected Map<String, String> flags() {
        return Map.of();
    }

    /** Adds the command's options that are no settings. */
    protected Plan withOptions(final Plan plan) {
        return plan;
    }

    /** Runs when the host has started, before the READY line. */
    protected void onStarted(final Plan plan) {
        // Only up has something to add.
    }

    protected final Terminal terminal() {
        return terminal;
    }

    /** Returns the flags that were given. {@code values} has null for one that was not. */
    static Map<String, String> given(final List<Setting<?>> settings, final String... values) {
        final Map<String, String> flags = new HashMap<>();
        for (int i = 0; i < values.length; i++) {
            if (values[i] != null) {
                flags.put(settings.get(i).name(), values[i]);
            }
        }
        return flags;
    }

    private int execute(final Configuration configuration) {
        final LogFormat format = configuration.get(Settings.LOG_FORMAT);
        final ServerLog log = ServerLog.open(terminal.err(), format);
        try {
            ConfigurationOptions.warnAboutVariables(configuration, terminal);
            run(withOptions(Plan.of(preset, configuration, options.directory(terminal))));
            return ExitCode.DONE.code();
        } catch (final AssemblyException failed) {
            return logOrThrow(CommandException.of(failed), format);
        } catch (final CommandException failed) {
            return logOrThrow(failed, format);
        } finally {
            log.close();
        }
    }

    /** In a log in JSON, the error is a log line too, unless {@code --json} asks for the form of other commands. */
    private int logOrThrow(final CommandException failed, final LogFormat format) {
        if (format == LogFormat.TEXT || output.json()) {
            throw failed;
        }
        ServerLog.write(Level.ERROR, Failures.withRemedy(failed.getMessage(), terminal));
        return failed.exitCode().code();
    }

    private void run(final Plan plan) {
        try (ShutdownSignal shutdown = ShutdownSignal.install()) {
            if (attached) {
                shutdown.requestAtEndOf(terminal.in());
            }
            checkMachine(plan);
            if (plan.configuration().get(Settings.THREADS_MODE) == ThreadsMode.PINNED) {
                // A member's event loop logs its changes of leadership, and must not start the thread that prints them.
                AsyncOutput.keepThread();
            }
            final Components components = new Components(shutdown::isRequested, new TerminalListener(terminal));
            try {
                serve(shutdown, plan, components);
            } catch (final Components.StoppedException ended) {
                terminal.printNotice(role + " was stopped during start-up");
            }
        }
        ServerLog.writeLater(Level.INFO, role + " has stopped");
    }

    private void checkMachine(final Plan plan) {
        // For a user without an entry in /etc/passwd, the JVM's home directory is "?".
        if (!plan.directory().isAbsolute()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "there is no default data directory, because this user has no home directory;"
                            + " pass --dir, or set XDG_STATE_HOME");
        }
        final ControlGroup group = new ControlGroup(new LinuxHost()::text);
        ResourceLimits.check(
                        plan.configuration(),
                        preset,
                        group,
                        Runtime.getRuntime().maxMemory())
                .forEach(warning -> ServerLog.writeLater(Level.WARN, warning));
    }

    private void serve(final ShutdownSignal shutdown, final Plan plan, final Components components) {
        final Configuration configuration = plan.configuration();
        final Host host = new Host(plan, listedHosts, components);
        final DiskGuard disks = new DiskGuard(DataDisks.of(plan));
        try (ProcessMetrics metrics = ProcessMetrics.start(configuration, plan.directory(), role, components);
                StatusPorts status = new StatusPorts(configuration, metrics, plan.ownAddresses(), host::statusFields);
                components) {
            DataDirectory.requireNoBackup(plan.directory());
            final Optional<HostProxy> proxy = ProxyServer.of(plan, components);
            components.add(ProcessHalt.explainWith(disks));
            metrics.reportFullDiskWhile(disks::isWaiting);
            disks.awaitSpace(
                    pauseMs -> components.pause(Duration.ofMillis(pauseMs)),
                    notice -> ServerLog.writeLater(Level.WARN, notice));
            final ServerEndpoints endpoints = disks.start(() -> {
                try (Progress _ = Progress.start(terminal, role + " is still starting")) {
                    return host.start(proxy, status::report);
                }
            });
            onStarted(plan);
            metrics.onStarted(endpoints);
            status.onStarted(endpoints);
            printReady(endpoints);
            tend(shutdown, components);
        }
    }

    /** The run loop, and then the steps that precede the close. */
    private void tend(final ShutdownSignal shutdown, final Components components) {
        while (!components.isStopRequested() && !shutdown.await(CHECK_INTERVAL_MS)) {
            components.runChecks();
            components.runTasks();
        }
        ServerLog.writeLater(Level.INFO, role + " is stopping");
        while (!components.drain()) {
            shutdown.restartTimeout();
            components.runChecks();
        }
    }

    private void printReady(final ServerEndpoints endpoints) {
        final ObjectNode json = Json.object().put("role", role).put("state", "READY");
        final StringBuilder text = new StringBuilder("READY role=").append(role);
        endpoints.values().forEach((name, value) -> {
            json.put(name, value);
            text.append(' ').append(name).append('=').append(value);
        });
        terminal.print(output.json() ? Json.text(json) : text.toString());
    }
}

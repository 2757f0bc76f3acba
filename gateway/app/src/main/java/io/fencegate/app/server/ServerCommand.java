package io.fencegate.app.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Failures;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.lifecycle.DataDisk;
import io.fencegate.app.lifecycle.DiskGuard;
import io.fencegate.app.lifecycle.ProcessHalt;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.AsyncOutput;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.ServerLog;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.stat.ProcessMetrics;
import io.fencegate.app.stat.StatusPorts;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.LogFormat;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.ThreadsMode;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.ControlGroup;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.slf4j.event.Level;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base of commands that run a server until Ctrl-C or SIGTERM. It launches the components in order, prints a READY
 * line with their endpoints on standard output, and closes them in reverse order.
 *
 * <p>Runs on the main thread.
 */
public abstract class ServerCommand implements Callable<Integer> {
    /** The last exit code in the help of every server. */
    static final String FORCED_EXIT = " 143 stopped by a second signal or early in start-up, or stopping timed out.";

    private static final long CHECK_INTERVAL_MS = 1000;

    private final Terminal terminal;
    private final String role;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    @Option(names = "--attached", hidden = true, description = "Exit when standard input is closed.")
    private boolean attached;

    /**
     * Creates the command.
     *
     * @param role its name in the READY line and the log
     */
    protected ServerCommand(final Terminal terminal, final String role) {
        this.terminal = terminal;
        this.role = role;
    }

    @Override
    public final Integer call() {
        if (role.equals("server") || role.equals("gateway")) {
            options.allowMembers();
        }
        final Configuration given = options.read(terminal, List.of(), flags());
        return options.run(terminal, output.json(), withDefaults(given, options.directory(terminal)), this::execute);
    }

    /** Applies the defaults that depend on the command or on its data directory. */
    protected Configuration withDefaults(final Configuration configuration, final Path directory) {
        return configuration;
    }

    private int execute(final Configuration configuration) {
        final LogFormat format = configuration.get(Settings.LOG_FORMAT);
        final ServerLog log = ServerLog.open(terminal.err(), format);
        try {
            ConfigurationOptions.warnAboutVariables(configuration, terminal);
            run(configuration);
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

    private void run(final Configuration configuration) {
        try (ShutdownSignal shutdown = ShutdownSignal.install()) {
            if (attached) {
                shutdown.requestAtEndOf(terminal.in());
            }
            checkHost(configuration);
            if (configuration.get(Settings.THREADS_MODE) == ThreadsMode.PINNED) {
                // A member's event loop logs its changes of leadership, and must not start the thread that prints them.
                AsyncOutput.keepThread();
            }
            final Components components = new Components(shutdown::isRequested, new TerminalListener(terminal));
            try {
                beforeListening(configuration, components);
                serve(shutdown, configuration, components);
            } catch (final Components.StoppedException ended) {
                terminal.printNotice(role + " was stopped during start-up");
            }
        }
        ServerLog.writeLater(Level.INFO, role + " has stopped");
    }

    private void checkHost(final Configuration configuration) {
        // For a user without an entry in /etc/passwd, the JVM's home directory is "?".
        if (!options.directory(terminal).isAbsolute()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "there is no default data directory, because this user has no home directory;"
                            + " pass --dir, or set XDG_STATE_HOME");
        }
        final ControlGroup group = new ControlGroup(new LinuxHost()::text);
        ResourceLimits.check(configuration, role, group, Runtime.getRuntime().maxMemory())
                .forEach(warning -> ServerLog.writeLater(Level.WARN, warning));
    }

    /**
     * Launches the server's components and adds them to {@code components}.
     *
     * @param directory the data directory
     * @return the client settings that reach the server
     */
    protected abstract ServerEndpoints launch(Configuration configuration, Path directory, Components components);

    /** Returns the command's own flags, by setting name. */
    protected abstract Map<String, String> flags();

    protected final Terminal terminal() {
        return terminal;
    }

    /** Returns the UDP addresses at which clients reach this process's servers, if the settings determine them. */
    protected List<String> ownAddresses(final Configuration configuration) {
        return List.of();
    }

    /** Returns fields of the status report that take the place of those from the settings. Any thread. */
    Map<String, String> statusFields() {
        return Map.of();
    }

    /** Returns the disks of this process's sequencer nodes and gateway members. */
    List<DataDisk> disks(final Configuration configuration, final Path directory) {
        return List.of();
    }

    /** Makes the checks, and waits for the addresses, that the ports for health and status need. */
    protected void beforeListening(final Configuration configuration, final Components components) {
        // Most commands have none.
    }

    private void serve(final ShutdownSignal shutdown, final Configuration configuration, final Components components) {
        final DiskGuard disks = new DiskGuard(disks(configuration, options.directory(terminal)));
        try (ProcessMetrics metrics =
                        ProcessMetrics.start(configuration, options.directory(terminal), role, components);
                StatusPorts status =
                        new StatusPorts(configuration, metrics, ownAddresses(configuration), this::statusFields);
                components) {
            DataDirectory.requireNoBackup(options.directory(terminal));
            components.add(ProcessHalt.explainWith(disks));
            metrics.reportFullDiskWhile(disks::isWaiting);
            disks.awaitSpace(
                    pauseMs -> {
                        shutdown.await(pauseMs);
                        components.checkDuringStartUp();
                    },
                    notice -> ServerLog.writeLater(Level.WARN, notice));
            final ServerEndpoints endpoints = disks.start(() -> launchWithProgress(configuration, components));
            metrics.onStarted(endpoints);
            status.onStarted(endpoints);
            printReady(endpoints);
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
    }

    private ServerEndpoints launchWithProgress(final Configuration configuration, final Components components) {
        final Progress progress = Progress.start(terminal, role + " is still starting");
        try {
            return launch(configuration, options.directory(terminal), components);
        } finally {
            progress.close();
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

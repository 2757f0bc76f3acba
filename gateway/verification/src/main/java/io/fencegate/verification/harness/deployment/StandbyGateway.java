package io.fencegate.verification.harness.deployment;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.lifecycle.ProcessHalt;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.journal.Floor;
import io.fencegate.storage.Gateway;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A gateway whose JVM starts in advance and begins to serve on command, so that a test with a thousand kills does not wait
 * for JVM start-up.
 */
final class StandbyGateway {
    /** Printed when the JVM is up. */
    static final String STANDBY = "standby";

    /** Printed, with the gateway's report, when it serves. */
    static final String READY = "READY";

    /** The command to create a journal. */
    static final String NEW = "new ";

    /** The command to open an existing journal. */
    static final String OLD = "old ";

    /** The command to create a journal, and then to exit. */
    static final String REHEARSAL = "rehearsal ";

    private StandbyGateway() {}

    /**
     * Starts the gateway at the first line of standard input, which is a command and a journal, and stops it when the input
     * ends.
     *
     * @param args the data directory, the media driver's directory, and settings as {@code name=value}
     * @throws IOException if standard input cannot be read
     */
    public static void main(final String[] args) throws IOException {
        ProcessHalt.haltOnUncaughtException();
        final List<String> settings = new ArrayList<>(Arrays.asList(args).subList(2, args.length));
        System.out.println(STANDBY);
        final String line = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        if (line == null) {
            return;
        }
        final Floor floor = line.startsWith(OLD) ? Floor.NOT_GIVEN : Floor.NOTHING_LOST;
        settings.add(Settings.JOURNAL_DIRECTORY.name() + "=" + line.substring(line.indexOf(' ') + 1));
        try (ShutdownSignal lifetime = ShutdownSignal.install();
                Components assembly =
                        new Components(lifetime::isRequested, new TerminalListener(Terminal.ofProcess()))) {
            lifetime.requestAtEndOf(System.in);
            serve(
                    Configuration.of(Settings.own(), List.of(Source.texts("laboratory", settings))),
                    floor,
                    args,
                    assembly);
            if (!line.startsWith(REHEARSAL)) {
                lifetime.await();
            }
        } catch (final AssemblyException refused) {
            ProcessHalt.halt(ExitCode.of(refused.kind()), "the gateway does not start:", refused);
        }
    }

    private static void serve(
            final Configuration configuration, final Floor floor, final String[] args, final Components assembly) {
        final Optional<SealKeyFile> keys = SealKeyFile.configured(configuration);
        final Gateway gateway = Gateways.launch(configuration, Path.of(args[0]), args[1], keys, floor, assembly);
        System.out.println(READY + " " + gateway.report());
    }
}

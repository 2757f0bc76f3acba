package io.fencegate.verification.harness.server;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.process.ProcessHalt;
import io.fencegate.assembly.process.ShutdownSignal;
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
    /** The JVM is up; the gateway has not begun. */
    static final String STANDBY = "standby";

    /** What it serves with follows. */
    static final String READY = "READY";

    /** The journal is to be begun. */
    static final String NEW = "new ";

    /** The journal was served before. */
    static final String OLD = "old ";

    /** The journal is to be begun, and then the process ends by itself. */
    static final String REHEARSAL = "rehearsal ";

    private StandbyGateway() {}

    /**
     * Begins at the first line of standard input, and ends in good order when that ends. The line names the journal, behind
     * a word that says whether it is to be begun.
     *
     * @param args folder of the system, folder of the media driver, and settings as {@code name=value}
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
        final Floor floor = line.startsWith(OLD) ? Floor.UNTOLD : Floor.NONE;
        settings.add(Settings.JOURNAL_DIRECTORY.name() + "=" + line.substring(line.indexOf(' ') + 1));
        try (ShutdownSignal lifetime = ShutdownSignal.install();
                Components assembly = new Components(lifetime::isRequested)) {
            lifetime.requestAtEndOf(System.in);
            serve(
                    Configuration.of(Settings.own(), List.of(Source.texts("laboratory", settings))),
                    floor,
                    args,
                    assembly);
            if (!line.startsWith(REHEARSAL)) {
                lifetime.await();
            }
        } catch (final CommandException refused) {
            ProcessHalt.halt(refused.exitCode(), "the gateway does not start:", refused);
        }
    }

    private static void serve(
            final Configuration configuration, final Floor floor, final String[] args, final Components assembly) {
        final Optional<SealKeyFile> keys = SealKeyFile.configured(configuration);
        final Gateway gateway =
                Gateways.launch(configuration, Path.of(args[0]), args[1], keys, floor, Terminal.ofProcess(), assembly);
        System.out.println(READY + " " + gateway.report());
    }
}

package io.fencegate.app.backup;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.NewFloor;
import io.fencegate.assembly.restore.RestoredUp;
import io.fencegate.assembly.role.StoppedSequencer;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.FencegateClient;
import io.fencegate.journal.Floor;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * The sequencer beside a gateway that is restored: one that runs elsewhere, that of a stopped {@code up}, or none.
 *
 * @param directory the gateway's data directory
 * @param isNamed whether the settings or the endpoints file name a sequencer
 */
record SurvivingSequencer(
        Configuration settings, Path directory, boolean isNamed, Terminal terminal, Connector connector) {
    /** Runs an action with a client of the sequencer, or throws {@link CommandException}. */
    interface Connector {
        <T> T run(Configuration settings, Function<FencegateClient, T> action);
    }

    /** Returns whether there is none, so that the next {@code up} starts a new one. */
    boolean isLost() {
        return !isNamed && !isExternal() && !StoppedSequencer.isIn(settings, RestoredUp.homeOf(directory));
    }

    /** Returns whether the directory has the sequencer of {@code up}, which must then be stopped for a restore. */
    boolean isInDirectory() {
        return StoppedSequencer.isIn(settings, PartitionDirectories.outerOf(directory));
    }

    /** Gets a token floor. The clock gives one only if the seal key shows that this is the lost directory of {@code up}. */
    Floor floorOf(final NewFloor journals, final SealKeyFile keys) {
        if (isInDirectory() && !isExternal()) {
            return call(settings, true, client -> journals.from(client, "", keys));
        }
        if (isNamed) {
            final String endpoints = settings.get(Settings.CLIENT_SEQUENCER_ENDPOINTS);
            return call(settings, false, client -> journals.from(client, endpoints, keys));
        }
        final Path home = RestoredUp.homeOf(directory);
        if (!isExternal() && StoppedSequencer.isLost(settings, home)) {
            terminal.printNotice(NewFloor.ESTIMATE);
            return journals.fromClock();
        }
        throw new CommandException(
                ExitCode.USAGE,
                "there is no sequencer to get a token floor from; name one with --sequencer, or pass --floor with a token"
                        + " above all that were issued before"
                        + (isExternal()
                                ? ""
                                : ". If the whole directory of fencegate up was lost, put its key back as "
                                        + DataDirectory.sealKey(home) + ", and run this again"));
    }

    /**
     * Returns the result of an action with a client.
     *
     * @param starts whether to run the sequencer in the directory for it
     */
    <T> T call(final Configuration client, final boolean starts, final Function<FencegateClient, T> action) {
        if (!starts && !isNamed) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE, "no sequencer is known; start it, or name it with --config or --sequencer");
        }
        try (Components components = new Components(() -> false, new TerminalListener(terminal))) {
            return connector.run(
                    starts
                            ? StoppedSequencer.launch(settings, PartitionDirectories.outerOf(directory), components)
                            : client,
                    action);
        }
    }

    private boolean isExternal() {
        return settings.get(Settings.TOKENS_ISSUER).isExternal();
    }
}

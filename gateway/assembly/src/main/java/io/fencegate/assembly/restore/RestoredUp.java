package io.fencegate.assembly.restore;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The file {@code sequencer.lost}, which marks a directory of {@code up} that was restored without its sequencer. The
 * holders of the lost one may still work, so a new one must outwait their leases.
 *
 * <p>Stateless and thread-safe.
 */
public final class RestoredUp {
    private static final String NAME = "sequencer.lost";

    private RestoredUp() {}

    /** Marks a data directory that exists. */
    public static void mark(final Path directory) {
        DataDirectory.mark(directory, NAME);
    }

    /** Adds the grant delay that covers every lease, if the directory is marked and the operator has given none. */
    public static Configuration withGrantDelay(final Configuration configuration, final Path directory) {
        final boolean isDefault =
                Configuration.DEFAULT_ORIGIN.equals(configuration.origin(Settings.SEQUENCER_GRANT_DELAY));
        return isDefault && Files.exists(directory.resolve(NAME))
                ? configuration.with(
                        Map.of(Settings.SEQUENCER_GRANT_DELAY, LeaseSettings.GRANT_DELAY_SAFE_MS + "ms"), "the restore")
                : configuration;
    }
}

package io.fencegate.assembly.restore;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The file {@code sequencer.lost}, which marks a directory of {@code up} that was restored without its sequencer. The
 * holders of the lost one may still work, so a new one must outwait their leases. The file has that delay in
 * milliseconds. If it cannot be read, the longest delay applies.
 *
 * <p>Stateless and thread-safe.
 */
public final class RestoredUp {
    private static final String NAME = "sequencer.lost";

    private RestoredUp() {}

    /** Returns the directory of {@code up} that has a gateway's. One that was lost has no record of its partitions. */
    public static Path homeOf(final Path gateway) {
        return PartitionDirectories.indexOf(gateway).isPresent() ? gateway.getParent() : gateway;
    }

    static void mark(final Path gateway, final long delayMs) throws IOException {
        new JournalDirectory(homeOf(gateway)).make();
        SyncedFile.replace(homeOf(gateway).resolve(NAME), delayMs + "\n");
    }

    /** Adds the restore's grant delay, if the directory is marked and the operator has given none. */
    public static Configuration withGrantDelay(final Configuration configuration, final Path directory) {
        final boolean isDefault =
                Configuration.DEFAULT_ORIGIN.equals(configuration.origin(Settings.SEQUENCER_GRANT_DELAY));
        return isDefault && Files.exists(directory.resolve(NAME))
                ? configuration.with(Map.of(Settings.SEQUENCER_GRANT_DELAY, delayMs(directory) + "ms"), "the restore")
                : configuration;
    }

    private static long delayMs(final Path directory) {
        try {
            return Integer.parseUnsignedInt(
                    FileCopy.readStart(directory.resolve(NAME), Long.SIZE).strip());
        } catch (final IOException | NumberFormatException unknown) {
            return LeaseSettings.GRANT_DELAY_SAFE_MS;
        }
    }
}

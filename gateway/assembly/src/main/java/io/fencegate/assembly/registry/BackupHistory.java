package io.fencegate.assembly.registry;

import io.fencegate.assembly.output.FailureText;
import io.fencegate.journal.JournalExtent;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.RestoreRecord;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Internal: what a series of backups knows about the tokens after one of them. A file that cannot be used causes only a
 * warning, because a restore must work from a read-only or partly damaged series.
 *
 * <p>Runs on the main thread.
 */
public final class BackupHistory {
    private final Path backup;
    private final Consumer<String> notices;

    /** {@code backup} is the directory of the one that is restored. */
    public BackupHistory(final Path backup, final Consumer<String> notices) {
        this.backup = backup.toAbsolutePath().normalize();
        this.notices = notices;
    }

    /** Records a restore's floor in every backup of the series, since the next attempt may choose another. */
    public void record(final long floor) {
        IOException failure = null;
        for (final Path each : series()) {
            try {
                RestoreRecord.raise(each, floor);
            } catch (final IOException unwritable) {
                failure = unwritable;
            }
        }
        if (failure != null) {
            notices.accept("warning: cannot record this restore beside the backup: reason="
                    + FailureText.describe(failure) + "; make a new backup soon, because restoring this one again"
                    + " without this sequencer may grant the same tokens again");
        }
    }

    /** Returns the highest floor of an earlier restore or fence of a newer backup, or 0. */
    long tokenLater() {
        try {
            return Math.max(RestoreRecord.read(backup), fenceOfNewer());
        } catch (final IOException unusable) {
            warnIgnored(unusable);
            return fenceOfNewer();
        }
    }

    private long fenceOfNewer() {
        final List<Path> series = series();
        for (final Path newer : series.subList(0, series.indexOf(backup))) {
            try {
                return JournalExtent.of(Backups.journalOf(newer)).fenceHighest();
            } catch (final JournalCorruptException | JournalForeignException | UncheckedIOException unusable) {
                warnIgnored(unusable);
            }
        }
        return 0;
    }

    /** Returns the backup and the others beside it, the newest first. */
    private List<Path> series() {
        final Path root = backup.getParent();
        try {
            final List<Path> all = root != null && Files.isReadable(root) ? new Backups(root).newestFirst() : List.of();
            return all.contains(backup) ? all : List.of(backup);
        } catch (final IOException unusable) {
            warnIgnored(unusable);
            return List.of(backup);
        }
    }

    private void warnIgnored(final Exception cause) {
        notices.accept("warning: the token floor leaves out what cannot be read: " + FailureText.describe(cause));
    }
}

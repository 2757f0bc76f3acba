package io.fencegate.assembly.restore;

import io.fencegate.assembly.report.FailureText;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.journal.JournalExtent;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.Manifest;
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
 * What a series of backups knows about the tokens after one of them. A file that cannot be used is left
 * out, because a restore must work from a read-only or partly damaged series.
 *
 * <p>Runs on the main thread.
 */
final class BackupHistory {
    /** A trial with an enormous {@code --floor} must not make the real restore use up the tokens. */
    static final long GIVEN_FLOOR_RECORDED_MAX = 1L << 62;

    private final Path backup;
    private final Consumer<String> notices;

    /** {@code backup} is the directory of the one that is restored. */
    BackupHistory(final Path backup, final Consumer<String> notices) {
        this.backup = backup.toAbsolutePath().normalize();
        this.notices = notices;
    }

    /** Records a restore's floor in every backup of the series, since the next attempt may choose another. */
    void record(final long floor) {
        for (final Path each : series()) {
            try {
                RestoreRecord.raise(each, floor);
            } catch (final IOException readOnly) {
                // The next restore is above this one by the clock. The record only helps if that is set back.
            }
        }
    }

    /** Returns when the backup was made, since the Unix epoch, or 0 if that is unknown. */
    long timeMs() {
        try {
            return Manifest.read(backup).timeMs();
        } catch (final IOException unusable) {
            warnIgnored(unusable);
            return 0;
        }
    }

    /** Returns the highest floor of an earlier restore, or fence or floor of a newer backup, or 0. */
    long tokenLater() {
        final List<Path> series = series();
        final int index = series.indexOf(backup);
        long highest = tokenOfNewest(series.subList(0, index));
        // This backup may have been read-only or absent when a restore was recorded.
        for (final Path each : series.subList(0, index + 1)) {
            try {
                highest = Math.max(highest, RestoreRecord.read(each));
            } catch (final IOException unusable) {
                warnIgnored(unusable);
            }
        }
        return highest;
    }

    /** A backup from just after a restore has that restore's floor, but no fence above it. */
    private long tokenOfNewest(final List<Path> newestFirst) {
        for (final Path newer : newestFirst) {
            try {
                final Path journal = Backups.journalOf(newer);
                final long fence = JournalExtent.of(journal).fenceHighest();
                final long floor = JournalIdentity.storedFloor(journal);
                return floor < GIVEN_FLOOR_RECORDED_MAX || BoundFloor.is(floor) ? Math.max(fence, floor) : fence;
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

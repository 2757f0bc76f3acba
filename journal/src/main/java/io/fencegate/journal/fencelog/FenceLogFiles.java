package io.fencegate.journal.fencelog;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.CheckpointSteps;
import io.fencegate.journal.recovery.EntrySource;
import io.fencegate.journal.recovery.EntryView;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * Reads the current checkpoint and the fence log files after it, sequentially and without changing them.
 *
 * <p>Not thread-safe.
 */
public final class FenceLogFiles implements EntrySource, AutoCloseable {
    private final JournalDirectory directory;
    private final long numberFirst;
    private final CheckpointFile checkpoint;
    private final List<FenceLogFileReader> files;
    private CheckpointUpgrade upgrade;
    private int index;
    private long fileStartOffset;
    private long endOffset;
    private boolean isAfterDefect;
    private String file;

    private FenceLogFiles(
            final JournalDirectory directory,
            final long numberFirst,
            final CheckpointFile checkpoint,
            final List<FenceLogFileReader> files) {
        this.directory = directory;
        this.numberFirst = numberFirst;
        this.checkpoint = checkpoint;
        this.files = files;
        file = checkpoint.file();
        upgrade = checkpoint.hasOffsets() ? null : new CheckpointUpgrade(directory, checkpoint);
        fileStartOffset = checkpoint.checkpoint().entryOffset();
        endOffset = fileStartOffset;
    }

    /**
     * Opens the files, positioned before the first resource. The gateway may be running.
     *
     * @throws JournalForeignException if there is no checkpoint, or a file is not in a supported format
     * @throws JournalCorruptException if a header is damaged or a file is missing
     * @throws UncheckedIOException if a file cannot be read
     */
    public static FenceLogFiles open(final JournalDirectory directory) {
        while (true) {
            final List<Long> checkpoints = directory.checkpoints();
            if (checkpoints.isEmpty()) {
                throw new JournalForeignException(directory.root().toString(), "there is no checkpoint");
            }
            final long number = checkpoints.getLast();
            try {
                return open(directory, number);
            } catch (final NoSuchFileException e) {
                // Retry only if the checkpoint was replaced meanwhile, which removes the older files.
                if (directory.checkpoints().equals(checkpoints)) {
                    throw new JournalCorruptException(e.getFile(), 0, "a file of the fence log is missing");
                }
            } catch (final IOException e) {
                throw new UncheckedIOException("fence log cannot be read: directory=" + directory.root(), e);
            }
        }
    }

    private static FenceLogFiles open(final JournalDirectory directory, final long number) throws IOException {
        final CheckpointFile checkpoint = CheckpointFile.open(directory.checkpoint(number));
        final List<FenceLogFileReader> files = new ArrayList<>();
        try {
            final List<Long> numbers = directory.fenceLogs();
            final long last = numbers.isEmpty() ? number : numbers.getLast();
            for (long i = number; i <= Math.max(last, number); i++) {
                files.add(FenceLogFileReader.open(directory.fenceLog(i)));
            }
            for (final FenceLogFileReader log : files) {
                if (log.journalId() != checkpoint.journalId()) {
                    throw new JournalCorruptException(
                            log.file(),
                            0,
                            "it belongs to another journal: journalId=" + Long.toHexString(log.journalId()));
                }
            }
            return new FenceLogFiles(directory, number, checkpoint, files);
        } catch (final IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(files);
            checkpoint.close();
            throw e;
        }
    }

    @Override
    public String file() {
        return file;
    }

    @Override
    public long fileNumber() {
        return numberFirst + Math.min(index, files.size() - 1);
    }

    /** Returns the steps that replace this checkpoint, for use by one thread. */
    public CheckpointSteps replacement() {
        return new CheckpointReplacement(directory, journalId(), numberFirst);
    }

    @Override
    public Checkpoint checkpoint() {
        return checkpoint.checkpoint();
    }

    @Override
    public boolean isNumbered() {
        return checkpoint.isNumbered();
    }

    @Override
    public boolean nextResource(final FenceState resource) {
        final boolean isRead = checkpoint.next(resource);
        if (upgrade != null && isRead) {
            upgrade.complete(resource);
        } else if (upgrade != null) {
            upgrade.close();
        }
        return isRead;
    }

    @Override
    public boolean hasOffsets() {
        return checkpoint.hasOffsets() || upgrade != null;
    }

    /** Returns whether the checkpoint is from a release that stored no offsets. */
    public boolean isOutdated() {
        return !checkpoint.hasOffsets();
    }

    /**
     * Declares that the caller needs no offsets. Otherwise {@link #nextResource} reads the whole journal to count them,
     * if the checkpoint is from an earlier release. Call it before the first resource is read.
     */
    public void skipUpgrade() {
        upgrade = null;
    }

    @Override
    public long syncedOffset() {
        return files.stream().mapToLong(FenceLogFileReader::syncedOffset).max().orElse(0);
    }

    @Override
    public boolean next(final EntryView entry) {
        while (index < files.size()) {
            final FenceLogFileReader log = files.get(index);
            if (!isAfterDefect) {
                file = log.file();
            }
            if (log.next(fileStartOffset, entry)) {
                if (entry.kind() == EntryView.Kind.DEFECT) {
                    isAfterDefect = true;
                } else {
                    endOffset = entry.endOffset();
                }
                return true;
            }
            index++;
            fileStartOffset = endOffset;
        }
        return false;
    }

    public long journalId() {
        return checkpoint.journalId();
    }

    /** Returns the journal's highest synced position in the checkpoint and the slots, or 0. */
    public long syncedPosition() {
        return Math.max(
                checkpoint().syncedPosition(),
                files.stream()
                        .mapToLong(FenceLogFileReader::syncedPosition)
                        .max()
                        .orElse(0));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(files);
        CloseHelper.closeAll(checkpoint, upgrade);
    }
}

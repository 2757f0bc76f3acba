package io.fencegate.journal.fencelog;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.EntrySource;
import io.fencegate.journal.recovery.EntryView;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * The start of history after retention: every resource's state just before the first retained record. The file has the
 * checkpoint format. Recovery reads it only to rebuild a damaged checkpoint.
 *
 * <p>Not thread-safe.
 */
public final class TrimmedHistory implements EntrySource, AutoCloseable {
    private final JournalDirectory directory;
    private final CheckpointFile file;

    private TrimmedHistory(final JournalDirectory directory, final CheckpointFile file) {
        this.directory = directory;
        this.file = file;
    }

    /**
     * Opens the newest such file, positioned before the first resource. If retention has removed nothing, the result is
     * empty and its checkpoint is {@link Checkpoint#NONE}.
     *
     * @throws io.fencegate.journal.recovery.JournalCorruptException if the file is damaged
     */
    public static TrimmedHistory open(final JournalDirectory directory) {
        while (true) {
            final List<Long> positions = directory.trimmed();
            if (positions.isEmpty()) {
                return new TrimmedHistory(directory, null);
            }
            try {
                return new TrimmedHistory(directory, CheckpointFile.open(directory.trimmed(positions.getLast())));
            } catch (final NoSuchFileException replaced) {
                // Retention has replaced the file with a newer one.
                continue;
            } catch (final IOException e) {
                throw new UncheckedIOException("history cannot be read: directory=" + directory.root(), e);
            }
        }
    }

    /** Writes and syncs a new start of history in a temporary file. Returns that file, for the caller to rename. */
    public static Path prepare(
            final JournalDirectory directory, final long journalId, final Checkpoint start, final FenceLedger table)
            throws IOException {
        return CheckpointFile.write(directory.trimmed(start.position()), journalId, start, table);
    }

    @Override
    public String file() {
        return file == null ? directory.root().toString() : file.file();
    }

    @Override
    public long fileNumber() {
        return checkpoint().position();
    }

    @Override
    public Checkpoint checkpoint() {
        return file == null ? Checkpoint.NONE : file.checkpoint();
    }

    @Override
    public boolean isNumbered() {
        return file != null && file.isNumbered();
    }

    @Override
    public boolean nextResource(final FenceState resource) {
        return file != null && file.next(resource);
    }

    @Override
    public long syncedOffset() {
        return 0;
    }

    @Override
    public boolean next(final EntryView entry) {
        return false;
    }

    @Override
    public void close() {
        CloseHelper.close(file);
    }
}

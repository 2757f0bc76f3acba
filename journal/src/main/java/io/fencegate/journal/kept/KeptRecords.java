package io.fencegate.journal.kept;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.agrona.CloseHelper;

/**
 * Internal: reads the records that retention has copied to kept files. It sees them as of the last {@link #refresh()},
 * even if retention has replaced the files since. A resource is identified by its handle and its current incarnation.
 *
 * <p>Reads throw {@link JournalCorruptException} if a file that they need is damaged or missing, and
 * {@link UncheckedIOException} if it cannot be read. They may block on disk I/O, so the event loop must not use them.
 *
 * <p>Not thread-safe. Allocates only when the files have changed.
 */
public final class KeptRecords implements AutoCloseable {
    private final Run run = new Run();
    private final RecordView first = new RecordView();
    private final RunReader reader = new RunReader();
    private final KeptDirectory directory;
    private final long journalId;
    private List<KeptFile> files = List.of();
    private KeptList list;

    /** Retention removes the list when it replaces it. Without a list, this is the directory that it would create. */
    private File watched;

    private boolean isStale = true;

    /** Creates a reader without opening any file. Call {@link #refresh()} before the first read. */
    public KeptRecords(final JournalDirectory journal, final long journalId) {
        directory = new KeptDirectory(journal);
        this.journalId = journalId;
    }

    /**
     * Adopts retention's latest changes and closes the files that it has removed. Takes one system call if there are
     * none. Retention removes a segment only after this would report the change.
     *
     * @return true on the first call, and if {@link #positionStart()} or the kept records may have changed
     */
    public boolean refresh() {
        if (!isStale && watched.exists() == list.version() > 0 && !hasClosedFile()) {
            return false;
        }
        isStale = true;
        try {
            while (isStale) {
                open(KeptList.read(directory));
                isStale = files.stream().anyMatch(KeptFile::isMissing) && !list.isCurrent(directory);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("kept files cannot be read: directory=" + directory.root(), e);
        }
        return true;
    }

    private boolean hasClosedFile() {
        for (int i = 0; i < files.size(); i++) {
            if (!files.get(i).isMissing() && !files.get(i).isOpen()) {
                return true;
            }
        }
        return false;
    }

    private void open(final KeptList latest) throws IOException {
        final List<KeptFile> opened = new ArrayList<>();
        try {
            for (final KeptList.Item item : latest.items()) {
                opened.add(new KeptFile(directory.file(item.id()), item, journalId));
            }
        } catch (final IOException e) {
            CloseHelper.closeAll(opened);
            throw e;
        }
        CloseHelper.closeAll(files);
        run.clear();
        files = opened;
        list = latest;
        watched = (latest.version() > 0 ? latest.path(directory) : directory.root()).toFile();
    }

    /**
     * Protects a resource that has just been marked as kept: whatever is stored of it after this call stays until it is
     * trimmed. Call it once the mark is in the journal's files, and before a reader relies on it. It withdraws the
     * change that retention is about to commit, which makes retention look for marks again, and then refreshes.
     *
     * @return as {@link #refresh()}
     */
    public boolean protect() {
        try {
            Files.move(directory.pending(), directory.withdrawn(), StandardCopyOption.ATOMIC_MOVE);
        } catch (final NoSuchFileException none) {
            // A change may have been committed just now, while the list that it replaces still exists.
            isStale = isStale || !list.isCurrent(directory);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot withdraw retention's change: file=" + directory.pending(), e);
        }
        return refresh();
    }

    /** Returns the position after which history starts, or 0. Records up to it must not be read from segments. */
    public long positionStart() {
        return list.positionStart();
    }

    /**
     * Extends a resource's readable records backwards into the kept files.
     *
     * @param offsetTrimmed the lowest offset that may be read
     * @param offsetEnd of its first record after {@link #positionStart()}, or its next offset if there is none
     * @return the lowest offset from which all records up to {@code offsetEnd} are kept, leaving out the remainder of
     *     a batch whose beginning retention has removed; at least {@code offsetTrimmed}
     */
    public long offsetFirst(final int handle, final long incarnation, final long offsetTrimmed, final long offsetEnd) {
        long offset = offsetEnd;
        for (int i = files.size() - 1; i >= 0 && offset > offsetTrimmed; i--) {
            if (files.get(i).findRun(handle, run)) {
                if (!run.holds(handle, incarnation, offset - 1)) {
                    break;
                }
                offset = run.offsetFirst();
            }
        }
        if (offset <= offsetTrimmed || offset == offsetEnd) {
            return Math.max(offset, offsetTrimmed);
        }
        read(handle, incarnation, offset, first);
        return first.batchIndex() == 0 ? offset : offset + first.batchCount() - first.batchIndex();
    }

    /**
     * Reads a record and verifies it. Reading consecutive offsets is sequential.
     *
     * @param record receives it, with its generation but without a locator; valid until the next call of any method
     * @return false if it is not in the kept files
     */
    public boolean read(final int handle, final long incarnation, final long offset, final RecordView record) {
        for (int i = files.size() - 1; !run.holds(handle, incarnation, offset); i--) {
            if (i < 0) {
                return false;
            }
            files.get(i).findRun(handle, run);
        }
        reader.read(run, offset, record);
        return true;
    }

    /** Returns the bytes of payload of a resource's kept records from an offset on, without reading them. */
    public long payloadLength(final int handle, final long incarnation, final long offsetFrom) {
        long length = 0;
        for (int i = files.size() - 1; i >= 0; i--) {
            if (files.get(i).findRun(handle, run) && run.incarnation() == incarnation) {
                length += run.payloadLengthFrom(offsetFrom);
                if (run.offsetFirst() <= offsetFrom) {
                    break;
                }
            }
        }
        return length;
    }

    /**
     * Reads a resource's last record by its position, and verifies it.
     *
     * @param record receives it, as in {@link #read}
     * @return its offset, or -1 if it is not in the kept files
     */
    public long readLast(final long position, final RecordView record) {
        for (int i = files.size() - 1; i >= 0; i--) {
            if (files.get(i).findRunEndingAt(position, run)) {
                reader.read(run, run.offsetEnd() - 1, record);
                return run.offsetEnd() - 1;
            }
        }
        return -1;
    }

    /** Returns the position of a handle's oldest kept record, of any incarnation, or {@link Long#MAX_VALUE}. */
    public long positionFirst(final int handle) {
        for (int i = 0; i < files.size(); i++) {
            if (files.get(i).findRun(handle, run)) {
                reader.read(run, run.offsetFirst(), first);
                return first.position();
            }
        }
        return Long.MAX_VALUE;
    }

    /** Reads all kept records of a handle, of any incarnation, oldest first. The consumer also gets their offsets. */
    public void forEach(final int handle, final ObjLongConsumer<RecordView> consumer) {
        for (final KeptFile file : files) {
            if (file.findRun(handle, run)) {
                for (long offset = run.offsetFirst(); offset < run.offsetEnd(); offset++) {
                    reader.read(run, offset, first);
                    consumer.accept(first, offset);
                }
            }
        }
    }

    /** Adds the bytes that each handle's records take in the kept files to the array's element for that handle. */
    public void addLengths(final long[] lengths) {
        for (final KeptFile file : files) {
            for (int i = 0; i < file.runCount(); i++) {
                if (file.run(i, run).handle() < lengths.length) {
                    lengths[run.handle()] += run.lengthFrom(run.offsetFirst());
                }
            }
        }
    }

    /**
     * Verifies every row and record of the kept files.
     *
     * @param isListRequired whether retention must have written a list for this start of history
     */
    public void verify(final boolean isListRequired) {
        if (isListRequired && list.version() == 0) {
            throw list.missing(directory);
        }
        for (final KeptFile file : files) {
            KeptFileVerifier.verify(file, reader);
        }
    }

    /** Returns the list as of the last {@link #refresh()}. */
    public KeptList list() {
        return list;
    }

    /** Returns the files, oldest first. */
    List<KeptFile> files() {
        return files;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(files);
        reader.close();
    }
}

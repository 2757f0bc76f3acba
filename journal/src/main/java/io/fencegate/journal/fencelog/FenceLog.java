package io.fencegate.journal.fencelog;

import static io.fencegate.journal.fencelog.FenceLogDescriptor.ENTRIES_OFFSET;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.slotOffset;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The write-ahead log of fences: a series of small, preallocated files, so that a sync is cheap and works on a full
 * disk. When a file is full, appends continue in the next one, which was created in advance. Offsets count entry bytes
 * across all files, and only increase.
 *
 * <p>{@link #append} and {@link #hasRoom} belong to the event loop thread and do not allocate. {@link #sync} belongs to
 * the sync agent, {@link #keepReserve} to the segment agent, and {@link #positionSynced} to the threads that sync the
 * journal.
 *
 * <p>After an I/O error in an append or a sync, the log rejects further appends and syncs, because its state on disk is
 * unknown.
 */
public final class FenceLog implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(FenceLog.class);
    private static final long RETRY_INTERVAL_NS = 100_000_000L;

    private final JournalDirectory directory;
    private final long journalId;
    private final int fileLength;
    private final EntryEncoder entryEncoder = new EntryEncoder();
    private final EntryEncoder slotEncoder = new EntryEncoder();
    private FenceLogFileWriter appending;
    private long appendingOffset = ENTRIES_OFFSET;
    private FenceLogFileWriter syncing;
    private long slotCount;
    private long syncedPosition;
    private volatile boolean diskFull;
    private long lastAttemptNs;
    private volatile boolean isFailed;
    private volatile FenceLogFileWriter next;
    private volatile long fileNumber;
    private volatile long appendingNumber;
    private volatile long appendedOffset;
    private volatile long syncedOffset;

    FenceLog(
            final JournalDirectory directory,
            final long journalId,
            final FenceLogFileWriter file,
            final Checkpoint checkpoint) {
        this.directory = directory;
        this.journalId = journalId;
        fileLength = file.length();
        appending = file;
        syncing = file;
        fileNumber = file.number();
        syncedPosition = checkpoint.syncedPosition();
        appendedOffset = checkpoint.entryOffset();
        syncedOffset = appendedOffset;
    }

    /**
     * Writes a checkpoint and an empty log file after it, and removes the files that they replace. After a crash,
     * either the old or the new files apply, complete and synced.
     *
     * @param checkpoint the checkpoint that covers all older files
     * @param table the checkpoint's resources
     * @param fileLength the size of each log file in bytes
     * @return the log, ready for appends
     * @throws UncheckedIOException if a file cannot be written
     */
    public static FenceLog begin(
            final JournalDirectory directory,
            final long journalId,
            final Checkpoint checkpoint,
            final FenceLedger table,
            final int fileLength) {
        FenceLogFileWriter file = null;
        try {
            directory.removeUnfinished();
            final long number = numberNext(directory);
            // Until the new checkpoint is written, this is an empty preallocated file after the old one, which changes
            // nothing.
            file = FenceLogFileWriter.create(directory, number, journalId, fileLength);
            final CheckpointReplacement replacement = new CheckpointReplacement(directory, journalId, number);
            try {
                replacement.put(number, checkpoint, table);
            } catch (final UncheckedIOException e) {
                throw abandonStart(directory, number, table, e);
            }
            replacement.removeBelow(number);
            final FenceLog log = new FenceLog(directory, journalId, file, checkpoint);
            log.writeSlot();
            log.keepReserve(0);
            return log;
        } catch (final IOException e) {
            CloseHelper.quietClose(file);
            throw new UncheckedIOException("fence log cannot be written: directory=" + directory.root(), e);
        } catch (final UncheckedIOException e) {
            CloseHelper.quietClose(file);
            throw e;
        }
    }

    /**
     * Returns the error for a start whose checkpoint could not be written. After an upgrade the checkpoint is longer,
     * and may not fit in the space that the earlier release reserved. That release would refuse the new log file, so
     * it is then removed. Otherwise it stays, as the space that is reserved for the next start.
     */
    private static UncheckedIOException abandonStart(
            final JournalDirectory directory,
            final long number,
            final FenceLedger table,
            final UncheckedIOException cause)
            throws IOException {
        if (isUpgradePending(directory) && Files.notExists(directory.fenceLog(number + 1))) {
            Files.deleteIfExists(directory.fenceLog(number));
        }
        return new UncheckedIOException(
                "checkpoint cannot be written: directory=" + directory.root() + " resources=" + table.size()
                        + " lengthMax=" + (long) table.size() * JournalLimits.RESOURCE_LENGTH_MAX
                        + "; if the disk is full, free that many bytes and start again",
                cause.getCause());
    }

    private static boolean isUpgradePending(final JournalDirectory directory) throws IOException {
        final long last = directory.checkpointLast();
        if (last == 0) {
            return false;
        }
        try (CheckpointFile checkpoint = CheckpointFile.open(directory.checkpoint(last))) {
            return !checkpoint.hasOffsets();
        }
    }

    private static long numberNext(final JournalDirectory directory) throws IOException {
        while (true) {
            try {
                return numberAfterUsed(directory);
            } catch (final NoSuchFileException removed) {
                LOGGER.info("a concurrent checkpoint removed a file; retrying: file={}", removed.getFile());
            }
        }
    }

    /**
     * Returns the number after the last file in use. Unused files are overwritten, or each interrupted start would add
     * one.
     */
    private static long numberAfterUsed(final JournalDirectory directory) throws IOException {
        final long checkpoint = directory.checkpointLast();
        long last = checkpoint;
        for (final long number : directory.fenceLogs()) {
            if (checkpoint == 0) {
                // Without a checkpoint, the files are from interrupted first starts, each with a different journalId.
                Files.delete(directory.fenceLog(number));
            } else if (number > last && FenceLogFileReader.isUsed(directory.fenceLog(number))) {
                last = number;
            }
        }
        return last + 1;
    }

    /**
     * Appends a raised fence. It is durable once {@link #syncedOffset()} reaches the result. Event loop thread only.
     *
     * @param nameLength in bytes, 1 to 128
     * @return the offset after the entry
     * @throws IllegalStateException if there is no room, or after an earlier I/O error
     * @throws UncheckedIOException if the write failed; the process must stop
     */
    public long append(
            final int handle,
            final long token,
            final long clientId,
            final long seal,
            final DirectBuffer nameBuffer,
            final int nameOffset,
            final int nameLength) {
        return write(nextEncoder().fence(handle, token, clientId, seal, nameBuffer, nameOffset, nameLength));
    }

    /** Appends a reclaimed fence, and returns the offset after the entry. Event loop thread only. */
    public long appendReclaim(final int handle, final long token) {
        return write(nextEncoder().reclaim(handle, token));
    }

    private EntryEncoder nextEncoder() {
        checkNotFailed();
        if (!fitsInCurrentFile()) {
            switchToNextFile();
        }
        return entryEncoder.at(appendedOffset, syncedOffset);
    }

    private long write(final ByteBuffer entry) {
        final long offset = appendedOffset;
        try {
            final int length = appending.write(entry, appendingOffset);
            appendingOffset += length;
            appendedOffset = offset + length;
            return offset + length;
        } catch (final IOException e) {
            throw fail("append", e);
        }
    }

    private boolean fitsInCurrentFile() {
        return appendingOffset + FenceLogDescriptor.align(JournalLimits.ENTRY_LENGTH_MAX) <= fileLength;
    }

    private void switchToNextFile() {
        final FenceLogFileWriter following = next;
        if (following == null) {
            throw new IllegalStateException(
                    "fence log is full: directory=" + directory.root() + " appendedOffset=" + appendedOffset);
        }
        appending.successor(following);
        appending = following;
        appendingNumber = following.number();
        appendingOffset = ENTRIES_OFFSET;
        next = null;
    }

    /** Returns whether the longest entry fits in the preallocated space. Event loop thread only. */
    public boolean hasRoom() {
        return fitsInCurrentFile() || next != null;
    }

    /**
     * Returns how many entries of any length are sure to fit. Event loop thread only.
     *
     * @return the count; {@link Integer#MAX_VALUE} if the disk is full, so that requests are polled and refused
     */
    public int entriesMax() {
        if (diskFull) {
            return Integer.MAX_VALUE;
        }
        final int entryLength = (int) FenceLogDescriptor.align(JournalLimits.ENTRY_LENGTH_MAX);
        final int inCurrentFile = (int) (fileLength - appendingOffset) / entryLength;
        return next == null ? inCurrentFile : inCurrentFile + (fileLength - ENTRIES_OFFSET) / entryLength;
    }

    /** Returns the offset after the last entry. Any thread. */
    public long appendedOffset() {
        return appendedOffset;
    }

    /**
     * Syncs all entries appended so far, with {@code fdatasync}. A failed sync must not be retried. Sync agent only.
     *
     * @return the synced offset
     * @throws UncheckedIOException if the sync failed; the process must stop
     */
    public long sync() {
        checkNotFailed();
        final long appended = appendedOffset;
        if (appended > syncedOffset) {
            try {
                syncFiles();
                syncedOffset = appended;
                writeSlot();
            } catch (final IOException e) {
                throw fail("sync", e);
            }
        }
        return appended;
    }

    private void syncFiles() throws IOException {
        // A successor is linked before its first entry is appended, so the chain covers every offset already read. The
        // event loop appends to a file until it links the successor, so the file must be synced after the link is seen.
        for (FenceLogFileWriter following = syncing.successor(); following != null; following = syncing.successor()) {
            syncing.sync();
            advanceSyncingFile(following);
        }
        syncing.sync();
    }

    private synchronized void advanceSyncingFile(final FenceLogFileWriter following) throws IOException {
        syncing.close();
        syncing = following;
        fileNumber = following.number();
    }

    /** Synchronized, because both fence log syncs and journal syncs write slots. */
    private synchronized void writeSlot() throws IOException {
        slotCount++;
        syncing.write(slotEncoder.synced(slotCount, syncedPosition, syncedOffset), slotOffset(slotCount));
    }

    /**
     * Stores the journal's synced position. Until the next sync of the log, it survives a process crash but not power
     * loss. Any thread except the event loop.
     */
    public void positionSynced(final long position) {
        checkNotFailed();
        try {
            storeSyncedPosition(position);
        } catch (final IOException e) {
            throw fail("mark", e);
        }
    }

    private synchronized void storeSyncedPosition(final long position) throws IOException {
        syncedPosition = Math.max(syncedPosition, position);
        writeSlot();
    }

    /**
     * Preallocates the next file once the event loop has taken the previous one. Segment agent only.
     *
     * <p>A full disk is not an error: appends continue while {@link #hasRoom} is true, and allocation is retried every
     * 100 ms.
     *
     * @param nowNs monotonic time
     * @return the work count
     */
    public int keepReserve(final long nowNs) {
        if (next != null || isFailed || diskFull && nowNs - lastAttemptNs < RETRY_INTERVAL_NS) {
            return 0;
        }
        lastAttemptNs = nowNs;
        try {
            next = FenceLogFileWriter.create(directory, lastNumber() + 1, journalId, fileLength);
            diskFull = false;
            return 1;
        } catch (final IOException e) {
            if (!diskFull) {
                LOGGER.warn("cannot preallocate the next fence log file: directory={}", directory.root(), e);
            }
            diskFull = true;
            return 0;
        }
    }

    /** Follows the successors, because the event loop may have moved to files that no sync has reached yet. */
    private synchronized long lastNumber() {
        FenceLogFileWriter last = syncing;
        while (last.successor() != null) {
            last = last.successor();
        }
        return last.number();
    }

    /** Returns the offset before which all entries are on disk. Any thread. */
    public long syncedOffset() {
        return syncedOffset;
    }

    /** Returns the number of the file being synced. All lower files are complete and on disk. Any thread. */
    public long fileNumber() {
        return fileNumber;
    }

    /**
     * Returns whether appends have moved on from the file being synced. The synced position is stored in that file,
     * which a checkpoint may now remove, so a sync is due even if no open waits for one. Any thread.
     */
    public boolean hasUnsyncedFile() {
        return appendingNumber > fileNumber;
    }

    private void checkNotFailed() {
        if (isFailed) {
            throw new IllegalStateException(
                    "fence log is unusable after an earlier I/O error: directory=" + directory.root());
        }
    }

    private UncheckedIOException fail(final String operation, final IOException e) {
        isFailed = true;
        return new UncheckedIOException(
                "fence log I/O failed: directory=" + directory.root() + " failed=" + operation, e);
    }

    /** Syncs the remaining entries and closes the files. Call it after all agents have stopped. */
    @Override
    public void close() {
        try {
            if (!isFailed) {
                sync();
                syncing.sync();
            }
        } catch (final IOException e) {
            throw fail("close", e);
        } finally {
            for (FenceLogFileWriter file = syncing; file != null; file = file.successor()) {
                CloseHelper.quietClose(file);
            }
            CloseHelper.quietClose(next);
        }
    }
}

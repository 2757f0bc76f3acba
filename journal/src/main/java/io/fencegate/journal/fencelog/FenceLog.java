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
 * What never forgets a fence: a row of small files beside the queue, each made with all its space before it is used, so
 * that a sync is cheap and works when the disk is full. When one is full the line goes on in the next, which is ready.
 *
 * <p>{@link #append} and {@link #hasRoom} belong to the line's thread and do not allocate; {@link #sync} to the sync
 * agent's, {@link #keepReserve} to the segment agent's, {@link #positionSynced} to who syncs the journal. Offsets are counted over all files
 * and only rise. After an I/O error of an append or a sync the log is broken and refuses all work: what a failed sync left
 * on disk is unknown.
 */
public final class FenceLog implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(FenceLog.class);
    private static final long RETRY_INTERVAL_NS = 100_000_000L;

    private final JournalDirectory directory;
    private final long journalId;
    private final int fileLength;
    private final EntryEncoder entryEncoder = new EntryEncoder();
    private final EntryEncoder slotEncoder = new EntryEncoder();
    private LogFile appending;
    private long appendingOffset = ENTRIES_OFFSET;
    private LogFile syncing;
    private long slotCount;
    private long syncedPosition;
    private volatile boolean diskFull;
    private long triedNs;
    private volatile boolean broken;
    private volatile LogFile next;
    private volatile long fileNumber;
    private volatile long appendedOffset;
    private volatile long syncedOffset;

    FenceLog(final JournalDirectory directory, final long journalId, final LogFile file, final Checkpoint checkpoint) {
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
     * Writes a checkpoint and an empty file behind it, and removes what they replace: either the old ones or the new ones
     * count, whole and on disk, whatever happens.
     *
     * @param directory of the journal
     * @param journalId of the journal
     * @param checkpoint that tells of all older files
     * @param ledger that holds its resources
     * @param fileLength space of each file, in bytes
     * @return the log, ready for appends
     * @throws UncheckedIOException if it cannot be written
     */
    public static FenceLog begin(
            final JournalDirectory directory,
            final long journalId,
            final Checkpoint checkpoint,
            final FenceLedger ledger,
            final int fileLength) {
        LogFile file = null;
        try {
            directory.removeUnfinished();
            final long number = numberNext(directory);
            // The file stands behind the old checkpoint too, as the next one that is ready: an empty one changes
            // nothing.
            file = LogFile.make(directory, number, journalId, fileLength);
            final CheckpointReplacement replacement = new CheckpointReplacement(directory, journalId, number);
            replacement.put(number, checkpoint, ledger);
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

    private static long numberNext(final JournalDirectory directory) throws IOException {
        while (true) {
            try {
                return numberBehindUsed(directory);
            } catch (final NoSuchFileException removed) {
                LOGGER.info("a concurrent checkpoint removed a file; retrying: file={}", removed.getFile());
            }
        }
    }

    /** Behind all that counts. What starts that broke off have made ready is replaced: else each would leave a file more. */
    private static long numberBehindUsed(final JournalDirectory directory) throws IOException {
        final long checkpoint = directory.checkpointLast();
        long last = checkpoint;
        for (final long number : directory.fenceLogs()) {
            if (checkpoint == 0) {
                // First starts that broke off made them, each for a journal of its own.
                Files.delete(directory.fenceLog(number));
            } else if (number > last && FenceLogFile.isUsed(directory.fenceLog(number))) {
                last = number;
            }
        }
        return last + 1;
    }

    /**
     * Appends a fence. Line's thread. The fence is on disk once {@link #syncedOffset()} is not below the result.
     *
     * @param handle of the resource
     * @param token of the fence
     * @param clientId of the grant
     * @param seal of the grant
     * @param nameBuffer that holds the name
     * @param nameOffset of its first byte
     * @param nameLength in bytes, 1 to 128
     * @return offset of the entry's end
     * @throws IllegalStateException if there is no room, or the log is broken
     * @throws UncheckedIOException if the write failed: stop the process
     */
    public long append(
            final int handle,
            final long token,
            final long clientId,
            final long seal,
            final DirectBuffer nameBuffer,
            final int nameOffset,
            final int nameLength) {
        return write(next().fence(handle, token, clientId, seal, nameBuffer, nameOffset, nameLength));
    }

    /**
     * Appends a reclaimed fence. The event loop's thread.
     *
     * @param handle that becomes vacant
     * @param token of its fence
     * @return the offset after the entry
     */
    public long appendReclaim(final int handle, final long token) {
        return write(next().reclaim(handle, token));
    }

    private EntryEncoder next() {
        checkNotBroken();
        if (!fitsHere()) {
            goOnInNextFile();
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
            throw broken("append", e);
        }
    }

    private boolean fitsHere() {
        return appendingOffset + FenceLogDescriptor.align(JournalLimits.ENTRY_LENGTH_MAX) <= fileLength;
    }

    private void goOnInNextFile() {
        final LogFile following = next;
        if (following == null) {
            throw new IllegalStateException(
                    "fence log is full: directory=" + directory.root() + " appendedOffset=" + appendedOffset);
        }
        appending.successor(following);
        appending = following;
        appendingOffset = ENTRIES_OFFSET;
        next = null;
    }

    /** Whether the longest entry fits into the space kept ahead. Line's thread. @return false if it must be refused */
    public boolean hasRoom() {
        return fitsHere() || next != null;
    }

    /**
     * How many entries of any length there is certainly room for. Line's thread.
     *
     * @return count from 0; no limit where the disk is full, for then refusals are true
     */
    public int entriesMax() {
        if (diskFull) {
            return Integer.MAX_VALUE;
        }
        final int entryLength = (int) FenceLogDescriptor.align(JournalLimits.ENTRY_LENGTH_MAX);
        final int here = (int) (fileLength - appendingOffset) / entryLength;
        return next == null ? here : here + (fileLength - ENTRIES_OFFSET) / entryLength;
    }

    /** Offset of the end of the last entry. @return in bytes; any thread */
    public long appendedOffset() {
        return appendedOffset;
    }

    /**
     * Brings every entry appended so far to disk: fdatasync. Sync agent's thread. A failed sync is final.
     *
     * @return the synced offset
     * @throws UncheckedIOException if the sync failed: stop the process
     */
    public long sync() {
        checkNotBroken();
        final long appended = appendedOffset;
        if (appended > syncedOffset) {
            try {
                syncFiles();
                syncedOffset = appended;
                writeSlot();
            } catch (final IOException e) {
                throw broken("sync", e);
            }
        }
        return appended;
    }

    private void syncFiles() throws IOException {
        // Whoever has read an offset finds all files that it needs: a file is told of before its first entry. The line
        // appends to a file until it tells of the next one, so only a sync behind that brings all of it to disk.
        for (LogFile following = syncing.successor(); following != null; following = syncing.successor()) {
            syncing.sync();
            goOnSyncing(following);
        }
        syncing.sync();
    }

    private synchronized void goOnSyncing(final LogFile following) throws IOException {
        syncing.close();
        syncing = following;
        fileNumber = following.number();
    }

    /** Several threads tell of syncs. */
    private synchronized void writeSlot() throws IOException {
        slotCount++;
        syncing.write(slotEncoder.synced(slotCount, syncedPosition, syncedOffset), slotOffset(slotCount));
    }

    /**
     * Remembers how much of the journal is on disk. The next sync brings this to disk too; until then it outlives the
     * process, not the machine. Any thread but the line's.
     *
     * @param position highest one on disk
     */
    public void positionSynced(final long position) {
        checkNotBroken();
        try {
            mark(position);
        } catch (final IOException e) {
            throw broken("mark", e);
        }
    }

    private synchronized void mark(final long position) throws IOException {
        syncedPosition = Math.max(syncedPosition, position);
        writeSlot();
    }

    /**
     * Makes the next file if the line has taken the last one. Segment agent's thread. A full disk is no error: the log goes
     * on in the space it has, {@link #hasRoom} says when that ends, and this tries again now and then.
     *
     * @param nowNs of a clock that only rises, in nanoseconds
     * @return work done
     */
    public int keepReserve(final long nowNs) {
        if (next != null || broken || diskFull && nowNs - triedNs < RETRY_INTERVAL_NS) {
            return 0;
        }
        triedNs = nowNs;
        try {
            next = LogFile.make(directory, lastNumber() + 1, journalId, fileLength);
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

    /** The line may have taken files that no sync has seen yet. */
    private synchronized long lastNumber() {
        LogFile last = syncing;
        while (last.successor() != null) {
            last = last.successor();
        }
        return last.number();
    }

    /** Everything before this offset is on disk. @return in bytes; any thread */
    public long syncedOffset() {
        return syncedOffset;
    }

    /** The file that is being written: all below its number are on disk and left for good. @return any thread */
    public long fileNumber() {
        return fileNumber;
    }

    private void checkNotBroken() {
        if (broken) {
            throw new IllegalStateException(
                    "fence log is unusable after an earlier I/O error: directory=" + directory.root());
        }
    }

    private UncheckedIOException broken(final String what, final IOException e) {
        broken = true;
        return new UncheckedIOException("fence log I/O failed: directory=" + directory.root() + " failed=" + what, e);
    }

    /** Syncs what is left and closes the files. After both agents have stopped. */
    @Override
    public void close() {
        try {
            if (!broken) {
                sync();
                syncing.sync();
            }
        } catch (final IOException e) {
            throw broken("close", e);
        } finally {
            for (LogFile file = syncing; file != null; file = file.successor()) {
                CloseHelper.quietClose(file);
            }
            CloseHelper.quietClose(next);
        }
    }
}

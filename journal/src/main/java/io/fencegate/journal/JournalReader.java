package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.reading.RecordFilter;
import io.fencegate.journal.reading.ResourceNames;
import io.fencegate.journal.reading.ResourceOffsets;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.Cut;
import io.fencegate.journal.recovery.EntrySource;
import io.fencegate.journal.recovery.EntryView;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordChain;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.sender.Identity;
import io.fencegate.journal.sender.RecordIdentities;
import io.fencegate.journal.sender.StoredOpens;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Public API: reads a journal in order and verifies each record. It takes no lock and changes no files, so the gateway may be
 * running. Use {@link Replay} to open a filtered reader.
 *
 * <p>A reader can follow a live journal across segments and gateway restarts: {@link #poll} returns 0 at the current
 * end and delivers new records on later calls. Records after {@link #syncedPosition()} may not survive power loss.
 *
 * <p>A record of an atomic batch is delivered only if the whole batch is intact. A poll's limit or a filter may still
 * separate a batch's records; see {@link RecordView#isBatchEnd()}.
 *
 * <p>Not thread-safe. Does not allocate per record.
 */
public final class JournalReader implements AutoCloseable {
    private final ReadStart start;
    private final FenceLogFiles fenceLog;
    private final QueueRecordSource source;
    private RecordChain chain;
    private final RecordFilter filter;
    private final JournalMark mark;
    private final boolean isCopy;
    private final long generationLast;
    private final RecordView record = new RecordView();
    private final ResourceNames names = new ResourceNames();
    private final StoredOpens earlier;
    private RecordIdentities identities;

    /** The handles whose names are known. Null unless the others are looked up. */
    private BitSet named;

    private ResourceOffsets offsets;
    private long validatedPosition = -1;
    private boolean hasNames;
    private boolean isNameless;
    private boolean isAtEnd;
    private Cut tornTail;

    private JournalReader(
            final ReadStart start,
            final FenceLogFiles fenceLog,
            final QueueRecordSource source,
            final RecordFilter filter,
            final JournalMark mark,
            final boolean isCopy,
            final long generationLast) {
        this.start = start;
        this.generationLast = generationLast;
        this.fenceLog = fenceLog;
        this.source = source;
        this.filter = filter;
        this.mark = mark;
        this.isCopy = isCopy;
        fenceLog.skipUpgrade();
        earlier = new StoredOpens(start.directory(), fenceLog.journalId(), start.start(), start::checkRetained);
        chain = new RecordChain(source, fenceLog.journalId(), start.start(), fenceLog.syncedPosition());
    }

    /**
     * Opens a reader for all records.
     *
     * @param path the journal directory
     * @return a reader positioned before the oldest retained record; the caller must close it
     * @throws JournalForeignException if the directory is not a journal in a supported format
     * @throws JournalCorruptException if the fence log is damaged
     * @throws UncheckedIOException if a file cannot be read
     */
    public static JournalReader open(final Path path) {
        return Replay.of(path).open();
    }

    static JournalReader open(
            final Path path,
            final RecordFilter filter,
            final JournalMark mark,
            final boolean isCopy,
            final NanoClock clock) {
        final JournalDirectory directory = new JournalDirectory(path);
        if (!directory.holdsJournal()) {
            throw new JournalForeignException(path.toString(), "there is no journal");
        }
        final ReadStart start = ReadStart.find(directory, mark, filter.positionFrom());
        try {
            return open(directory, start, filter, mark, isCopy, clock);
        } catch (final RuntimeException e) {
            start.close();
            throw e;
        }
    }

    private static JournalReader open(
            final JournalDirectory directory,
            final ReadStart start,
            final RecordFilter filter,
            final JournalMark mark,
            final boolean isCopy,
            final NanoClock clock) {
        while (true) {
            final long generationLast = directory.generationLast();
            final FenceLogFiles fenceLog = FenceLogFiles.open(directory);
            try {
                final QueueRecordSource source = new QueueRecordSource(directory, fenceLog.journalId(), true, clock);
                // Retry if a gateway started meanwhile: the fence log and the generation list must be consistent.
                if (generationLast == directory.generationLast()) {
                    return new JournalReader(start, fenceLog, source, filter, mark, isCopy, generationLast);
                }
                CloseHelper.closeAll(source, fenceLog);
            } catch (final RuntimeException e) {
                fenceLog.close();
                throw e;
            }
        }
    }

    /**
     * Loads the names that apply at the first record. If handles were reclaimed, stored names are valid only at their
     * own position, so reading starts from an earlier checkpoint, or else the names are looked up in the index.
     */
    private void loadNames() {
        if (start.isHistoryStart()) {
            offsets = isNameless ? null : new ResourceOffsets();
            loadCheckpointNames(start.history());
            return;
        }
        final boolean hasReclaims = loadCheckpointNames(fenceLog);
        if (fenceLog.checkpoint().position() > start.start().position()) {
            if (hasReclaims) {
                filter.clearHandle();
                named = new BitSet();
            }
        } else if (hasReclaims || isReplicated() || loadFenceLogNames()) {
            restartFrom(fenceLog.checkpoint());
        }
    }

    /** Loads the names in a checkpoint. Returns whether any handle has been reclaimed. */
    private boolean loadCheckpointNames(final EntrySource stored) {
        final FenceState resource = new FenceState();
        boolean hasReclaims = false;
        int intact = 0;
        while (stored.nextResource(resource)) {
            putName(resource.handle(), resource.name());
            if (offsets != null) {
                offsets.put(resource.handle(), resource.offsetNext());
            }
            hasReclaims |= resource.reclaimedToken() > 0;
            intact++;
        }
        if (intact != stored.checkpoint().resources()) {
            throw new JournalCorruptException(
                    stored.file(),
                    stored.checkpoint().position(),
                    "resource names in the checkpoint are damaged: resources="
                            + stored.checkpoint().resources() + " intact=" + intact);
        }
        return hasReclaims;
    }

    /** Loads the names in the fence log, up to its first reclaim. Returns whether there is a reclaim. */
    private boolean loadFenceLogNames() {
        final EntryView entry = new EntryView();
        while (fenceLog.next(entry)) {
            if (entry.kind() != EntryView.Kind.FENCE) {
                return entry.kind() == EntryView.Kind.RECLAIM;
            }
            putName(entry.handle(), entry.name());
        }
        return false;
    }

    /** A member writes no fence log. */
    private boolean isReplicated() {
        return !JournalRole.of(directory().root()).equals(JournalRole.SINGLE);
    }

    private void restartFrom(final Checkpoint earlier) {
        chain = new RecordChain(source, fenceLog.journalId(), earlier, fenceLog.syncedPosition());
    }

    private void putName(final int handle, final DirectBuffer name) {
        if (!isNameless) {
            names.put(handle, name);
        }
        if (named != null && handle >= 0) {
            named.set(handle);
        }
        filter.resolveHandle(handle, name);
    }

    private void noteNameAndSender() {
        if (record.kind() == RecordView.Kind.FENCE_RAISED) {
            // Also for records before the mark, because later records carry only the handle.
            putName(record.handle(), record.bytes());
        } else if (named != null
                && record.handle() >= 0
                && !named.get(record.handle())
                && record.position() >= filter.positionFrom()) {
            putName(record.handle(), new UnsafeBuffer(earlier.resource(record).getBytes(StandardCharsets.UTF_8)));
        }
        if (identities != null) {
            identities.onRecord(record);
        }
    }

    /**
     * Reads the next records, without waiting for new ones.
     *
     * @param handler receives the records that match the filter, on the calling thread
     * @param limit the maximum number of records to read, matching or not
     * @return the number of records read, matching or not; 0 at the current end of the journal or the end of the
     *     requested range
     * @throws JournalCorruptException if synced records are damaged or missing, or history was rewritten
     * @throws JournalTrimmedException if retention has removed the next record; open a new reader to continue
     * @throws UncheckedIOException if a file cannot be read
     */
    public int poll(final RecordHandler handler, final int limit) {
        if (!hasNames) {
            hasNames = true;
            loadNames();
        }
        int count = 0;
        while (count < limit && !isDone()) {
            if (!readNext()) {
                isAtEnd = true;
                if (count == 0 && (chain.cut() != null || chain.position() < chain.syncedPosition())) {
                    validateEnd();
                }
                if (count == 0 && !isCopy) {
                    checkNotRewritten();
                }
                return count;
            }
            count++;
            isAtEnd = false;
            if (record.position() == mark.position() && record.crc() != mark.crc()) {
                throw ReadStart.rewritten(
                        source.file(), mark.position(), "the record at the mark has a different checksum");
            }
            noteNameAndSender();
            if (offsets != null) {
                offsets.onRecord(record);
            }
            if (record.position() > mark.position() && filter.matches(record)) {
                handler.onRecord(record);
            }
            filter.onRecord(record);
        }
        return count;
    }

    /**
     * Detects rewritten history at the end of the journal, where a follower would otherwise wait forever and miss new
     * records.
     */
    private void checkNotRewritten() {
        final boolean isTakenOver = record.kind() == RecordView.Kind.GENERATION_STARTED
                && record.isIntact()
                && record.journalId() == journalId()
                && record.generationStarted() > chain.generation()
                && record.position() <= chain.position();
        if (isTakenOver) {
            throw ReadStart.rewritten(
                    source.file(), record.position(), "a generation begins before position=" + chain.position());
        }
        if (position() < Math.min(mark.position(), filter.positionTo())) {
            throw ReadStart.rewritten(
                    source.file(), position() + 1, "the journal ends before the mark: position=" + mark.position());
        }
    }

    private boolean readNext() {
        try {
            return chain.poll(record) || source.isFollowed() && chain.poll(record);
        } catch (final JournalCorruptException | UncheckedIOException e) {
            start.checkRetained(chain.position());
            throw e;
        }
    }

    /**
     * Returns the name of a record's resource. Allocates a string.
     *
     * @param delivered a record delivered by this reader
     * @return the name, or an empty string if the record has no resource
     */
    public String resource(final RecordView delivered) {
        return delivered.handle() == RecordView.NO_HANDLE && delivered.kind() == RecordView.Kind.REQUEST_REFUSED
                ? delivered
                        .bytes()
                        .getStringWithoutLengthUtf8(0, delivered.bytes().capacity())
                : names.get(delivered.handle());
    }

    /**
     * Returns an accepted write's offset in its resource. Records do not store it, so it is known only to a reader that
     * began at the oldest retained record and is not {@linkplain Replay#nameless() nameless}.
     *
     * @param delivered the record that the handler is receiving
     * @return the offset; -1 if it is unknown, and for a deletion and other kinds of record
     */
    public long offset(final RecordView delivered) {
        return offsets != null && delivered.kind() == RecordView.Kind.WRITE_ACCEPTED
                ? offsets.next(delivered.handle()) - 1
                : -1;
    }

    /**
     * Internal: returns who sent a record's request. The reader must have been opened with {@link Replay#senders()}.
     *
     * @param delivered the record that the handler is receiving
     * @return the identity, or null if the open of a write or a trim is no longer stored
     */
    public Identity sender(final RecordView delivered) {
        return identities.sender(delivered);
    }

    /**
     * Internal: returns who raised the fence of a record's resource, like {@link #sender}.
     *
     * @param delivered the record that the handler is receiving
     * @param token of that fence
     * @return the identity, or null if the fence has another token or is no longer stored
     */
    public Identity holder(final RecordView delivered, final long token) {
        return delivered.handle() == RecordView.NO_HANDLE || token == 0 ? null : identities.holder(delivered, token);
    }

    void trackSenders() {
        identities = new RecordIdentities(earlier);
    }

    /** {@return whether the reader has reached the last position given to {@link Replay#positions}} */
    public boolean isDone() {
        return chain.position() >= filter.positionTo();
    }

    private void validateEnd() {
        if (chain.position() == validatedPosition) {
            return;
        }
        tornTail = null;
        // If retention has removed the next record, fail now and skip the scan of the remaining files.
        start.checkRetained(chain.position());
        try {
            chain.judgeEnd();
            if (chain.cut() != null) {
                start.checkRetained(chain.position());
            }
        } catch (final UncheckedIOException e) {
            start.checkRetained(chain.position());
            throw e;
        } catch (final JournalCorruptException e) {
            start.checkRetained(chain.position());
            if (!isCopy) {
                throw e;
            }
            tornTail = new Cut(chain.generation(), e.file(), e.position(), e.reason(), 0);
        }
        validatedPosition = chain.position();
    }

    /**
     * Looks for a damaged tail after the last record read: unsynced data that the gateway's next start truncates, or
     * the incomplete end of a copy. This scans the remaining files, so call it once, after {@link #poll} has returned
     * 0.
     *
     * @return the damaged tail, or null if there is none or the reader is not at the end
     * @throws JournalCorruptException if synced records are damaged or missing
     */
    public Cut cut() {
        if (!isAtEnd) {
            return null;
        }
        validatedPosition = -1;
        validateEnd();
        return tornTail == null ? chain.cut() : tornTail;
    }

    /** {@return a mark after the last record read, to pass to {@link Replay#after}} */
    public JournalMark mark() {
        return chain.position() < mark.position() ? mark : new JournalMark(chain.position(), chain.crc());
    }

    /** {@return the oldest retained position when this reader was opened; 1 if retention had removed nothing} */
    public long positionFirst() {
        return start.positionFirst();
    }

    /** {@return the journal's random identifier} */
    public long journalId() {
        return fenceLog.journalId();
    }

    /**
     * {@return the position of the last record read, matching or not; initially the position after which reading
     * starts}
     */
    public long position() {
        return Math.max(chain.position(), start.start().position());
    }

    /** {@return the highest position that this reader knows to be synced to disk, or 0 if there is none} */
    public long syncedPosition() {
        return chain.syncedPosition();
    }

    /** {@return the number of generations read so far} */
    public long generations() {
        return chain.generations();
    }

    boolean isCopy() {
        return isCopy;
    }

    /** Returns the highest generation read, ignoring any that started after this reader opened the fence log. */
    long generationHighest() {
        return Math.min(chain.generationHighest(), generationLast);
    }

    /** Turns off name resolution and closes the files that hold names, because a follower may run for months. */
    void disableNames() {
        isNameless = true;
        if (filter.needsNames()) {
            loadNames();
        }
        hasNames = true;
        CloseHelper.closeAll(fenceLog, start);
    }

    /**
     * Returns the start of history as of opening. The caller consumes its resources, so this reader keeps no names,
     * which may be too many for the heap.
     */
    TrimmedHistory takeHistory() {
        isNameless = true;
        hasNames = true;
        return start.history();
    }

    /** Returns the point after which this reader reads. */
    Checkpoint start() {
        return start.start();
    }

    JournalDirectory directory() {
        return start.directory();
    }

    FenceLogFiles fenceLog() {
        return fenceLog;
    }

    String file() {
        return source.file();
    }

    /** Closes the reader's files. */
    @Override
    public void close() {
        CloseHelper.closeAll(source, fenceLog, start, earlier);
    }
}

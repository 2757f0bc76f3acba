package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.recovery.Cut;
import io.fencegate.journal.recovery.EntrySource;
import io.fencegate.journal.recovery.EntryView;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordChain;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Replays a journal read-only, whether its gateway runs or not, verifying every record. Takes no lock and changes nothing.
 * {@link Replay} opens readers that hand on only a part.
 *
 * <p>Follows: at the end {@link #poll} returns 0, and goes on when more is there, in whatever segment or generation.
 *
 * <p>One thread; no allocation per record.
 */
public final class JournalReader implements AutoCloseable {
    private final ReadStart start;
    private final FenceLogFiles fenceLog;
    private final QueueRecordSource source;
    private final RecordChain chain;
    private final RecordFilter filter;
    private final JournalMark mark;
    private final boolean isCopy;
    private final long generationLast;
    private final RecordView record = new RecordView();
    private final ResourceNames names = new ResourceNames();
    private long judgedPosition = -1;
    private boolean hasNames;
    private boolean isNameless;
    private boolean isAtEnd;
    private Cut torn;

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
        chain = new RecordChain(source, fenceLog.journalId(), start.start(), fenceLog.syncedPosition());
    }

    /**
     * Opens a journal to read all of it; changes nothing in it.
     *
     * @param path of the journal's directory
     * @return the reader, before position 1
     * @throws JournalForeignException if this is no journal, or one of another version
     * @throws JournalCorruptException if its fence log is damaged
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
                // A gateway may start meanwhile: fence log and generations must be of one moment.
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

    /** The names of resources that were opened before the first record that is read. */
    private void learnNames(final EntrySource told) {
        final FenceState resource = new FenceState();
        int intact = 0;
        while (told.nextResource(resource)) {
            learnName(resource.handle(), resource.name());
            intact++;
        }
        if (intact != told.checkpoint().resources()) {
            throw new JournalCorruptException(
                    told.file(),
                    told.checkpoint().position(),
                    "resource names in the checkpoint are damaged: resources="
                            + told.checkpoint().resources() + " intact=" + intact);
        }
        final EntryView entry = new EntryView();
        while (told.next(entry) && entry.kind() == EntryView.Kind.FENCE) {
            learnName(entry.handle(), entry.name());
        }
    }

    private void learnName(final int handle, final DirectBuffer name) {
        names.put(handle, name);
        filter.learn(handle, name);
    }

    /**
     * Reads on.
     *
     * @param handler of the records that are wanted
     * @param limit of records to read, wanted or not
     * @return how many were read, wanted or not; 0 at the end of what is there so far, or of what was asked for
     * @throws JournalCorruptException at damage that no loss of power explains, or where the journal ends before records that
     *     are known to have been on disk
     * @throws JournalTrimmedException if retention has removed what follows: open another reader
     */
    public int poll(final RecordHandler handler, final int limit) {
        if (!hasNames) {
            hasNames = true;
            learnNames(start.isBegin() ? start.history() : fenceLog);
        }
        int count = 0;
        while (count < limit && !isDone()) {
            if (!readNext()) {
                isAtEnd = true;
                if (count == 0 && (chain.cut() != null || chain.position() < chain.syncedPosition())) {
                    judgeEnd();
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
            if (record.kind() == RecordView.Kind.FENCE_RAISED && !isNameless) {
                // Also before the mark: what comes behind it tells no names.
                learnName(record.handle(), record.bytes());
            }
            if (record.position() > mark.position() && filter.matches(record)) {
                handler.onRecord(record);
            }
        }
        return count;
    }

    /** At the end of what is there: a reader that waited for more would wait for ever, and miss what is written meanwhile. */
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
            start.checkKept(chain.position());
            throw e;
        }
    }

    /**
     * Which resource a record concerns. Allocates the text.
     *
     * @param told a record that this reader has handed on
     * @return name of the resource; empty where the record concerns none
     */
    public String resource(final RecordView told) {
        return told.handle() == RecordView.NO_HANDLE && told.kind() == RecordView.Kind.REQUEST_REFUSED
                ? told.bytes().getStringWithoutLengthUtf8(0, told.bytes().capacity())
                : names.get(told.handle());
    }

    /**
     * Looks whether retention has removed the file that is being read. As long as this reader stands there the disk does not get
     * that space back.
     *
     * @throws JournalTrimmedException if so: close this reader
     */
    public void checkKept() {
        if (Files.notExists(Path.of(source.file()))) {
            start.checkKept(position());
        }
    }

    /** Whether everything that was asked for has been read. @return false while more may come */
    public boolean isDone() {
        return chain.position() >= filter.positionTo();
    }

    private void judgeEnd() {
        if (chain.position() == judgedPosition) {
            return;
        }
        torn = null;
        // What retention has removed is missing for good: no need to search all that stands behind.
        start.checkKept(chain.position());
        try {
            chain.judgeEnd();
            if (chain.cut() != null) {
                start.checkKept(chain.position());
            }
        } catch (final UncheckedIOException e) {
            start.checkKept(chain.position());
            throw e;
        } catch (final JournalCorruptException e) {
            start.checkKept(chain.position());
            if (!isCopy) {
                throw e;
            }
            torn = new Cut(chain.generation(), e.file(), e.position(), e.reason(), 0);
        }
        judgedPosition = chain.position();
    }

    /**
     * Looks for what stands behind the last record that was read, and is no part of the journal: what the next start of a
     * gateway will cut, or, in a copy, what was torn. Reads the rest of the files: to be asked once, when {@link #poll} has
     * returned 0.
     *
     * @return null if there is nothing, or if this reader is not at the journal's end
     * @throws JournalCorruptException as {@link #poll} does
     */
    public Cut cut() {
        if (!isAtEnd) {
            return null;
        }
        judgedPosition = -1;
        judgeEnd();
        return torn == null ? chain.cut() : torn;
    }

    /** Up to where this reader has read. @return to go on from there with {@link Replay#after} */
    public JournalMark mark() {
        return chain.position() < mark.position() ? mark : new JournalMark(chain.position(), chain.crc());
    }

    /** Where history began when this reader was opened. @return 1, or higher if retention has removed what was before */
    public long positionFirst() {
        return start.positionFirst();
    }

    /** Random identity of the journal. @return the journalId */
    public long journalId() {
        return fenceLog.journalId();
    }

    /** Position of the last record that was read, wanted or not. @return the one behind which it begins if none was, from 0 */
    public long position() {
        return Math.max(chain.position(), start.start().position());
    }

    /** Highest synced position known so far. @return from 0 */
    public long syncedPosition() {
        return chain.syncedPosition();
    }

    /** Generations that were read so far. @return from 0 */
    public long generations() {
        return chain.generations();
    }

    boolean isCopy() {
        return isCopy;
    }

    /** Highest generation that was read and is as old as the fence log: a gateway may have started since. */
    long generationHighest() {
        return Math.min(chain.generationHighest(), generationLast);
    }

    /** For who needs no names of this reader: it may follow the journal for months, and keeps none of their files. */
    void learnNoNames() {
        hasNames = true;
        isNameless = true;
        CloseHelper.closeAll(fenceLog, start);
    }

    /** What retention had left when this reader was opened: for who needs no names of this reader. */
    TrimmedHistory takeHistory() {
        hasNames = true;
        return start.history();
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

    /** Lets go of the files. */
    @Override
    public void close() {
        CloseHelper.closeAll(source, fenceLog, start);
    }
}

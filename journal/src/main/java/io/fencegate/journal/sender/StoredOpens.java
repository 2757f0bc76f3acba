package io.fencegate.journal.sender;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.index.segment.SegmentCatalog;
import io.fencegate.journal.reading.ResourceNames;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;

/**
 * {@link EarlierOpens} for a reader of a journal's files: finds the opens that precede its starting point. The caller
 * has seen those after it. It opens no file until the first lookup, and changes none.
 *
 * <p>Not thread-safe.
 */
public final class StoredOpens implements EarlierOpens.Removed, AutoCloseable {
    private final JournalDirectory directory;
    private final long journalId;
    private final Checkpoint start;
    private final LongConsumer checkRetained;
    private SenderTable senders;
    private SegmentCatalog catalog;
    private EarlierOpens opens;
    private ResourceNames names;

    /**
     * Creates a lookup.
     *
     * @param start the point after which the reader reads
     * @param checkRetained throws if retention has removed the record after a position
     */
    public StoredOpens(
            final JournalDirectory directory,
            final long journalId,
            final Checkpoint start,
            final LongConsumer checkRetained) {
        this.directory = directory;
        this.journalId = journalId;
        this.start = start;
        this.checkRetained = checkRetained;
    }

    /** Returns the name of a record's resource. */
    public String resource(final RecordView record) {
        return lookUp(record, found -> found.resource(record));
    }

    Identity sender(final RecordView write) {
        return lookUp(write, found -> found.sender(write));
    }

    Identity holder(final RecordView record, final long token) {
        return lookUp(record, found -> found.holder(record, token));
    }

    private <T> T lookUp(final RecordView record, final Function<EarlierOpens, T> lookup) {
        while (true) {
            if (opens == null) {
                load();
            }
            if (positionStart() >= record.position()) {
                // The table is of a later time than the record.
                checkRetained.accept(record.position() - 1);
            }
            try {
                return catalog.await(() -> lookup.apply(opens));
            } catch (final JournalCorruptException missing) {
                if (directory.trimmed().stream().noneMatch(position -> position > positionStart())) {
                    throw missing;
                }
                close();
            }
        }
    }

    private void load() {
        close();
        senders = SenderTable.read(directory);
        catalog = SegmentCatalog.readOnly(directory, journalId);
        if (start.position() > positionStart()) {
            catalog.load(start, positionStart());
        }
        opens = new EarlierOpens(catalog, this, start.position());
    }

    @Override
    public long positionStart() {
        return senders.position();
    }

    @Override
    public SenderTable senders() {
        return senders;
    }

    @Override
    public String nameAtStart(final int handle) {
        if (names == null) {
            names = readNames();
        }
        return names.get(handle);
    }

    private ResourceNames readNames() {
        try (TrimmedHistory history = TrimmedHistory.open(directory)) {
            final ResourceNames read = new ResourceNames();
            final FenceState resource = new FenceState();
            int intact = 0;
            for (; history.nextResource(resource); intact++) {
                read.put(resource.handle(), resource.name());
            }
            if (history.checkpoint().position() != positionStart()
                    || intact != history.checkpoint().resources()) {
                throw new JournalCorruptException(
                        history.file(), positionStart(), "the names at the start of history are damaged or gone");
            }
            return read;
        }
    }

    /** Closes the files. The next lookup opens them again. */
    @Override
    public void close() {
        CloseHelper.closeAll(senders, catalog);
        senders = null;
        catalog = null;
        opens = null;
        names = null;
    }
}

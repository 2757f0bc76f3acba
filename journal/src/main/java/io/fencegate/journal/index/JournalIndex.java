package io.fencegate.journal.index;

import io.fencegate.journal.Journal;
import io.fencegate.journal.StoredRecords;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.index.segment.BindingKeys;
import io.fencegate.journal.index.segment.SegmentCatalog;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.sender.EarlierOpens;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.agrona.CloseHelper;

/**
 * Follows a gateway's journal, and keeps the state of every resource and the index of every segment. It starts at the
 * last checkpoint, and starts there again if retention or damage takes away the next record.
 *
 * <p>Does not allocate per record.
 */
public final class JournalIndex implements AutoCloseable {
    /** The bytes of records in one step. It bounds the delay of the readers that share this thread. */
    private static final int STEP_LENGTH = 512 << 10;

    private final StoredLedger resources = new StoredLedger();
    private final FenceLedger ledger = resources.ledger();
    private final NameOrder names = new NameOrder(ledger);
    private final RecordView record = new RecordView();
    private final FenceState resource = new FenceState();
    private final JournalDirectory directory;
    private final SegmentCatalog catalog;
    private final RemovedHistory removed;
    private final StoredRecords stored;
    private final IndexListener listener;
    private final ResourceLog log;
    private final EarlierOpens earlier;
    private RuntimeException failure;
    private boolean isLoaded;
    private boolean hasReclaims;
    private boolean hasNewMark;
    private long version;
    private long versionLoaded;

    /**
     * Creates an index without opening any file.
     *
     * @param freeFloorBytes the disk reserve, which index files leave free
     */
    public JournalIndex(
            final Journal journal, final Path path, final long freeFloorBytes, final IndexListener listener) {
        directory = new JournalDirectory(path);
        catalog = new SegmentCatalog(directory, journal.journalId(), journal.generation(), freeFloorBytes);
        removed = new RemovedHistory(directory, journal.journalId());
        stored = journal.openStored();
        this.listener = listener;
        log = new ResourceLog(ledger, catalog, removed, stored);
        earlier = new EarlierOpens(catalog, removed, Long.MAX_VALUE);
    }

    /**
     * Does one step towards a position.
     *
     * @param positionLimit a position that the journal has, at the end of a batch
     * @return whether more steps are needed; false also after a {@link #failure()}
     */
    public boolean advance(final long positionLimit) {
        if (failure != null) {
            return false;
        }
        try {
            if (isLoaded) {
                indexSome(positionLimit);
            } else {
                loadSome();
            }
        } catch (final JournalCorruptException | JournalForeignException | UncheckedIOException e) {
            if (!isLoaded || !tryRestart()) {
                failure = e;
                listener.onReset();
                return false;
            }
        }
        return position() < positionLimit;
    }

    private void loadSome() {
        if (!resources.isStarted()) {
            resources.start(FenceLogFiles.open(directory));
        }
        if (!resources.loadSome()) {
            return;
        }
        removed.refresh(true);
        if (removed.positionStart() > resources.checkpoint().position()) {
            final long position = resources.checkpoint().position();
            if (!tryRestartAfter(position)) {
                throw new JournalCorruptException(
                        directory.root().toString(), position, "history starts after the checkpoint");
            }
            return;
        }
        catalog.load(resources.checkpoint(), removed.positionStart());
        hasReclaims = resources.hasReclaims();
        isLoaded = true;
        versionLoaded = ++version;
        listener.onReset();
    }

    private void indexSome(final long positionLimit) {
        int length = 0;
        boolean isInBatch = false;
        while (catalog.position() < positionLimit && (length < STEP_LENGTH || isInBatch)) {
            catalog.peek(positionLimit, record);
            apply();
            catalog.add(record);
            length += record.encoded().capacity();
            isInBatch = !record.isBatchEnd();
        }
        if (hasNewMark) {
            refresh();
        }
    }

    private void apply() {
        final int handle = record.handle();
        if (record.kind() != RecordView.Kind.WRITE_ACCEPTED) {
            beforeOtherKind(handle);
        }
        final String violation = ledger.apply(record);
        if (violation != null) {
            throw new JournalCorruptException(directory.root().toString(), record.position(), violation);
        }
        if (record.kind() == RecordView.Kind.WRITE_ACCEPTED || record.kind() == RecordView.Kind.FENCE_RECLAIMED) {
            names.update(handle);
            listener.onChange(handle);
        } else if (record.kind() == RecordView.Kind.RESOURCE_TRIMMED) {
            names.update(handle);
        }
    }

    private void beforeOtherKind(final int handle) {
        if (record.kind() == RecordView.Kind.FENCE_RAISED) {
            listener.onChange(BindingKeys.ofName(record.bytes()));
        } else if (record.kind() == RecordView.Kind.FENCE_RECLAIMED) {
            hasReclaims = true;
            names.remove(handle);
        } else if (record.kind() == RecordView.Kind.OFFSETS_ASSIGNED) {
            log.forget();
            version++;
        } else if (record.kind() == RecordView.Kind.RESOURCE_TRIMMED && handle >= 0 && handle < ledger.size()) {
            hasNewMark |= !ledger.read(handle, resource).isKept() && resource.hasRecord();
        }
    }

    private boolean tryRestart() {
        try {
            return tryRestartAfter(catalog.position());
        } catch (final JournalCorruptException | JournalForeignException | UncheckedIOException unreadable) {
            return false;
        }
    }

    /** Starts again from the last checkpoint, if that is after a position. */
    private boolean tryRestartAfter(final long position) {
        final FenceLogFiles checkpoint = FenceLogFiles.open(directory);
        if (checkpoint.checkpoint().position() <= position) {
            checkpoint.close();
            return false;
        }
        unload();
        resources.start(checkpoint);
        return true;
    }

    private void unload() {
        isLoaded = false;
        names.close();
        log.forget();
        catalog.clear();
        resources.close();
    }

    /**
     * Adopts retention's latest changes. Call it periodically, and before an error of a lookup is taken for damage.
     *
     * @return whether there were any
     * @throws UncheckedIOException if a file cannot be read
     */
    public boolean refresh() {
        if (!isLoaded) {
            return false;
        }
        boolean isApplied = false;
        try {
            final boolean isChanged = removed.refresh(hasNewMark);
            hasNewMark = false;
            if (isChanged && removed.positionStart() > catalog.position()) {
                return true;
            }
            if (isChanged) {
                version++;
                log.forget();
                catalog.removeThrough(removed.positionStart());
            }
            isApplied = true;
            return isChanged;
        } finally {
            // Retention has overtaken the index, or the index has only a part of the change.
            if (!isApplied) {
                unload();
            }
        }
    }

    /** Tries again what has failed: reading the next record, and writing index files. */
    public void retry() {
        failure = null;
        catalog.retryWrites();
    }

    /** Does one step of building the indexes of older segments, and returns the work count. */
    public int buildMissing() {
        return catalog.buildMissing();
    }

    /** Returns the position of the last indexed record, or -1 while no lookup is possible. */
    public long position() {
        return isLoaded ? catalog.position() : -1;
    }

    /** Returns why the index cannot advance until {@link #retry()}, or null. */
    public RuntimeException failure() {
        return failure;
    }

    /** Returns whether the offsets are final. */
    public boolean isNumbered() {
        return resources.isNumbered() || ledger.isNumbered();
    }

    /** Returns the position after which history starts, or 0. */
    public long positionStart() {
        return removed.positionStart();
    }

    /** Returns the generation of the last record that retention has removed, or 0. */
    public long generationRemoved() {
        return positionStart() == 0 ? 0 : catalog.generationFirst();
    }

    /** Returns the position of a generation's last record: 0 if it has none, and -1 if its segments are gone. */
    public long generationEnd(final long generation) {
        return catalog.generationEnd(generation);
    }

    /** Returns the view of one resource, which is always the same object. */
    public ResourceLog log() {
        return log;
    }

    /** Returns the lookup of the sender and the name of an indexed or kept record. */
    public EarlierOpens earlier() {
        return earlier;
    }

    /** Returns the order of the resources that have a record or a mark. */
    public NameOrder names() {
        return names;
    }

    /** Returns the reader for records by locator. */
    public StoredRecords stored() {
        return stored;
    }

    SegmentCatalog catalog() {
        return catalog;
    }

    RemovedHistory removed() {
        return removed;
    }

    /** Returns whether any handle has changed its name. */
    boolean hasReclaims() {
        return hasReclaims;
    }

    /** Returns a number that rises whenever records are removed or numbered again, or the index restarts. */
    long version() {
        return version;
    }

    /** Returns the version since which the catalog has had the same objects for its segments. */
    long versionLoaded() {
        return versionLoaded;
    }

    @Override
    public void close() {
        isLoaded = false;
        CloseHelper.closeAll(names, catalog, removed, stored, resources);
    }
}

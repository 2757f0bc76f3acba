package io.fencegate.journal.index;

import io.fencegate.codecs.WireLimits;
import io.fencegate.journal.StoredRecords;
import io.fencegate.journal.index.segment.BindingKeys;
import io.fencegate.journal.index.segment.IndexedSegment;
import io.fencegate.journal.index.segment.SegmentCatalog;
import io.fencegate.journal.index.segment.SegmentRun;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A reusable view of one resource's current incarnation, whose records are read by offset. It is valid until the index
 * next does work.
 *
 * <pre>
 *   offsetTrimmed     offsetFirst     offsetIndexed          offsetOpen          offsetNext
 *        |    removed      |  kept files   |   sealed segments   |   open segment    |
 * </pre>
 *
 * <p>Remembers where the records of recently read resources are, and then does not allocate.
 */
public final class ResourceLog {
    /** Bounds the heap that is used to remember resources and their parts. */
    private static final int REMEMBERED_MAX = 200_000;

    private static final DirectBuffer NO_NAME = new UnsafeBuffer(0, 0);

    /** Where a resource's records before the open segment are. */
    private static final class Location {
        private final SealedParts parts;

        /** The trimmed offset for which the other fields were determined, or -1. */
        private long offsetTrimmed = -1;

        private long offsetIndexed;
        private long offsetFirst;
        private JournalCorruptException damage;

        private Location(final SealedParts parts) {
            this.parts = parts;
        }
    }

    private final Int2ObjectHashMap<Location> locations = new Int2ObjectHashMap<>();
    private final FenceState resource = new FenceState();
    private final RecordView scratch = new RecordView();
    private final FenceLedger ledger;
    private final SegmentCatalog catalog;
    private final RemovedHistory removed;
    private final StoredRecords stored;
    private final SegmentRun run;
    private final TrimmedRecords trimmed;
    private int remembered;
    private int key;
    private Location location;
    private long offsetFirst;
    private long offsetIndexed;
    private long offsetOpen;
    private boolean isOnlyLastStored;

    /** The offsets that {@link #run} is loaded for. */
    private long offsetRunFirst;

    private long offsetRunEnd;

    ResourceLog(
            final FenceLedger ledger,
            final SegmentCatalog catalog,
            final RemovedHistory removed,
            final StoredRecords stored) {
        this.ledger = ledger;
        this.catalog = catalog;
        this.removed = removed;
        this.stored = stored;
        run = new SegmentRun(catalog);
        trimmed = new TrimmedRecords(this, removed);
    }

    /** Selects the resource whose name fills a buffer. An unknown name is like a resource without records. */
    public ResourceLog select(final DirectBuffer name) {
        final int handle = ledger.find(name);
        if (handle != RecordView.NO_HANDLE) {
            return select(handle);
        }
        key = BindingKeys.ofName(name);
        resource.named(handle, NO_NAME, 0, 0)
                .fence(0, 0, 0, true)
                .last(0, 0, 0, 0)
                .lastRecord(0, 0, 0)
                .offsets(0, 0, 0, false);
        return this;
    }

    /** Selects the resource with a handle. */
    public ResourceLog select(final int handle) {
        key = handle;
        ledger.read(handle, resource);
        return this;
    }

    /** Returns the selected resource's state. Its handle is {@link RecordView#NO_HANDLE} if the name is unknown. */
    public FenceState resource() {
        return resource;
    }

    /** Returns the key with which {@link IndexListener#onChange} reports this resource's next change. */
    public int key() {
        return key;
    }

    /** Finds the selected resource's records. Call it before the methods below. */
    public ResourceLog locate() {
        final long offsetTrimmed = resource.offsetTrimmed();
        location = null;
        isOnlyLastStored = false;
        offsetRunFirst = 0;
        offsetRunEnd = 0;
        offsetFirst = offsetTrimmed;
        offsetIndexed = offsetTrimmed;
        offsetOpen = resource.offsetNext();
        if (offsetOpen > offsetTrimmed) {
            offsetOpen -= run.load(catalog.last(), resource.handle()).countRetained();
        }
        if (offsetOpen > offsetTrimmed) {
            locateSealed();
        }
        if (offsetIndexed > offsetTrimmed) {
            locateRemoved();
        }
        return this;
    }

    private void locateSealed() {
        location = locateParts(offsetOpen, resource.offsetTrimmed());
        offsetIndexed = Math.max(location.parts.offsetFirst(), resource.offsetTrimmed());
    }

    /** Finds the sealed segments with the offsets from {@code offsetMin} up to those in the open segment. */
    private Location locateParts(final long offsetEnd, final long offsetMin) {
        if (remembered > REMEMBERED_MAX) {
            forget();
        }
        Location found = locations.get(resource.handle());
        if (found == null || found.parts.incarnation() != resource.incarnation()) {
            found = new Location(new SealedParts(resource.incarnation(), catalog.last(), offsetEnd));
            locations.put(resource.handle(), found);
            remembered++;
        }
        final SealedParts parts = found.parts;
        final int sizeBefore = parts.size();
        parts.extendForwards(catalog, run, resource.handle(), offsetEnd);
        parts.extendBackwards(catalog, run, resource, offsetMin, removed.positionStart());
        remembered += parts.size() - sizeBefore;
        return found;
    }

    /** Behind damage the first offset is unknown. It is taken as low, so that a read is refused as damaged. */
    private void locateRemoved() {
        try {
            if (location.offsetTrimmed != resource.offsetTrimmed() || location.offsetIndexed != offsetIndexed) {
                location.damage = location.parts.damage();
                location.offsetFirst = location.damage != null
                        ? offsetFirst
                        : removed.kept()
                                .offsetFirst(resource.handle(), resource.incarnation(), offsetFirst, offsetIndexed);
            }
            // Only after an upgrade: the last record may still be in a segment that it pins.
            isOnlyLastStored =
                    location.offsetFirst == resource.offsetNext() && tryReadLast(scratch) && scratch.batchCount() == 1;
        } catch (final JournalCorruptException damaged) {
            location.damage = damaged;
            location.offsetFirst = offsetFirst;
        }
        location.offsetTrimmed = resource.offsetTrimmed();
        location.offsetIndexed = offsetIndexed;
        offsetFirst = isOnlyLastStored ? resource.offsetNext() - 1 : location.offsetFirst;
    }

    /** Returns the lowest offset that can be read. */
    public long offsetFirst() {
        return offsetFirst;
    }

    /** Returns the lowest readable offset after the start of history, or the next offset. */
    long offsetIndexed() {
        return offsetIndexed;
    }

    /**
     * Reads and verifies a record.
     *
     * @param offset from the first offset to the last
     * @param offsetEnd the offset before which the caller means to stop reading
     * @param record receives it; valid until the next read
     */
    public void read(final long offset, final long offsetEnd, final RecordView record) {
        if (offset < offsetIndexed) {
            readRemoved(offset, record);
            return;
        }
        if (offset < offsetRunFirst || offset >= offsetRunEnd) {
            loadRun(offset);
        }
        final int count = run.count();
        run.read(
                (int) (count - (offsetRunEnd - offset)), (int) (count - Math.max(0, offsetRunEnd - offsetEnd)), record);
    }

    private void loadRun(final long offset) {
        final SealedParts.Part part = offset < offsetOpen ? location.parts.withOffset(offset) : null;
        final IndexedSegment segment = part == null ? catalog.last() : part.segment();
        offsetRunEnd = 0;
        run.load(segment, resource.handle());
        if (part != null && run.countRetained() != part.offsetEnd() - part.offsetFirst()) {
            // The index was built again, and the segment has been damaged since the first time.
            forget();
            throw segment.damage() != null ? segment.damage() : missing(offset);
        }
        offsetRunFirst = part == null ? offsetOpen : part.offsetFirst();
        offsetRunEnd = part == null ? resource.offsetNext() : part.offsetEnd();
    }

    private void readRemoved(final long offset, final RecordView record) {
        if (location.damage != null) {
            throw location.damage;
        }
        final boolean isFound = isOnlyLastStored
                ? tryReadLast(record)
                : removed.kept().read(resource.handle(), resource.incarnation(), offset, record);
        if (!isFound) {
            throw missing(offset);
        }
    }

    private JournalCorruptException missing(final long offset) {
        return new JournalCorruptException(
                "index", resource.lastPosition(), "a record is missing: handle=" + key + " offset=" + offset);
    }

    /**
     * Reads a record that may be below the first offset, because a trim erases nothing.
     *
     * @param offset from 0 to the last
     * @return false if retention has removed it
     */
    public boolean tryReadStored(final long offset, final RecordView record) {
        if (offset >= offsetFirst) {
            read(offset, offset + 1, record);
            return true;
        }
        if (offset == resource.offsetNext() - 1) {
            return tryReadLast(record);
        }
        offsetRunEnd = 0;
        long offsetEnd = resource.offsetNext();
        final long offsetSealedEnd =
                offsetEnd - run.load(catalog.last(), resource.handle()).countRetained();
        if (offset < offsetSealedEnd) {
            final SealedParts parts = locateParts(offsetSealedEnd, offset).parts;
            if (offset < parts.offsetFirst()) {
                return removed.kept().read(resource.handle(), resource.incarnation(), offset, record);
            }
            final SealedParts.Part part = parts.withOffset(offset);
            offsetEnd = part.offsetEnd();
            if (run.load(part.segment(), resource.handle()).countRetained() != offsetEnd - part.offsetFirst()) {
                return false;
            }
        }
        final int number = (int) (run.count() - (offsetEnd - offset));
        run.read(number, number + 1, record);
        // After an upgrade that had to estimate the offsets, the lowest ones have no records.
        return record.position() >= resource.incarnation();
    }

    /** Returns what is known about the records before the first offset. */
    public TrimmedRecords trimmed() {
        return trimmed;
    }

    /** Reads the last record, which retention keeps even if it is trimmed. Returns false if there is none. */
    public boolean tryReadLast(final RecordView record) {
        return resource.hasRecord()
                && stored.read(resource.lastGeneration(), resource.lastPosition(), resource.lastLocator(), record);
    }

    /** Returns the payload bytes of the records from the first offset on, as far as damage does not hide them. */
    public long payloadLength() {
        long length = 0;
        if (isOnlyLastStored) {
            readRemoved(offsetFirst, scratch);
            length = scratch.bytes().capacity();
        } else if (offsetFirst < offsetIndexed && location.damage == null) {
            length = removed.kept().payloadLength(resource.handle(), resource.incarnation(), offsetFirst);
        }
        for (int i = 0; location != null && i < location.parts.size(); i++) {
            final SealedParts.Part part = location.parts.get(i);
            length += part.offsetFirst() >= offsetIndexed ? part.payloadLength() : payloadLengthTo(part.offsetEnd());
        }
        return length + payloadLengthOfOpen();
    }

    /** Returns the payload bytes from the lowest indexed offset to the end of its part. */
    private long payloadLengthTo(final long offsetEnd) {
        if (offsetEnd <= offsetIndexed) {
            return 0;
        }
        loadRun(offsetIndexed);
        return run.payloadLengthOfLast((int) (offsetEnd - offsetIndexed));
    }

    private long payloadLengthOfOpen() {
        final long from = Math.max(offsetOpen, offsetIndexed);
        if (from == resource.offsetNext()) {
            return 0;
        }
        loadRun(from);
        return run.payloadLengthOfLast((int) (resource.offsetNext() - from));
    }

    /**
     * Returns the offset of a write of this handle, or {@link WireLimits#NO_OFFSET} if that is below the first offset
     * or of an earlier incarnation.
     *
     * @param countFromHere the handle's writes in that segment, from this one on
     */
    long offsetOf(final IndexedSegment segment, final int countFromHere) {
        final SealedParts.Part part = location == null ? null : location.parts.in(segment);
        if (part == null && !segment.isOpen()) {
            return WireLimits.NO_OFFSET;
        }
        final long offset = (part == null ? resource.offsetNext() : part.offsetEnd()) - countFromHere;
        return offset >= offsetIndexed ? offset : WireLimits.NO_OFFSET;
    }

    /** Forgets where all records are. */
    void forget() {
        if (!locations.isEmpty()) {
            locations.clear();
        }
        remembered = 0;
    }
}

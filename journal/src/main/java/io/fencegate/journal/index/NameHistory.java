package io.fencegate.journal.index;

import io.fencegate.codecs.WireLimits;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import org.agrona.DirectBuffer;

/**
 * One reader's way through a name's history: all its writes and deletions in journal order, across reclaims. That is
 * what retention has kept of the current incarnation, and then the segments. After an exception a call can be repeated.
 *
 * <p>Does not allocate per record.
 */
public final class NameHistory {
    /** What comes next. */
    public enum Step {
        /** A record. */
        RECORD,
        /** Nothing up to the limit, or up to the end of the index. */
        END,
        /** A record that retention has, or may have, removed. */
        TRIMMED
    }

    private record LastRecord(long generation, long position, long locator) {}

    private static final long NOT_PLANNED = -1;

    private final FenceState resourceAtStart = new FenceState();
    private final JournalIndex index;
    private final ResourceLog log;
    private final DirectBuffer name;
    private final HistoryStart start;
    private final HistoryScan scan;

    /** The version of the index for which the fields below are valid. */
    private long version = NOT_PLANNED;

    /** The kept records that are still to be read. */
    private long offsetKept;

    private long offsetKeptEnd;
    private long incarnation;

    /** The only kept record if it is kept as the resource's last; otherwise null. */
    private LastRecord last;

    /** The highest position at which retention may have removed a record of the name, or 0. */
    private long positionRemoved;

    /** Whether the first record must prove, by its token and sequence, that no wanted one was removed. */
    private boolean isGapPossible;

    private boolean isTrimmed;
    private boolean isLastGone;
    private boolean isIncomplete;
    private boolean hasPassed;

    /**
     * Creates a reader, without using the index yet.
     *
     * @param name fills its buffer, and must not change
     * @param position the first position, or 0 for the oldest retained record
     * @param token the first token, or 0 for any
     * @param sequence the first sequence under that token
     */
    public NameHistory(
            final JournalIndex index,
            final DirectBuffer name,
            final long position,
            final long token,
            final long sequence) {
        this.index = index;
        this.name = name;
        log = index.log();
        start = new HistoryStart(position, token, sequence);
        scan = new HistoryScan(index.catalog(), name, start);
    }

    /**
     * Reads the next record without passing it.
     *
     * @param positionLimit the last position to read; {@link Long#MAX_VALUE} for a follower
     */
    public Step peek(final long positionLimit, final RecordView record) {
        final boolean isBounded = positionLimit < Long.MAX_VALUE;
        if (isBounded && start.position() > positionLimit) {
            return Step.END;
        }
        if (!isPlanned()) {
            plan(record);
        }
        if (isTrimmed || isLastGone && isBounded) {
            return Step.TRIMMED;
        }
        final boolean isFound = offsetKept < offsetKeptEnd ? readKept(record) : scan.peek(positionLimit, record);
        isGapPossible &= !start.hasSkipped() && !(isFound && start.isExactly(record));
        if (isGapPossible) {
            return isFound || isBounded ? Step.TRIMMED : Step.END;
        }
        if (!isFound) {
            start.moveAfter(Math.min(positionLimit, index.position()));
        }
        return isFound && record.position() <= positionLimit ? Step.RECORD : Step.END;
    }

    /** Passes the record that {@link #peek} has read. */
    public void pass(final RecordView record) {
        if (offsetKept < offsetKeptEnd) {
            offsetKept++;
        } else {
            scan.pass();
        }
        start.moveAfter(record.position());
        hasPassed = true;
    }

    private boolean isPlanned() {
        if (version < index.versionLoaded()) {
            return false;
        }
        if (offsetKept < offsetKeptEnd) {
            final FenceState resource = log.select(name).resource();
            return version == index.version()
                    && (last != null
                            || resource.incarnation() == incarnation && offsetKept >= resource.offsetTrimmed());
        }
        if (version != index.version() && scan.segment().positionFirst() <= index.positionStart()) {
            return false;
        }
        version = index.version();
        return true;
    }

    private void plan(final RecordView record) {
        version = NOT_PLANNED;
        offsetKept = 0;
        offsetKeptEnd = 0;
        last = null;
        positionRemoved = 0;
        isGapPossible = false;
        isTrimmed = false;
        isLastGone = false;
        final FenceState resource = log.select(name).resource();
        final boolean mayHaveRecords = resource.lastPosition() > 0 || index.hasReclaims();
        if (mayHaveRecords && start.position() <= index.positionStart() && index.positionStart() > 0) {
            planRemoved(resource, record);
        }
        planScan(resource);
        version = index.version();
    }

    private void planScan(final FenceState resource) {
        final long positionFrom = Math.max(start.position(), index.positionStart() + 1);
        if (!index.hasReclaims()) {
            scan.restart(resource.lastPosition() == 0 ? Long.MAX_VALUE : positionFrom, resource.handle(), 0);
        } else if (resource.lastPosition() > 0 && resource.lastPosition() <= positionFrom) {
            scan.restart(positionFrom, resource.handle(), resource.lastPosition());
        } else {
            final int handle = index.positionStart() == 0
                    ? RecordView.NO_HANDLE
                    : index.removed().atStart().ledger().find(name);
            scan.restart(index.positionStart() + 1, handle, 0);
        }
    }

    /** Finds what is left from before the start of history, and whether the reader wants more than that. */
    private void planRemoved(final FenceState resource, final RecordView record) {
        final boolean isFromOldest = start.position() == 0 && !start.hasToken();
        final boolean hasKept = findKept(resource, record);
        final boolean isKnownRemoved;
        if (hasKept) {
            positionRemoved = record.position() - 1;
            isKnownRemoved = offsetKept > 0 || record.sequence() > 1;
            offsetKept = start.search(this::readKept, offsetKept, offsetKeptEnd, record);
        } else {
            isKnownRemoved = findRemoved();
        }
        isIncomplete |= isFromOldest && isKnownRemoved;
        final boolean isAfterLast =
                resource.lastPosition() > 0 && !start.includes(resource.lastToken(), resource.lastSequence());
        if (isFromOldest) {
            isLastGone = !hasKept && resource.hasRecord() && resource.lastPosition() <= index.positionStart();
        } else if (positionRemoved > 0 && start.position() <= positionRemoved && !isAfterLast) {
            isGapPossible = start.hasToken() && (hasKept || start.position() == 0);
            isTrimmed = !isGapPossible;
        }
    }

    /**
     * Finds the records that retention must keep, and reads the first. Others that happen to be in the kept files are
     * left out, because they disappear at any time.
     */
    private boolean findKept(final FenceState resource, final RecordView record) {
        incarnation = resource.incarnation();
        if (resource.isKept() && log.locate().offsetFirst() < log.offsetIndexed()) {
            offsetKept = log.offsetFirst();
            offsetKeptEnd = log.offsetIndexed();
            return readKept(record);
        }
        if (resource.lastPosition() <= index.positionStart() && log.tryReadLast(record)) {
            last = new LastRecord(resource.lastGeneration(), resource.lastPosition(), resource.lastLocator());
            offsetKept = resource.offsetNext() - 1;
            offsetKeptEnd = resource.offsetNext();
            return true;
        }
        return false;
    }

    /** Sets {@link #positionRemoved}, and returns whether a removed record is known to have existed. */
    private boolean findRemoved() {
        final StoredLedger atStart = index.removed().atStart();
        final int handle = atStart.ledger().find(name);
        if (handle == RecordView.NO_HANDLE
                || atStart.ledger().read(handle, resourceAtStart).lastPosition() == 0) {
            // A reclaim leaves no trace of a name.
            positionRemoved = atStart.hasReclaims() ? index.positionStart() : 0;
            return false;
        }
        if (start.includes(resourceAtStart.lastToken(), resourceAtStart.lastSequence())) {
            positionRemoved = resourceAtStart.lastPosition();
        }
        return true;
    }

    private boolean readKept(final RecordView record) {
        readKept(offsetKept, record);
        return true;
    }

    /** The resource must be selected. */
    private void readKept(final long offset, final RecordView record) {
        if (last == null) {
            log.locate().read(offset, offsetKeptEnd, record);
        } else if (!index.stored().read(last.generation(), last.position(), last.locator(), record)) {
            throw new JournalCorruptException("kept", last.position(), "a resource's last record is missing");
        }
    }

    /** Returns the offset of the record that {@link #peek} has read, or -1. */
    public long offsetPeeked() {
        final FenceState resource = log.select(name).resource();
        if (!index.isNumbered()) {
            return WireLimits.NO_OFFSET;
        }
        if (offsetKept < offsetKeptEnd) {
            return offsetKept >= resource.offsetTrimmed() ? offsetKept : WireLimits.NO_OFFSET;
        }
        return resource.handle() == scan.handlePeeked()
                ? log.locate().offsetOf(scan.segment(), scan.countFromPeeked())
                : WireLimits.NO_OFFSET;
    }

    /** Returns whether it is still open if the start exists, so that no progress can be reported. */
    public boolean isGapPossible() {
        return isGapPossible;
    }

    /** Returns whether the reader started at the oldest retained record, and earlier ones are known to be removed. */
    public boolean isIncomplete() {
        return isIncomplete;
    }

    /** Returns whether the name has a record from the start position on, be it before the token and sequence. */
    public boolean hasSeenRecord() {
        return hasPassed || start.hasSkipped();
    }

    /** Returns the key of the change that ends the wait after {@link Step#END}. */
    public int key() {
        return scan.key();
    }
}

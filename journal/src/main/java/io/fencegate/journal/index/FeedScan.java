package io.fencegate.journal.index;

import io.fencegate.codecs.WireLimits;
import io.fencegate.journal.index.segment.CatalogScan;
import io.fencegate.journal.index.segment.SegmentRun;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.sender.Identity;
import java.nio.charset.StandardCharsets;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the accepted writes of all names with a prefix in journal order, each with its name, principal and offset. One
 * object serves all feeds in turn, in steps from {@link #start} to {@link #suspend}.
 *
 * <p>A step can start anywhere, because the index has what a record does not store. A step that starts where another ended
 * takes over what that one knew, so a feed looks up each resource once.
 *
 * <p>Any method throws what the index throws, and the step can then still be suspended. Only lookups allocate.
 */
public final class FeedScan implements AutoCloseable {
    /** The bytes of records in one step. It bounds the delay of the readers that share this thread. */
    private static final int STEP_LENGTH = 512 << 10;

    /** A lookup, which may visit every segment's index, counts as this many bytes. */
    private static final int LOOKUP_LENGTH = 32 << 10;

    private static final int SUSPENDED_MAX = 8192;
    private static final long NO_SCAN = 0;
    private static final long FINGERPRINT_FACTOR = 0x9E37_79B9_7F4A_7C15L;

    /** The number under which the cache has what a step knew, by the position at which it ended. */
    private final Long2LongHashMap suspended = new Long2LongHashMap(NO_SCAN);

    /** By such a number, that of an earlier step which ended at the same position. */
    private final Long2LongHashMap displaced = new Long2LongHashMap(NO_SCAN);

    private final HandleCache cache = new HandleCache();
    private final RecordView record = new RecordView();
    private final JournalIndex index;
    private final CatalogScan records;
    private final OffsetLookup offsets;
    private long scans;
    private long scan;
    private long fingerprint;
    private int lengthRead;

    /** Of the last write that {@link #pass} has passed in this step, until another session opens it. */
    private int handlePassed;

    /** Creates a scan, without using the index yet. */
    public FeedScan(final JournalIndex index) {
        this.index = index;
        records = new CatalogScan(index.catalog());
        offsets = new OffsetLookup(index);
    }

    /** Starts a step after a position, from {@link JournalIndex#positionStart()} to {@link JournalIndex#position()}. */
    public void start(final long position) {
        records.seek(position, record);
        fingerprint = position == 0 ? 0 : fingerprintOf(record);
        final long earlier = suspended.remove(position);
        final long other = displaced.remove(earlier);
        if (other != NO_SCAN) {
            suspended.put(position, other);
        }
        scan = earlier == NO_SCAN ? ++scans : earlier;
        lengthRead = 0;
        handlePassed = RecordView.NO_HANDLE;
    }

    /**
     * Passes other records up to the next write of a name with the prefix that fills a buffer, and reads that.
     *
     * @return false at the end of the index, or of the step
     */
    public boolean peek(final DirectBuffer prefix) {
        while (records.position() < index.position() && lengthRead < STEP_LENGTH) {
            records.peek(record);
            if (record.kind() == RecordView.Kind.WRITE_ACCEPTED && isSelected(prefix)) {
                complete();
                return true;
            }
            advance();
        }
        return false;
    }

    private boolean isSelected(final DirectBuffer prefix) {
        if (cache.select(scan, record.handle()).name() == null) {
            cache.name(findName());
        }
        final DirectBuffer name = cache.name();
        boolean isMatch = name.capacity() >= prefix.capacity();
        for (int i = 0; isMatch && i < prefix.capacity(); i++) {
            isMatch = name.getByte(i) == prefix.getByte(i);
        }
        return isMatch;
    }

    /** A handle's tokens rise across names, so one above the reclaimed token belongs to the current name. */
    private DirectBuffer findName() {
        final FenceState resource = index.log().select(record.handle()).resource();
        return record.token() > resource.reclaimedToken()
                ? resource.name()
                : lookedUp(index.earlier().resource(record));
    }

    private DirectBuffer lookedUp(final String text) {
        lengthRead += LOOKUP_LENGTH;
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    private void complete() {
        if (cache.principal() == null) {
            final Identity sender = index.earlier().sender(record);
            cache.principal(lookedUp(Identity.orNone(sender).principal()));
            if (sender == null) {
                cache.losePrincipal();
            }
        }
        if (cache.offsetNext() == HandleCache.UNKNOWN && !record.isDeletion()) {
            cache.offsetNext(offsets.offsetOf(record));
            lengthRead += cache.offsetNext() == 0 ? 0 : LOOKUP_LENGTH;
        }
    }

    /** Passes the write that {@link #peek} has read. */
    public void pass() {
        handlePassed = record.handle();
        advance();
    }

    private void advance() {
        if (SegmentRun.isReset(record)) {
            cache.select(scan, record.handle()).offsetNext(OffsetLookup.offsetAfter(record));
        } else if (record.kind() == RecordView.Kind.FENCE_RAISED) {
            onOpened();
            cache.name(record.bytes());
        } else if (record.kind() == RecordView.Kind.RESOURCE_REOPENED) {
            onOpened();
        } else if (record.kind() == RecordView.Kind.WRITE_ACCEPTED && cache.offsetNext() != HandleCache.UNKNOWN) {
            cache.offsetNext(cache.offsetNext() + 1);
        }
        records.pass(record);
        fingerprint = fingerprintOf(record);
        lengthRead += record.encoded().capacity();
    }

    private void onOpened() {
        cache.select(scan, record.handle()).principal(record.principalBytes());
        if (handlePassed == record.handle()) {
            handlePassed = RecordView.NO_HANDLE;
        }
    }

    /**
     * All members of a cluster get the same value, and a journal that went back has other times at the positions that it
     * reuses. Bookmarks store it, so the formula must not change.
     */
    private static long fingerprintOf(final RecordView record) {
        return record.timestampNs() + record.token() * FINGERPRINT_FACTOR;
    }

    /** Ends the step. */
    public void suspend() {
        if (suspended.size() + displaced.size() >= SUSPENDED_MAX) {
            suspended.clear();
            displaced.clear();
        }
        final long other = suspended.put(records.position(), scan);
        if (other != NO_SCAN) {
            displaced.put(scan, other);
        }
    }

    /** Returns the position of the last record that was passed, whether it was selected or not. */
    public long position() {
        return records.position();
    }

    /** Returns a value that tells the record at {@link #position()} from one of another history; 0 at the start. */
    public long fingerprint() {
        return fingerprint;
    }

    /** Returns the cost of this step, in bytes read. */
    public int lengthRead() {
        return lengthRead;
    }

    /** Returns the write that {@link #peek} has read. The next five methods describe it. */
    public RecordView record() {
        return record;
    }

    public DirectBuffer name() {
        return cache.name();
    }

    public DirectBuffer principal() {
        return cache.principal();
    }

    /** Returns false if the principal is empty because the journal does not have it. */
    public boolean isSenderKnown() {
        return !cache.isPrincipalLost();
    }

    /** Returns {@link WireLimits#NO_OFFSET} for a deletion. */
    public long offset() {
        return record.isDeletion() ? WireLimits.NO_OFFSET : cache.offsetNext();
    }

    /** Returns true only if it has the name and principal of this step's previous write. */
    public boolean hasSameWriter() {
        return record.handle() == handlePassed;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(records, cache);
    }
}

package io.fencegate.journal.index.segment;

import static io.fencegate.journal.index.segment.SegmentIndex.high;
import static io.fencegate.journal.index.segment.SegmentIndex.low;
import static io.fencegate.journal.index.segment.SegmentIndex.pair;

import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.RecordView;
import java.util.Arrays;
import org.agrona.CloseHelper;

/** The index of a segment while its records are being read. It is reused for the next segment. */
final class OpenIndex implements SegmentIndex, AutoCloseable {
    /** The least distance between two seek points, in bytes. */
    private static final int SEEK_INTERVAL = 4096;

    /** By key. */
    private final LongArray runs = new LongArray();

    /** A run has room for a power of two of entries. When that is full, the run moves to the end. */
    private final LongArray entries = new LongArray();

    /** The keys that have a run. */
    private final LongArray keys = new LongArray();

    /** In journal order. */
    private final LongArray bindings = new LongArray();

    private final boolean hasOnlyOpens;
    private int entryCount;
    private int recordCount;
    private int fileOffsetSeek;
    private long timeFirstNs = Long.MAX_VALUE;
    private long timeLastNs = Long.MIN_VALUE;

    /** {@code hasOnlyOpens} saves memory where nobody looks up writes or names. */
    OpenIndex(final boolean hasOnlyOpens) {
        this.hasOnlyOpens = hasOnlyOpens;
    }

    /** Adds the segment's next record. */
    void add(final RecordView record) {
        final int fileOffset = (int) SegmentLocator.offset(record.locator());
        timeFirstNs = Math.min(timeFirstNs, record.timestampNs());
        timeLastNs = Math.max(timeLastNs, record.timestampNs());
        if (record.kind() == RecordView.Kind.FENCE_RAISED || record.kind() == RecordView.Kind.RESOURCE_REOPENED) {
            bindings.add(pair(BindingKeys.ofOpens(record.handle()), fileOffset));
        }
        if (hasOnlyOpens) {
            return;
        }
        if (recordCount == 0 || fileOffset - fileOffsetSeek >= SEEK_INTERVAL) {
            fileOffsetSeek = fileOffset;
            addEntry(RunKeys.SEEK_POINTS, fileOffset, recordCount);
        }
        recordCount++;
        if (SegmentRun.isReset(record)) {
            addEntry(RunKeys.ofResets(record.handle()), fileOffset, 0);
        }
        if (record.kind() == RecordView.Kind.WRITE_ACCEPTED) {
            addWrite(
                    RunKeys.ofWrites(record.handle()),
                    fileOffset,
                    record.bytes().capacity());
        } else if (record.kind() == RecordView.Kind.FENCE_RAISED) {
            bindings.add(pair(BindingKeys.ofName(record.bytes()), fileOffset));
        } else if (record.kind() == RecordView.Kind.FENCE_RECLAIMED) {
            bindings.add(pair(record.handle(), fileOffset));
        }
    }

    private void addWrite(final int key, final int fileOffset, final int payloadLength) {
        final long run = run(key);
        final int lengthBefore = low(run) == 0 ? 0 : low(entries.get(high(run) + low(run) - 1));
        addEntry(key, fileOffset, lengthBefore + payloadLength);
    }

    private void addEntry(final int key, final int fileOffset, final int value) {
        runs.growTo(key + 1);
        final long run = runs.get(key);
        final int count = low(run);
        final int start = (count & count - 1) == 0 ? move(high(run), count) : high(run);
        if (count == 0) {
            keys.add(key);
        }
        entries.set(start + count, pair(fileOffset, value));
        runs.set(key, pair(start, count + 1));
        entryCount++;
    }

    private int move(final int start, final int count) {
        final int moved = entries.size();
        entries.growTo(moved + Math.max(1, 2 * count));
        for (int i = 0; i < count; i++) {
            entries.set(moved + i, entries.get(start + i));
        }
        return moved;
    }

    @Override
    public long run(final int key) {
        return key < runs.size() ? runs.get(key) : 0;
    }

    @Override
    public long entry(final int index) {
        return entries.get(index);
    }

    @Override
    public int bindingAfter(final int key, final int fileOffset) {
        return findBinding(key, firstBindingAfter(fileOffset), 1);
    }

    @Override
    public int bindingUpTo(final int key, final int fileOffset) {
        return findBinding(key, firstBindingAfter(fileOffset) - 1, -1);
    }

    private int firstBindingAfter(final int fileOffset) {
        int first = 0;
        int end = bindings.size();
        while (first < end) {
            final int middle = first + end >>> 1;
            if (low(bindings.get(middle)) <= fileOffset) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return first;
    }

    private int findBinding(final int key, final int from, final int step) {
        for (int i = from; i >= 0 && i < bindings.size(); i += step) {
            if (high(bindings.get(i)) == key) {
                return low(bindings.get(i));
            }
        }
        return IndexedSegment.END;
    }

    /** Returns this index in the layout of {@link SealedIndex}, and empties it. The caller closes the result. */
    LongArray seal(final IndexedSegment segment) {
        final long[] sortedKeys = sorted(keys);
        final LongArray words = SealedIndex.header(segment, sortedKeys.length, bindings.size(), entryCount);
        words.add(timeFirstNs);
        words.add(timeLastNs);
        int start = 0;
        for (final long key : sortedKeys) {
            words.add(pair((int) key, start));
            start += low(runs.get((int) key));
        }
        for (final long binding : sorted(bindings)) {
            words.add(binding);
        }
        for (final long key : sortedKeys) {
            final long run = runs.get((int) key);
            for (int i = 0; i < low(run); i++) {
                words.add(entries.get(high(run) + i));
            }
        }
        clear();
        return words;
    }

    private static long[] sorted(final LongArray array) {
        final long[] values = new long[array.size()];
        Arrays.setAll(values, array::get);
        Arrays.sort(values);
        return values;
    }

    void clear() {
        for (int i = 0; i < keys.size(); i++) {
            runs.set((int) keys.get(i), 0);
        }
        keys.clear();
        entries.clear();
        bindings.clear();
        entryCount = 0;
        recordCount = 0;
        timeFirstNs = Long.MAX_VALUE;
        timeLastNs = Long.MIN_VALUE;
    }

    /** Empties the index, and frees its memory. It can be used again. */
    @Override
    public void close() {
        clear();
        CloseHelper.closeAll(runs, entries, keys, bindings);
    }
}

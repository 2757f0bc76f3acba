package io.fencegate.journal.index.segment;

import static io.fencegate.journal.index.segment.SegmentIndex.high;
import static io.fencegate.journal.index.segment.SegmentIndex.low;
import static io.fencegate.journal.index.segment.SegmentIndex.pair;

import java.io.IOException;

/**
 * The index of a segment that gets no more records: an array of longs, in a file or else in memory.
 *
 * <pre>
 *   0 magic   1 journalId   2 generation   3 segment | salt   4 first position   5 last position
 *   6 number of runs   7 number of bindings   8 number of entries   9 earliest time   10 latest time
 *   runs       key | index of its first entry         sorted by key
 *   bindings   key | file offset                      sorted, as signed numbers
 *   entries    file offset | value                    run by run
 * </pre>
 */
final class SealedIndex implements SegmentIndex, AutoCloseable {
    /** "FENCEIX2" in little-endian order; the digit is the format's version. */
    private static final long MAGIC = 0x3258_4945_434E_4546L;

    private static final int RUN_COUNT = 6;
    private static final int BINDING_COUNT = 7;
    private static final int ENTRY_COUNT = 8;
    private static final int TIME_FIRST = 9;
    private static final int TIME_LAST = 10;
    private static final int RUNS = 11;

    private final IndexedSegment segment;
    private final IndexFiles files;
    private final int cacheId;

    /** Null if the file has the index. */
    private LongArray memory;

    private int bindingsStart;
    private int entriesStart;
    private int entryCount;

    private SealedIndex(final IndexedSegment segment, final IndexFiles files, final LongArray memory) {
        this.segment = segment;
        this.files = files;
        this.memory = memory;
        cacheId = files.newCacheId();
    }

    /** Returns the start of an index, up to its times. */
    static LongArray header(final IndexedSegment segment, final int runs, final int bindings, final int entries) {
        final LongArray words = new LongArray();
        for (final long word : identityOf(segment)) {
            words.add(word);
        }
        words.add(runs);
        words.add(bindings);
        words.add(entries);
        return words;
    }

    /** A segment is only appended to, and one that is created again has a new salt. So these determine its records. */
    private static long[] identityOf(final IndexedSegment segment) {
        return new long[] {
            MAGIC,
            segment.id().journalId(),
            segment.id().generation(),
            pair(segment.id().number(), segment.salt()),
            segment.positionFirst(),
            segment.positionLast()
        };
    }

    /** Takes over an index that has just been built. */
    static SealedIndex of(final IndexedSegment segment, final IndexFiles files, final LongArray words) {
        return new SealedIndex(segment, files, words).readCounts();
    }

    /** Opens a segment's index file. Returns null if it is missing, damaged or outdated. */
    static SealedIndex open(final IndexedSegment segment, final IndexFiles files) {
        final SealedIndex index = new SealedIndex(segment, files, null);
        if (!files.tryLoad(segment, index.cacheId, 0)) {
            return null;
        }
        final long[] identity = identityOf(segment);
        for (int i = 0; i < identity.length; i++) {
            if (index.word(i) != identity[i]) {
                return null;
            }
        }
        return index.readCounts();
    }

    private SealedIndex readCounts() {
        bindingsStart = RUNS + (int) word(RUN_COUNT);
        entriesStart = bindingsStart + (int) word(BINDING_COUNT);
        entryCount = (int) word(ENTRY_COUNT);
        return this;
    }

    /** Moves the index from memory to its file, unless it is there already. */
    void store() throws IOException {
        if (memory != null) {
            files.write(segment, memory);
            close();
        }
    }

    @Override
    public long run(final int key) {
        final int at = firstAtLeast(pair(key, 0), RUNS, bindingsStart);
        if (at == bindingsStart || high(word(at)) != key) {
            return 0;
        }
        final int start = low(word(at));
        return pair(start, (at + 1 == bindingsStart ? entryCount : low(word(at + 1))) - start);
    }

    @Override
    public long entry(final int index) {
        return word(entriesStart + index);
    }

    @Override
    public int bindingAfter(final int key, final int fileOffset) {
        final int at = firstAtLeast(pair(key, fileOffset + 1), bindingsStart, entriesStart);
        return at < entriesStart && high(word(at)) == key ? low(word(at)) : IndexedSegment.END;
    }

    @Override
    public int bindingUpTo(final int key, final int fileOffset) {
        final int at = firstAtLeast(pair(key, fileOffset) + 1, bindingsStart, entriesStart) - 1;
        return at >= bindingsStart && high(word(at)) == key ? low(word(at)) : IndexedSegment.END;
    }

    /** Returns whether the range of the records' times overlaps another, in nanoseconds since the epoch. */
    boolean overlaps(final long sinceNs, final long untilNs) {
        return word(TIME_FIRST) <= untilNs && word(TIME_LAST) >= sinceNs;
    }

    private int firstAtLeast(final long value, final int from, final int to) {
        int first = from;
        int end = to;
        while (first < end) {
            final int middle = first + end >>> 1;
            if (word(middle) < value) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return first;
    }

    private long word(final int index) {
        if (memory != null) {
            return memory.get(index);
        }
        if (!files.tryLoad(segment, cacheId, index)) {
            segment.discardIndex();
            throw IndexPendingException.INSTANCE;
        }
        return files.cached(cacheId, index);
    }

    @Override
    public void close() {
        if (memory != null) {
            memory.close();
            memory = null;
        }
    }
}

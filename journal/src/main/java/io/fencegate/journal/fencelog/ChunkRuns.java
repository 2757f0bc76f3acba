package io.fencegate.journal.fencelog;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;

/**
 * Internal: ranges of offsets that are known to hold only chunks of snapshots. A resource is identified by its
 * incarnation, which is a position and therefore unique.
 *
 * <p>Not thread-safe. A lookup does not allocate.
 */
public final class ChunkRuns {
    static final int RUN_LENGTH = 3 * Long.BYTES;

    /** For each incarnation, the first offset and the end of each run. */
    private final Long2ObjectHashMap<LongArrayList> runs = new Long2ObjectHashMap<>();

    private int count;

    public ChunkRuns() {}

    /** Notes that the offsets from {@code first} and before {@code end} hold chunks. Only the last run can grow. */
    public void add(final long incarnation, final long first, final long end) {
        final LongArrayList bounds = runs.computeIfAbsent(incarnation, key -> new LongArrayList());
        final int last = bounds.size() - 1;
        if (last > 0 && bounds.getLong(last) == first) {
            bounds.setLong(last, end);
            return;
        }
        bounds.addLong(first);
        bounds.addLong(end);
        count++;
    }

    /** Returns the end of a run that has this offset, or else the offset. */
    public long endOfRunAt(final long incarnation, final long offset) {
        final LongArrayList bounds = runs.get(incarnation);
        for (int i = 0; bounds != null && i < bounds.size(); i += 2) {
            if (offset >= bounds.getLong(i) && offset < bounds.getLong(i + 1)) {
                return bounds.getLong(i + 1);
            }
        }
        return offset;
    }

    boolean has(final long incarnation) {
        return runs.containsKey(incarnation);
    }

    public int count() {
        return count;
    }

    public void clear() {
        runs.clear();
        count = 0;
    }

    /** Drops the runs that end below the offset that a function returns for their incarnation. */
    void dropBelow(final LongUnaryOperator offsetMin) {
        for (final Iterator<Map.Entry<Long, LongArrayList>> all =
                        runs.entrySet().iterator();
                all.hasNext(); ) {
            final Map.Entry<Long, LongArrayList> entry = all.next();
            final long limit = offsetMin.applyAsLong(entry.getKey());
            final LongArrayList bounds = entry.getValue();
            for (int i = bounds.size() - 1; i > 0; i -= 2) {
                if (bounds.getLong(i) < limit) {
                    bounds.removeAt(i);
                    bounds.removeAt(i - 1);
                    count--;
                }
            }
            if (bounds.isEmpty()) {
                all.remove();
            }
        }
    }

    void encode(final ByteBuffer bytes) {
        runs.forEachLong((incarnation, bounds) -> {
            for (int i = 0; i < bounds.size(); i += 2) {
                bytes.putLong(incarnation).putLong(bounds.getLong(i)).putLong(bounds.getLong(i + 1));
            }
        });
    }
}

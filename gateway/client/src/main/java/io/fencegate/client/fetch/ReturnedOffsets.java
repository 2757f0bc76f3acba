package io.fencegate.client.fetch;

import io.fencegate.client.session.reader.ReadMark;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The plain offsets that a client has returned lately, each with the history in which it was reached, so that a read
 * from one is checked like a read from a bookmark. An offset that is returned again stands for the newer history. A
 * failed check forgets nothing, because another view may hold the same offset.
 *
 * <p>Thread-safe. Does not allocate once a resource has all its entries.
 */
public final class ReturnedOffsets {
    static final int PER_RESOURCE_MAX = 64;
    static final int TOTAL_MAX = 16_384;

    /** Both the resources and their entries are in the order of their last use. */
    private final Map<String, List<Entry>> resources = new LinkedHashMap<>(16, 0.75f, true);

    private int total;

    private static final class Entry {
        private final ReadMark mark = new ReadMark();
        private long offset;
    }

    public ReturnedOffsets() {}

    /** Notes that an offset is returned for a point. Only chunks of snapshots lie between the two. */
    public synchronized void add(final String resource, final long offset, final ReadMark mark) {
        if (!mark.hasHistory()) {
            return;
        }
        final List<Entry> entries = resources.computeIfAbsent(resource, name -> new ArrayList<>(1));
        Entry entry = use(entries, offset);
        if (entry == null) {
            final boolean isFull = entries.size() == PER_RESOURCE_MAX;
            entry = isFull ? entries.remove(0) : new Entry();
            entries.add(entry);
            total += isFull ? 0 : 1;
        }
        entry.offset = offset;
        entry.mark.set(mark);
        while (total > TOTAL_MAX) {
            final Iterator<List<Entry>> oldest = resources.values().iterator();
            final List<Entry> shortened = oldest.next();
            shortened.remove(0);
            total--;
            if (shortened.isEmpty()) {
                oldest.remove();
            }
        }
    }

    /** Returns where a read from a plain offset starts. Throws {@link IllegalArgumentException} if that is invalid. */
    public synchronized ReadStart startAt(final String resource, final long offset) {
        final ReadStart plain = ReadStart.of(resource, offset);
        final List<Entry> entries = resources.get(resource);
        final Entry entry = entries == null ? null : use(entries, offset);
        return entry == null ? plain : new ReadStart(resource, offset, entry.mark.toPosition(), plain.origin());
    }

    /** Moves an offset's entry to the end and returns it; null if there is none. */
    private static Entry use(final List<Entry> entries, final long offset) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).offset == offset) {
                final Entry entry = entries.remove(i);
                entries.add(entry);
                return entry;
            }
        }
        return null;
    }
}

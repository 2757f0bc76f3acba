package io.fencegate.journal.chain;

import io.fencegate.journal.recovery.RecordView;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Checks that kept writes have their offsets in the order in which they were accepted. Offsets are stored beside the
 * records, so no hash covers them, but the records' own positions, tokens and sequences show the order.
 *
 * <p>Not thread-safe. Allocates once for each handle.
 */
final class KeptOrder {
    private final Int2ObjectHashMap<Write> previous = new Int2ObjectHashMap<>();

    /** A handle's latest write so far. */
    private static final class Write {
        private long incarnation;
        private long offset;
        private long position;
        private long token;
        private long sequence;
    }

    /** Adds a handle's next kept write. Returns false if it cannot have this offset. */
    boolean add(final RecordView record, final long incarnation, final long offset) {
        final Write last = previous.computeIfAbsent(record.handle(), _ -> new Write());
        final boolean isFirst = last.position == 0 || last.incarnation != incarnation;
        final boolean isInOrder = isFirst || follows(last, record, offset);
        last.incarnation = incarnation;
        last.offset = offset;
        last.position = record.position();
        last.token = record.token();
        last.sequence = record.sequence();
        return isInOrder;
    }

    private static boolean follows(final Write last, final RecordView record, final long offset) {
        if (offset <= last.offset || record.position() <= last.position) {
            return false;
        }
        // Between two files, the dead records of a resource may leave a hole.
        return offset > last.offset + 1 || record.sequence() == (record.token() == last.token ? last.sequence + 1 : 1);
    }
}

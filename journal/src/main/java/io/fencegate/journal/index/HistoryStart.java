package io.fencegate.journal.index;

import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;

/** The first record that a reader of a name's history still wants: at or after a position, and a token and sequence. */
final class HistoryStart {
    /** Records in journal order, by a number. */
    @FunctionalInterface
    interface Records {
        void read(long number, RecordView record);
    }

    private final long token;
    private final long sequence;
    private long position;
    private boolean hasSkipped;

    /** Position 0 is the oldest retained record, and token 0 is any. */
    HistoryStart(final long position, final long token, final long sequence) {
        this.position = position;
        this.token = token;
        this.sequence = sequence;
    }

    long position() {
        return position;
    }

    /** Notes that the reader needs nothing up to a position. */
    void moveAfter(final long positionDone) {
        position = Math.max(position, positionDone + 1);
    }

    boolean hasToken() {
        return token != 0;
    }

    /** Returns whether a write is at or after the token and sequence. */
    boolean includes(final long writeToken, final long writeSequence) {
        return writeToken > token || writeToken == token && writeSequence >= sequence;
    }

    boolean isExactly(final RecordView record) {
        return record.token() == token && record.sequence() == sequence;
    }

    /** Returns whether a record at or after the position was passed over because of its token and sequence. */
    boolean hasSkipped() {
        return hasSkipped;
    }

    /** Returns whether a record precedes the start. A name's tokens never decrease, so such records come first. */
    boolean skips(final RecordView record) {
        final boolean isEarlierWrite = !includes(record.token(), record.sequence());
        hasSkipped |= isEarlierWrite && record.position() >= position;
        return isEarlierWrite || record.position() < position;
    }

    /** Returns the number of the first wanted record in a range, or the end of the range. */
    long search(final Records records, final long from, final long to, final RecordView record) {
        if (from == to || skips(records, to - 1, record)) {
            return to;
        }
        long first = from;
        long end = to - 1;
        while (first < end) {
            final long middle = first + end >>> 1;
            if (skips(records, middle, record)) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return first;
    }

    private boolean skips(final Records records, final long number, final RecordView record) {
        try {
            records.read(number, record);
            return skips(record);
        } catch (final JournalCorruptException damaged) {
            // It may be wanted. The reader then gets the records before it, and the error.
            return false;
        }
    }
}

package io.fencegate.journal.chain;

import io.fencegate.journal.chain.ChainReport.Differs;
import io.fencegate.journal.recovery.JournalCorruptException;

/**
 * Finds where a journal first differs from a checkpoint, by comparing it with the stored nodes. Those may have been
 * rewritten too, so they narrow the range only if they themselves give the checkpoint.
 *
 * <p>Not thread-safe. Runs once.
 */
final class DifferenceSearch {
    private final NodeFile rows;
    private final Frontier actual;
    private final Frontier stored;
    private final ChainCheckpoint checkpoint;
    private long row;
    private long rowEnd;
    private long sameUpTo;

    /** The end of the first row that differs, or 0. */
    private long differsUpTo;

    /** Prepares to follow a range, still empty, that is computed from the journal. */
    DifferenceSearch(final NodeFile rows, final Frontier actual, final ChainCheckpoint checkpoint) {
        this.rows = rows;
        this.actual = actual;
        this.checkpoint = checkpoint;
        stored = new Frontier(checkpoint.positionFirst());
        sameUpTo = stored.last();
        try {
            row = rows.rowOf(checkpoint.positionFirst());
            rowEnd =
                    rows.last() <= checkpoint.positionLast() ? rows.count() : rows.rowOf(checkpoint.positionLast() + 1);
        } catch (final JournalCorruptException damaged) {
            rowEnd = 0;
        }
    }

    /** Call it after each node that is added to the journal's range. */
    void onAdded(final Node node) {
        readRowsUpTo(node.last);
        if (row >= rowEnd && stored.isNext(node)) {
            // The checkpoint reaches beyond the stored rows, or ends inside one.
            stored.add(node);
        }
        if (differsUpTo == 0 && stored.last() == actual.last()) {
            if (stored.isSame(actual)) {
                sameUpTo = actual.last();
            } else {
                differsUpTo = actual.last();
            }
        }
    }

    private void readRowsUpTo(final long position) {
        try {
            while (row < rowEnd && rows.readAfter(stored, row).last <= position) {
                stored.add(rows.read(row++));
                if (differsUpTo == 0 && stored.last() > actual.last()) {
                    // The journal ends inside this row.
                    differsUpTo = stored.last();
                }
            }
        } catch (final JournalCorruptException unusable) {
            rowEnd = 0;
        }
    }

    /** Returns the range that differs, once the journal's range is complete and does not give the checkpoint. */
    Differs result() {
        final long last = checkpoint.positionLast();
        readRowsUpTo(last);
        final boolean isShort = actual.last() < last;
        final String reason = isShort
                ? "the journal ends before the checkpoint: positionLast=" + actual.last()
                : "the records do not match the checkpoint";
        if (stored.last() == last && stored.checkpoint(checkpoint.journalId()).equals(checkpoint)) {
            return new Differs(sameUpTo + 1, differsUpTo, reason, false);
        }
        final String advice = isShort
                ? "; an earlier checkpoint can verify the records that it has"
                : "; nor does the journal's stored chain, so only an earlier checkpoint can narrow the range";
        return new Differs(checkpoint.positionFirst(), last, reason + advice, isShort);
    }
}

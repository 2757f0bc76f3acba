package io.fencegate.verification.flips;

import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.verification.history.Journals;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;

/** A hash of each record that a reader returns, up to the journal's end or its first damage. One thread. */
final class RecordDigests {
    private final LongArrayList records = new LongArrayList();
    private final long generationEnd;

    private RecordDigests(final long generationEnd) {
        this.generationEnd = generationEnd;
    }

    /** Reads a journal's records of the generations below {@code generationEnd}. */
    static RecordDigests of(final Path journal, final long generationEnd) {
        final RecordDigests digests = new RecordDigests(generationEnd);
        try {
            Journals.read(journal, digests::onRecord);
        } catch (final JournalCorruptException damage) {
            // What was read before it counts.
            return digests;
        }
        return digests;
    }

    private void onRecord(final RecordView record) {
        if (record.generation() < generationEnd) {
            long sum = record.kind().ordinal();
            sum = sum * 31 + record.position();
            sum = sum * 31 + record.generation();
            sum = sum * 31 + record.handle();
            sum = sum * 31 + record.token();
            sum = sum * 31 + record.sequence();
            final DirectBuffer bytes = record.bytes();
            for (int i = 0; i < bytes.capacity(); i++) {
                sum = sum * 31 + bytes.getByte(i);
            }
            records.addLong(sum);
        }
    }

    int size() {
        return records.size();
    }

    /** Returns whether these records are a prefix of the other ones. */
    boolean isBeginningOf(final RecordDigests whole) {
        for (int i = 0; i < records.size(); i++) {
            if (i >= whole.records.size() || records.getLong(i) != whole.records.getLong(i)) {
                return false;
            }
        }
        return true;
    }
}

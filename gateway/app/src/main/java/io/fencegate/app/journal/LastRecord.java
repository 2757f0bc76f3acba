package io.fencegate.app.journal;

import io.fencegate.journal.JournalReader;
import io.fencegate.journal.Replay;
import java.nio.file.Path;
import org.agrona.collections.MutableLong;

/**
 * The end of a journal's intact records.
 *
 * @param position that of the last record
 * @param timeNs its time in nanoseconds since the epoch, or 0 if retention has removed it
 */
public record LastRecord(long position, long timeNs) {
    private static final int POLL_LIMIT = 1024;

    /** Reads the journal from its last synced record on. A copy may have a torn tail. */
    public static LastRecord of(final Path journal, final boolean isCopy) {
        final MutableLong timeNs = new MutableLong();
        try (JournalReader head = JournalReader.open(journal);
                JournalReader tail = (isCopy ? Replay.of(journal).copy() : Replay.of(journal))
                        .positions(Math.max(1, head.syncedPosition()), Long.MAX_VALUE)
                        .nameless()
                        .open()) {
            int polled;
            do {
                polled = tail.poll(record -> timeNs.set(record.timestampNs()), POLL_LIMIT);
            } while (polled > 0);
            return new LastRecord(tail.position(), timeNs.get());
        }
    }
}

package io.fencegate.journal;

import io.fencegate.journal.backup.LiveCopy;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;

/** Finds the last record of a journal that another process may be writing. Not thread-safe. */
final class JournalEndFinder implements LiveCopy.EndFinder {
    private static final int POLL_LIMIT = 4096;

    private final Path journal;
    private long position;
    private long generation;
    private long locator;
    private int length;
    private long timestampNs;

    JournalEndFinder(final Path journal) {
        this.journal = journal;
    }

    @Override
    public LiveCopy.End find() {
        position = 0;
        try (JournalReader head = JournalReader.open(journal)) {
            readFrom(head.syncedPosition());
            if (position == 0) {
                readStartOfHistory(head);
            }
        } catch (final JournalTrimmedException overtaken) {
            return null;
        }
        if (position == 0) {
            return null;
        }
        final long end = BitUtil.align(SegmentLocator.offset(locator) + Integer.BYTES + length, (long) Integer.BYTES);
        return new LiveCopy.End(position, generation, SegmentLocator.segment(locator), end);
    }

    /**
     * Reads to the end. In case the gateway writes faster than this reads, it also stops after a second, once it
     * reaches records appended that late.
     */
    private void readFrom(final long syncedPosition) {
        final long laterNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.SECONDS.toNanos(1);
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        try (JournalReader tail = Replay.of(journal)
                .positions(syncedPosition, Long.MAX_VALUE)
                .nameless()
                .open()) {
            int polled;
            do {
                polled = tail.poll(this::onRecord, POLL_LIMIT);
            } while (polled == POLL_LIMIT
                    && (timestampNs < laterNs || System.nanoTime() - deadlineNs < 0 || position == 0));
        }
    }

    /**
     * Retained history starts after a segment's first record or batch, which readers skip. It may end the journal.
     */
    private void readStartOfHistory(final JournalReader head) {
        final JournalDirectory directory = head.directory();
        try (TrimmedHistory history = TrimmedHistory.open(directory);
                StoredRecords records = new StoredRecords(directory, head.journalId())) {
            final Checkpoint start = history.checkpoint();
            if (start.position() == 0 || start.position() < head.syncedPosition()) {
                throw new JournalCorruptException(
                        journal.toString(), head.syncedPosition(), "the last synced record is missing");
            }
            final RecordView record = new RecordView();
            if (records.read(start.generation(), start.position(), start.locator(), record)) {
                onRecord(record);
                generation = start.generation();
                locator = start.locator();
            }
        }
    }

    /** The reader delivers only whole batches, but a poll may end inside one. */
    private void onRecord(final RecordView record) {
        if (!record.isBatchEnd()) {
            return;
        }
        position = record.position();
        generation = record.generation();
        locator = record.locator();
        length = record.encoded().capacity();
        timestampNs = record.timestampNs();
    }
}

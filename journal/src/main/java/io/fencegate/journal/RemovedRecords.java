package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.queue.SegmentSearch;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.sender.Identity;
import io.fencegate.journal.sender.SenderTable;
import java.nio.file.Path;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.agrona.CloseHelper;

/**
 * Internal: the part of a journal that retention has removed, which a {@link JournalReader} does not deliver. It has the
 * range of its positions and times, and the writes that retention has kept.
 *
 * <p>Not thread-safe.
 */
public final class RemovedRecords implements AutoCloseable {
    /** Receives kept writes. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Receives one.
         *
         * @param write valid only during the call
         * @param resource its name
         * @param offset its offset in the resource
         * @param sender null if that is not stored
         */
        void onWrite(RecordView write, String resource, long offset, Identity sender);
    }

    private final JournalDirectory directory;
    private final long journalId;
    private final SenderTable senders;
    private final TrimmedHistory history;

    private RemovedRecords(
            final JournalDirectory directory,
            final long journalId,
            final SenderTable senders,
            final TrimmedHistory history) {
        this.directory = directory;
        this.journalId = journalId;
        this.senders = senders;
        this.history = history;
    }

    /**
     * Opens the start of history.
     *
     * @param journal the journal's directory
     * @return a view that later retention does not change; the caller must close it
     */
    public static RemovedRecords open(final Path journal) {
        final long journalId;
        try (JournalReader reader = JournalReader.open(journal)) {
            journalId = reader.journalId();
        }
        final JournalDirectory directory = new JournalDirectory(journal);
        while (true) {
            final TrimmedHistory history = TrimmedHistory.open(directory);
            final RemovedRecords removed;
            try {
                removed = new RemovedRecords(directory, journalId, SenderTable.read(directory), history);
            } catch (final RuntimeException e) {
                history.close();
                throw e;
            }
            if (removed.senders.position() == removed.positionLast()) {
                return removed;
            }
            removed.close();
        }
    }

    /** {@return the position of the last removed record, or 0 if there is none} */
    public long positionLast() {
        return history.checkpoint().position();
    }

    /** {@return a time, in nanoseconds since the epoch, before which no removed record was appended} */
    public long timeFirstNs() {
        return senders.timeFirstNs();
    }

    /** {@return the time of the latest removed record, or {@link Long#MAX_VALUE} if that is unknown} */
    public long timeLastNs() {
        if (senders.timeLastNs() != Long.MIN_VALUE || positionLast() == 0) {
            return senders.timeLastNs();
        }
        // An earlier release stored no times, but the last removed record begins a segment that is still there.
        final Checkpoint start = history.checkpoint();
        return new SegmentSearch(directory, journalId, start)
                .timestampFirstNs(start.generation(), SegmentLocator.segment(start.locator()));
    }

    /**
     * Reads the removed writes that are still stored, resource by resource, and each resource's in order. Call it once.
     *
     * @param resources selects names
     * @param handler receives the writes
     * @throws JournalCorruptException if one of them is damaged
     */
    public void forEachKept(final Predicate<String> resources, final Handler handler) {
        final FenceState resource = new FenceState();
        int intact = 0;
        try (KeptRecords kept = new KeptRecords(directory, journalId);
                StoredRecords pinned = new StoredRecords(directory, journalId)) {
            kept.refresh();
            for (; history.nextResource(resource); intact++) {
                if (!resource.isVacant() && resources.test(resource.nameText())) {
                    read(resource, kept, pinned, handler);
                }
            }
        }
        if (intact != history.checkpoint().resources()) {
            throw new JournalCorruptException(
                    history.file(),
                    positionLast(),
                    "checkpoint is damaged: resources=" + history.checkpoint().resources() + " intact=" + intact);
        }
    }

    private void read(
            final FenceState resource, final KeptRecords kept, final StoredRecords pinned, final Handler handler) {
        final String name = resource.nameText();
        final ObjLongConsumer<RecordView> deliver = (write, offset) -> {
            // A lower token belongs to an earlier name of the handle.
            if (write.token() > resource.reclaimedToken() && write.position() <= positionLast()) {
                handler.onWrite(write, name, offset, senders.senderOfKept(write));
            }
        };
        kept.forEach(resource.handle(), deliver);
        if (resource.hasRecord() && resource.lastPosition() > kept.list().positionCopied()) {
            final RecordView last = new RecordView();
            if (pinned.read(resource.lastGeneration(), resource.lastPosition(), resource.lastLocator(), last)) {
                deliver.accept(last, resource.offsetNext() - 1);
            }
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(senders, history);
    }
}

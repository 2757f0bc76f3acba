package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLog;
import io.fencegate.journal.fencelog.HistorySummary;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.segment.GenerationWriter;
import io.fencegate.journal.sender.SenderTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import org.agrona.CloseHelper;
import org.agrona.collections.Int2IntHashMap;

/**
 * One journal that a split writes. Each of the parent's handles that it needs gets the next free number, and keeps it.
 * So a handle's tokens still rise across names, and the child's table is never larger than the parent's.
 *
 * <p>Not thread-safe.
 */
final class SplitChild implements AutoCloseable {
    private final Int2IntHashMap handles = new Int2IntHashMap(RecordView.NO_HANDLE);
    private final FenceLedger table = new FenceLedger(new SecureRandom().nextLong());
    private final JournalConfig config;
    private final JournalDirectory directory;
    private final long journalId;
    private GenerationWriter writer;
    private long generation;
    private long position;
    private long locator;
    private int crc;

    SplitChild(final JournalConfig config, final long journalId) {
        this.config = config;
        this.journalId = journalId;
        directory = new JournalDirectory(config.directory());
    }

    JournalDirectory directory() {
        return directory;
    }

    /** Returns every resource's state after the last appended record. */
    FenceLedger table() {
        return table;
    }

    /** Returns the child's number for one of the parent's handles, and assigns it on first use. */
    int handleOf(final int parentHandle) {
        if (parentHandle != RecordView.NO_HANDLE && !handles.containsKey(parentHandle)) {
            handles.put(parentHandle, handles.size());
        }
        return handles.get(parentHandle);
    }

    /** Adds a resource to the start of history. Changes the handle in {@code resource}. */
    void restore(final int parentHandle, final FenceState resource) {
        final int nameLength = resource.name().capacity();
        require(table.restore(resource.named(handleOf(parentHandle), resource.name(), 0, nameLength)));
    }

    /**
     * Stores the start of history, after {@link #restore}. The segment numbers continue after the parent's, so that the
     * locator of an earlier record names no segment, and readers find that record in the kept files.
     *
     * @param placeholder for the record at the start
     */
    void beginAt(
            final TrimmedHistory history,
            final SenderTable senders,
            final HistorySummary summary,
            final RecordCopy placeholder)
            throws IOException {
        final Checkpoint start = history.checkpoint();
        table.restoreHeader(history);
        beginGeneration(start.generation(), SegmentLocator.segment(start.locator()) + 1);
        position = start.position() - 1;
        append(placeholder, start.generation(), true);
        final Path file = TrimmedHistory.prepare(directory, journalId, checkpoint(start.syncedPosition()), table);
        final int[] parentHandles = new int[table.size()];
        final FenceState resource = new FenceState();
        handles.forEachInt((parent, own) ->
                parentHandles[own] = table.read(own, resource).isVacant() ? RecordView.NO_HANDLE : parent);
        senders.appendTo(file, table.size(), own -> parentHandles[own], parent -> 0);
        summary.appendTo(file, table);
        Files.move(file, directory.trimmed(position), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Appends a record at the next position, without applying it. */
    void append(final RecordCopy record, final long recordGeneration, final boolean isBatchStart) throws IOException {
        if (recordGeneration != generation) {
            beginGeneration(recordGeneration, 1);
        }
        if (isBatchStart) {
            writer.rollAt(config.segmentLength());
        }
        crc = record.chain(crc, writer.salt());
        locator = writer.append(record.bytes(), record.length());
        position++;
    }

    /** Appends a record at the next position, and applies it to the table. */
    void appendAndApply(final RecordCopy record, final long recordGeneration, final boolean isBatchStart)
            throws IOException {
        append(record, recordGeneration, isBatchStart);
        require(table.apply(record.view(generation, locator)));
    }

    private void beginGeneration(final long next, final int segmentFirst) throws IOException {
        if (writer != null) {
            writer.finish();
        }
        generation = next;
        writer = new GenerationWriter(directory, journalId, next, segmentFirst - 1, config.freeFloorBytes());
    }

    /** Syncs the records, and writes the checkpoint that makes the directory a journal. */
    void finish() throws IOException {
        writer.finish();
        try (FenceLog log =
                FenceLog.begin(directory, journalId, checkpoint(position), table, config.fenceLogReserveLength())) {
            log.positionSynced(position);
            log.sync();
        }
    }

    private Checkpoint checkpoint(final long syncedPosition) {
        return new Checkpoint(
                generation, generation, position, locator, crc, syncedPosition, 0, table.floor(), table.size());
    }

    long position() {
        return position;
    }

    private void require(final String violation) {
        if (violation != null) {
            throw new IllegalStateException(
                    "a split wrote an invalid journal: directory=" + directory.root() + " reason: " + violation);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(writer, table);
    }
}

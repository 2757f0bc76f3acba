package io.fencegate.verification.checker.model;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import java.util.ArrayList;
import java.util.List;

/**
 * What a kept resource must contain: its records by offset, and its trims. The last records can be in doubt, until the
 * next holder learns where the resource ends. The checks throw a {@link CommandException} with VIOLATION. Thread-safe.
 */
public final class LogModel implements History {
    /** In place of a journal's last position: the gateway has everything that was acknowledged. */
    public static final long LIVE = Long.MAX_VALUE;

    private static final long CHUNK = -2;

    /** The mark of a replicated log. Its token is unknown, because a take-over that failed may have written it. */
    private static final Entry MARK = new Entry(0, CHUNK, true, 0, 0);

    private final String name;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Trim> trims = new ArrayList<>();
    private final List<Snapshot> snapshots = new ArrayList<>();

    /** The records from this offset on are in doubt. */
    private int offsetCertain;

    /** A record, with the digest of the state after it. Its position is 0 unless the writer has learnt it. */
    private record Entry(long token, long content, boolean isLastOfBatch, long digest, long position) {}

    /** A trim, with the resource's next offset when it was sent. */
    private record Trim(long before, long offsetNext, boolean isCertain) {}

    /** A snapshot that is complete unless its records are dropped, from its offset to the one after it. */
    private record Snapshot(long offset, long offsetNext) {}

    /** Creates the model of a resource without records. */
    public LogModel(final String name) {
        this.name = name;
    }

    /** Returns the digest of a state after one more record. That of the empty state is 0. */
    public static long digest(final long previous, final long offset, final long token, final long content) {
        final long multiplier = 0x9E3779B97F4A7C15L;
        return ((previous * multiplier + offset) * multiplier + token) * multiplier + content;
    }

    @Override
    public String name() {
        return name;
    }

    /** Returns the offset after the last record that is known to be stored. */
    public synchronized long offsetCertain() {
        return offsetCertain;
    }

    /** Returns the highest offset before which a trim was sent. */
    public synchronized long offsetTrimmed() {
        return trims.stream().mapToLong(Trim::before).max().orElse(0);
    }

    /** Returns the highest known position, or 0. */
    public synchronized long positionLast() {
        final int end = endAt(LIVE);
        return end == 0 ? 0 : entries.get(end - 1).position;
    }

    /** Checks the next offset that a new holder has found, which settles the records in doubt. */
    public synchronized void onOpened(final String source, final long offsetNext) {
        checkEnd(source, offsetNext, LIVE);
        offsetCertain = (int) offsetNext;
        dropFrom(offsetCertain);
    }

    /** Adds the mark that a take-over is about to write, if the resource is empty. */
    public synchronized void expectMark() {
        if (entries.isEmpty()) {
            entries.add(MARK);
        }
    }

    /** Adds a batch that is about to be sent. */
    public synchronized void addBatch(final long token, final List<byte[]> payloads) {
        for (int i = 0; i < payloads.size(); i++) {
            final long content = StoredRecord.contentOf(payloads.get(i));
            final long digest = digest(digestAt(entries.size()), entries.size(), token, content);
            entries.add(new Entry(token, content, i == payloads.size() - 1, digest, 0));
        }
    }

    /** Returns whether there are records that no snapshot covers. */
    public synchronized boolean hasRecordsToSave() {
        return entries.size() > newestSnapshot().offsetNext && entryAt(entries.size() - 1L) != MARK;
    }

    /** Adds a snapshot that is about to be written, and its trim: at the previous snapshot, or else at this one. */
    public synchronized void addSnapshot(final long token, final int chunks, final boolean leavesMargin) {
        final long previous = newestSnapshot().offset;
        final int offset = entries.size();
        for (int i = 0; i < chunks; i++) {
            entries.add(new Entry(token, CHUNK, true, digestAt(offset), 0));
        }
        snapshots.add(new Snapshot(offset, entries.size()));
        addTrim(leavesMargin ? previous : offset);
    }

    /** Allows a trim at the newest snapshot, as a full disk causes it. The last one that was sent may be incomplete. */
    public synchronized void onDiskFull() {
        snapshots.stream()
                .skip(Math.max(0, snapshots.size() - 2))
                .forEach(snapshot -> trims.add(new Trim(snapshot.offset, snapshot.offsetNext, false)));
    }

    private Snapshot newestSnapshot() {
        return snapshots.isEmpty() ? new Snapshot(0, 0) : snapshots.get(snapshots.size() - 1);
    }

    /** Adds a trim that is about to be sent. */
    public synchronized void addTrim(final long before) {
        trims.add(new Trim(before, entries.size(), false));
    }

    /** From now on, the records in doubt must be stored. The last of them has got this offset. */
    public synchronized void onAcknowledged(final long offsetLast) {
        if (offsetLast != entries.size() - 1) {
            throw violation("a write", "ends at offset " + offsetLast + " instead of " + (entries.size() - 1));
        }
        offsetCertain = entries.size();
    }

    /** From now on, the last trim must be in effect. */
    public synchronized void onTrimmed() {
        final Trim last = trims.get(trims.size() - 1);
        trims.set(trims.size() - 1, new Trim(last.before, last.offsetNext, true));
    }

    /** From now on, the records in doubt must not be stored. */
    public synchronized void onRefused() {
        dropFrom(offsetCertain);
    }

    /** Records the position of an acknowledged record, by which a backup is known to contain it or not. */
    public synchronized void onPosition(final long offset, final long position) {
        final Entry entry = entries.get((int) offset);
        entries.set((int) offset, new Entry(entry.token, entry.content, entry.isLastOfBatch, entry.digest, position));
    }

    /** Goes back to a journal that ends at a position, as a restore does. */
    public synchronized void truncate(final long positionLast) {
        offsetCertain = endAt(positionLast);
        dropFrom(batchAfter(positionLast));
        trims.replaceAll(
                trim -> trim.offsetNext < offsetCertain ? trim : new Trim(trim.before, trim.offsetNext, false));
    }

    /** Checks a complete read from the first offset, at a journal that ends at a position. */
    public synchronized void checkRead(
            final String source, final List<OffsetRecord> records, final long offsetNext, final long to) {
        checkEnd(source, offsetNext, to);
        records.forEach(record -> checkRecord(source, record));
        final long offsetFirst = offsetNext - records.size();
        final long required = trims.stream()
                .filter(trim -> trim.isCertain && (to == LIVE || trim.offsetNext < offsetNext))
                .mapToLong(Trim::before)
                .max()
                .orElse(0);
        if (offsetFirst < required) {
            throw violation(source, "starts at offset " + offsetFirst + ", but was trimmed before " + required);
        }
        checkFirst(source, offsetFirst, offsetNext);
    }

    /** Checks that a trim explains a first offset, in a resource that ends at or before a next offset. */
    public synchronized void checkFirst(final String source, final long offsetFirst, final long offsetNext) {
        if (offsetFirst > 0
                && trims.stream().noneMatch(trim -> trim.before == offsetFirst && trim.offsetNext <= offsetNext)) {
            throw violation(source, "lacks untrimmed records: it starts at offset " + offsetFirst);
        }
    }

    /** Checks that a record was written with its offset. */
    public synchronized void checkRecord(final String source, final OffsetRecord record) {
        if (!isWritten(record)) {
            throw violation(
                    source, "has a record that was not written: " + record + " instead of " + entryAt(record.offset()));
        }
    }

    private boolean isWritten(final OffsetRecord record) {
        final Entry entry = entryAt(record.offset());
        final StoredRecord stored = record.stored();
        return entry != null
                && (entry.token == stored.token() || entry == MARK)
                && entry.content == (record.isChunk() ? CHUNK : stored.content())
                && entry.isLastOfBatch == record.isLastOfBatch()
                && (entry.position == 0 || stored.position() == 0 || entry.position == stored.position());
    }

    private Entry entryAt(final long offset) {
        return offset >= 0 && offset < entries.size() ? entries.get((int) offset) : null;
    }

    @Override
    public synchronized boolean mayStartWith(final OffsetRecord first) {
        return isWritten(first);
    }

    @Override
    public synchronized boolean mayContinueWith(final OffsetRecord last, final OffsetRecord next) {
        return isWritten(last) && isWritten(next) && next.offset() == offsetAfter(last);
    }

    @Override
    public synchronized boolean mayEndWith(final OffsetRecord last) {
        return isWritten(last) && offsetAfter(last) >= offsetCertain;
    }

    @Override
    public synchronized boolean mayHaveEnded(final OffsetRecord last) {
        return !isWritten(last) || last.offset() >= offsetCertain;
    }

    @Override
    public long offsetAfter(final OffsetRecord last) {
        return skipChunks(last.offset() + 1);
    }

    /** Checks a record of a reader that does not learn where batches end. */
    public synchronized void checkRecord(final String source, final long offset, final StoredRecord stored) {
        final boolean isLastOfBatch = offset >= 0 && offset < entries.size() && entries.get((int) offset).isLastOfBatch;
        checkRecord(source, new OffsetRecord(offset, stored, false, isLastOfBatch));
    }

    /** Returns the first offset from the given one on that no snapshot has taken. */
    public synchronized long skipChunks(final long from) {
        int offset = (int) from;
        while (offset < entries.size() && entries.get(offset).content == CHUNK) {
            offset++;
        }
        return offset;
    }

    /** Checks a state that claims to reflect the records before an offset. */
    public synchronized void checkState(final String source, final long offsetNext, final long digest) {
        checkBatchEnd(source, offsetNext);
        if (digest != digestAt((int) offsetNext)) {
            throw violation(source, "has a wrong state at offset " + offsetNext);
        }
    }

    /** Checks the next offset in a journal that ends at a position. */
    public synchronized void checkEnd(final String source, final long offsetNext, final long to) {
        final int required = to == LIVE ? offsetCertain : endAt(to);
        if (offsetNext < required) {
            throw violation(source, "lacks the acknowledged offsets " + offsetNext + " to " + (required - 1));
        }
        if (offsetNext > batchAfter(to)) {
            throw violation(source, "ends at offset " + offsetNext + ", after the records that were written");
        }
        checkBatchEnd(source, offsetNext);
    }

    private void checkBatchEnd(final String source, final long offsetNext) {
        if (offsetNext > entries.size() || offsetNext > 0 && !entries.get((int) offsetNext - 1).isLastOfBatch) {
            throw violation(source, "ends at offset " + offsetNext + ", where no batch ends");
        }
    }

    /** Returns the offset after the last record that is known to lie at or before a position. */
    private int endAt(final long position) {
        int end = entries.size();
        while (end > 0 && (entries.get(end - 1).position == 0 || entries.get(end - 1).position > position)) {
            end--;
        }
        return end;
    }

    /** Returns the offset of the first batch that is known to end after a position, or the next offset. */
    private int batchAfter(final long position) {
        int batch = endAt(position);
        for (int offset = batch; offset < entries.size() && entries.get(offset).position <= position; offset++) {
            batch = entries.get(offset).isLastOfBatch ? offset + 1 : batch;
        }
        return batch;
    }

    private long digestAt(final int offset) {
        return offset == 0 ? 0 : entries.get(offset - 1).digest;
    }

    private void dropFrom(final int offset) {
        entries.subList(offset, entries.size()).clear();
        trims.removeIf(trim -> trim.offsetNext > offset);
        snapshots.removeIf(snapshot -> snapshot.offsetNext > offset);
    }

    private CommandException violation(final String source, final String problem) {
        return new CommandException(ExitCode.VIOLATION, source + " " + problem + ": resource=" + name);
    }
}

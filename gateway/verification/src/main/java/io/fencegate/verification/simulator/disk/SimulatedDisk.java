package io.fencegate.verification.simulator.disk;

import io.fencegate.journal.recovery.CeilingRecovery;
import io.fencegate.verification.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The gateway's directory: what stands in the page cache, which a killed process leaves behind, and how much of it is on
 * the disk, which is all that a loss of power leaves for sure. Of what was not synced any part may be there or not, whole
 * or torn.
 *
 * <p>One thread.
 */
public final class SimulatedDisk {
    /** Length of each entry of the fence log. */
    static final long ENTRY_LENGTH = 100;

    /** Entries in a file of the fence log: few, so that it is changed often. */
    private static final int ENTRIES_PER_FILE = 3;

    final TreeMap<Long, List<DiskRecord>> generations = new TreeMap<>();

    /** Entries of all files that are there; the first one begins a file. */
    final List<DiskEntry> entries = new ArrayList<>();

    private long entriesOffset;
    private long fileFirst = 1;

    final long journalId;
    DiskCheckpoint checkpoint = DiskCheckpoint.NONE;
    long offsetOnDisk;
    long slotOffset;
    long slotOffsetOnDisk;
    long slotPosition;
    long slotPositionOnDisk;
    long positionOnDisk;
    long ceiling;

    /** In shared memory, which outlives the page cache if only the disk lost power. */
    long witness = CeilingRecovery.NO_WITNESS;

    boolean isMade;
    private boolean isStalled;

    /**
     * An empty directory.
     *
     * @param journalId that the journal will have
     */
    public SimulatedDisk(final long journalId) {
        this.journalId = journalId;
    }

    /**
     * Copies what is in the page cache: a backup.
     *
     * @return a directory of its own, all of it on disk
     */
    public SimulatedDisk copy() {
        final SimulatedDisk copy = new SimulatedDisk(journalId);
        generations.forEach((generation, records) -> copy.generations.put(
                generation,
                new ArrayList<>(records.stream().map(DiskRecord::copy).toList())));
        entries.forEach(entry -> copy.entries.add(entry.copy()));
        copy.entriesOffset = entriesOffset;
        copy.fileFirst = fileFirst;
        copy.checkpoint = checkpoint;
        copy.isMade = isMade;
        copy.offsetOnDisk = offsetOnDisk;
        copy.slotOffset = slotOffset;
        copy.slotOffsetOnDisk = slotOffset;
        copy.slotPosition = slotPosition;
        copy.slotPositionOnDisk = slotPosition;
        copy.positionOnDisk = positionOnDisk;
        return copy;
    }

    /** Returns a snapshot of the volume. Unlike a backup it has the token ceiling, whose witness stays on the host. */
    public SimulatedDisk snapshot() {
        final SimulatedDisk snapshot = copy();
        snapshot.ceiling = ceiling;
        return snapshot;
    }

    /** It begins no sync from now on, or does again. @param stalls true until further notice */
    public void stall(final boolean stalls) {
        isStalled = stalls;
    }

    /** Whether a sync has to wait. @return true while it stalls */
    public boolean isStalled() {
        return isStalled;
    }

    /** Identity of the journal. @return random, for life */
    public long journalId() {
        return journalId;
    }

    /** Whether the newest generation has an intact first record of a batch at a position. */
    boolean startsBatchAt(final long position) {
        return !generations.isEmpty()
                && generations.lastEntry().getValue().stream()
                        .filter(record -> record.position == position && !record.isGone && !record.isTorn)
                        .anyMatch(record -> record.batchCount > 1);
    }

    /** Offset of an entry, counted over all files. */
    long offsetOf(final int index) {
        return entriesOffset + index * ENTRY_LENGTH;
    }

    /** Index of the first entry behind the checkpoint. */
    int firstEntry() {
        return (int) ((checkpoint.checkpoint().entryOffset() - entriesOffset) / ENTRY_LENGTH);
    }

    /** Number of the file that holds an entry. */
    long fileOf(final int index) {
        return fileFirst + index / ENTRIES_PER_FILE;
    }

    /** Removes the files of the fence log below a number. */
    void removeFilesBelow(final long number) {
        final int count = (int) (number - fileFirst) * ENTRIES_PER_FILE;
        entriesOffset = offsetOf(count);
        entries.subList(0, count).clear();
        fileFirst = number;
    }

    /** Where the next entry will stand. */
    long endOffset() {
        return offsetOf(entries.size());
    }

    /** Index behind the last entry of the file that holds one. */
    int endOfFile(final int index) {
        return Math.min(entries.size(), (index / ENTRIES_PER_FILE + 1) * ENTRIES_PER_FILE);
    }

    /** A checkpoint and an empty fence log take the old ones' place, synced. */
    void replaceFenceLog(final DiskCheckpoint fresh) {
        fileFirst = fileOf(entries.size()) + 1;
        checkpoint = fresh;
        entriesOffset = fresh.checkpoint().entryOffset();
        entries.clear();
        offsetOnDisk = endOffset();
        slotOffset = offsetOnDisk;
        slotOffsetOnDisk = offsetOnDisk;
        slotPosition = fresh.checkpoint().syncedPosition();
        slotPositionOnDisk = slotPosition;
        isMade = true;
    }

    void entriesSynced(final long offset) {
        offsetOnDisk = Math.max(offsetOnDisk, offset);
        // The slot that was there before this sync is on disk with it; the one that tells of it is not.
        slotOffsetOnDisk = slotOffset;
        slotPositionOnDisk = slotPosition;
        slotOffset = offsetOnDisk;
    }

    void recordsSynced(final long position) {
        positionOnDisk = Math.max(positionOnDisk, position);
        slotPosition = positionOnDisk;
    }

    /**
     * Power is lost.
     *
     * @param random decides what of the unsynced is there
     */
    public void losePower(final SeededRandom random) {
        if (ceiling > 0 && random.once(50)) {
            witness = CeilingRecovery.NO_WITNESS;
        }
        loseEntries(random);
        if (random.once(50)) {
            slotOffset = slotOffsetOnDisk;
            slotPosition = slotPositionOnDisk;
        }
        final boolean isTailOnly = random.once(50);
        for (final Map.Entry<Long, List<DiskRecord>> generation : generations.entrySet()) {
            loseRecords(generation.getValue(), random, isTailOnly);
        }
    }

    private void loseEntries(final SeededRandom random) {
        for (int index = 0; index < entries.size(); index++) {
            final DiskEntry entry = entries.get(index);
            if (offsetOf(index) >= offsetOnDisk && !entry.isGone && random.once(50)) {
                entry.isGone = random.once(50);
                entry.isTorn = !entry.isGone;
            }
        }
    }

    private void loseRecords(final List<DiskRecord> records, final SeededRandom random, final boolean isTailOnly) {
        boolean isLosing = false;
        for (final DiskRecord record : records) {
            if (record.position > positionOnDisk && !record.isGone) {
                isLosing = isTailOnly ? isLosing || random.once(30) : random.once(40);
                if (isLosing) {
                    record.isGone = random.once(80);
                    record.isTorn = !record.isGone;
                }
            }
        }
        while (!records.isEmpty() && records.get(records.size() - 1).isGone) {
            records.remove(records.size() - 1);
        }
    }
}

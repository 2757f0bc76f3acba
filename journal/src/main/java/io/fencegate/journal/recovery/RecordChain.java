package io.fencegate.journal.recovery;

/**
 * Reads the records of all generations in order, and verifies that they form one chain: each checksum, each position,
 * each link to the previous record, and each generation's start record.
 *
 * <p>A generation ends where the next one takes over: the new generation's first record has the position after the last
 * valid record, and carries that record's CRC. Data that an earlier recovery truncated therefore stays in its files and
 * is never delivered. Damage after which no generation takes over is classified at the end. At or below the highest
 * known synced position it is corruption; entirely above, it is a tail to truncate.
 *
 * <p>An atomic batch is verified as a whole before its first record is delivered. Damage anywhere in it counts as damage
 * to that first record, so the chain never ends inside a batch (S9).
 *
 * <p>Deterministic. Not thread-safe.
 */
public final class RecordChain {
    private final RecordSource source;
    private final long journalId;
    private final Checkpoint checkpoint;
    private long syncedPosition;
    private long generationRead;
    private long generation;
    private long generations;
    private long position;
    private int crc;
    private long locator;
    private long batchEnd;
    private boolean isStarted;
    private boolean inGeneration;
    private boolean first;
    private boolean ended;
    private Cut damage;
    private Cut skippedDamage;
    private long salvaged;

    /**
     * Creates a chain that starts after a checkpoint.
     *
     * @param journalId the journal to which every generation must belong
     * @param checkpoint the point after which the first record is read; {@link Checkpoint#NONE} for position 1
     * @param syncedPosition the highest synced position known from other sources, or 0
     */
    public RecordChain(
            final RecordSource source, final long journalId, final Checkpoint checkpoint, final long syncedPosition) {
        this.source = source;
        this.journalId = journalId;
        this.checkpoint = checkpoint;
        this.syncedPosition = Math.max(checkpoint.syncedPosition(), syncedPosition);
    }

    /**
     * Reads the next verified record of a journal that is not being written.
     *
     * @return false at the end of the journal, after {@link #judgeEnd} has validated it
     * @throws JournalCorruptException if there is damage at or below the synced position, or the journal ends below it
     */
    public boolean next(final RecordView record) {
        if (poll(record)) {
            return true;
        }
        if (!ended) {
            ended = true;
            judgeEnd();
        }
        return false;
    }

    /**
     * Reads the next verified record, if there is one. The source may have more later.
     *
     * @return false if there is none so far; {@link #judgeEnd} determines whether that is due to damage
     */
    public boolean poll(final RecordView record) {
        seekToStart(record);
        do {
            while (inGeneration && source.next(record)) {
                if (!follows(record)) {
                    break;
                }
                if (record.isBatchEnd() || position < batchEnd) {
                    advanceTo(record);
                    return true;
                }
                verifyBatch(record);
            }
        } while (enterGeneration());
        return false;
    }

    /** Seeks to the checkpoint, on the first call only. {@link #poll} calls this itself. */
    void seekToStart(final RecordView record) {
        if (isStarted) {
            return;
        }
        isStarted = true;
        position = checkpoint.position();
        if (position == 0) {
            return;
        }
        final String defect = resume(record);
        crc = checkpoint.crc();
        locator = checkpoint.locator();
        generation = checkpoint.generation();
        generationRead = generation;
        generations = 1;
        inGeneration = !checkpoint.isEndOfGeneration();
        if (defect != null) {
            // The checkpoint holds this record's effect, so the damage is harmless if the next record chains to it.
            // Otherwise it is damage to a synced record.
            damage = new Cut(generation, source.file(), position, defect, 0);
            syncedPosition = Math.max(syncedPosition, position);
        }
    }

    /** Seeks past the checkpoint's last record. Returns that record's defect, or null. */
    private String resume(final RecordView record) {
        if (!source.resume(checkpoint, record)) {
            throw new JournalCorruptException(
                    source.file(),
                    checkpoint.position(),
                    "checkpoint is past the end of the journal: its last record is missing");
        }
        if (record.kind() == RecordView.Kind.DEFECT) {
            return record.defect();
        }
        if (record.crc() != record.crcComputed()) {
            return wrongChecksum(record);
        }
        if (record.position() != checkpoint.position() || record.crc() != checkpoint.crc()) {
            throw new JournalCorruptException(
                    source.file(),
                    checkpoint.position(),
                    "the checkpoint's last record differs from the stored record: position=" + record.position()
                            + " crc=" + hex(record.crc()) + " expected=" + hex(checkpoint.crc()));
        }
        return null;
    }

    private boolean enterGeneration() {
        do {
            if (!source.nextGeneration()) {
                return false;
            }
        } while (isVoid(source.generation()));
        if (source.generation() <= generationRead) {
            throw new JournalCorruptException(
                    source.file(),
                    position + 1,
                    "generations do not increase: generation=" + source.generation() + " before=" + generationRead);
        }
        generationRead = source.generation();
        inGeneration = true;
        first = true;
        return true;
    }

    /**
     * Returns whether the recovery or repair that wrote the checkpoint discarded this generation, so that a later one
     * takes over.
     */
    private boolean isVoid(final long laterGeneration) {
        return checkpoint.position() > 0
                && laterGeneration > checkpoint.generation()
                && laterGeneration < checkpoint.generationLast();
    }

    private boolean follows(final RecordView record) {
        final String reason = defectOf(record);
        if (reason == null) {
            return true;
        }
        if (record.isIntact()) {
            updateSyncedPosition(record);
        }
        if (record.isDefectOnDisk()) {
            syncedPosition = Math.max(syncedPosition, position + 1);
        }
        endGeneration(reason);
        return false;
    }

    private void endGeneration(final String reason) {
        if (damage == null) {
            damage = new Cut(generationRead, source.file(), position + 1, reason, 0);
        }
        inGeneration = false;
    }

    /** Looks ahead from a batch's first record, and then puts that back, because its bytes may be gone. */
    private void verifyBatch(final RecordView record) {
        final int rest = record.batchCount() - record.batchIndex() - 1;
        String defect = null;
        int distance = 0;
        while (defect == null && distance < rest) {
            defect = peekInBatch(++distance, record);
        }
        source.unread();
        if (defect == null) {
            batchEnd = position + 1 + rest;
        } else {
            endGeneration(
                    "an atomic batch is incomplete: records=" + (rest + 1) + " intact=" + distance + "; " + defect);
        }
    }

    /** Replaces a record of a batch with its successor. Returns the successor's defect, or null. */
    private String peekInBatch(final int distance, final RecordView record) {
        final int previousCrc = record.crc();
        final int index = record.batchIndex() + 1;
        final int count = record.batchCount();
        final int handle = record.handle();
        final long token = record.token();
        if (!source.peek(distance, record)) {
            return "its next record is missing";
        }
        final String defect = defectOfLink(record, position + 1 + distance, previousCrc);
        if (defect != null) {
            return defect;
        }
        final boolean continues = record.batchIndex() == index
                && record.batchCount() == count
                && record.handle() == handle
                && record.token() == token;
        return continues ? null : "another record interrupts it: position=" + record.position();
    }

    private String defectOf(final RecordView record) {
        final String defect = defectOfLink(record, position + 1, crc);
        if (defect != null) {
            return defect;
        }
        return first ? defectOfStart(record) : defectOfRest(record);
    }

    private static String defectOfLink(final RecordView record, final long expected, final int previousCrc) {
        if (record.kind() == RecordView.Kind.DEFECT) {
            return record.defect();
        }
        if (record.crc() != record.crcComputed()) {
            return wrongChecksum(record);
        }
        if (record.position() != expected) {
            return "positions are not contiguous: position=" + record.position() + " expected=" + expected;
        }
        if (record.previousCrc() != previousCrc) {
            return "checksum chain is broken: previousCrc=" + hex(record.previousCrc()) + " expected="
                    + hex(previousCrc);
        }
        if (record.syncedPosition() < 0 || record.syncedPosition() >= record.position()) {
            return "synced position is invalid: syncedPosition=" + record.syncedPosition();
        }
        return null;
    }

    private static String wrongChecksum(final RecordView record) {
        return "checksum mismatch: crc=" + hex(record.crc()) + " computed=" + hex(record.crcComputed());
    }

    private String defectOfStart(final RecordView record) {
        if (record.kind() != RecordView.Kind.GENERATION_STARTED) {
            return "generation does not begin with a start record: kind=" + record.kind();
        }
        if (record.generationStarted() != generationRead) {
            return "generation is in the wrong directory: generation=" + record.generationStarted();
        }
        if (record.journalId() != journalId) {
            return "generation belongs to another journal: journalId=" + Long.toHexString(record.journalId());
        }
        return null;
    }

    private String defectOfRest(final RecordView record) {
        // A reader may start after any record, and so within a batch.
        if (record.batchIndex() > 0 && position >= batchEnd && position > checkpoint.position()) {
            return "an atomic batch lacks its first records: batchIndex=" + record.batchIndex();
        }
        return record.kind() == RecordView.Kind.GENERATION_STARTED ? "generation has a second start record" : null;
    }

    private void advanceTo(final RecordView record) {
        if (first) {
            first = false;
            generation = generationRead;
            generations++;
        }
        if (damage != null && damage.position() == position) {
            skippedDamage = damage;
        }
        damage = null;
        position = record.position();
        crc = record.crc();
        locator = record.locator();
        updateSyncedPosition(record);
    }

    private void updateSyncedPosition(final RecordView record) {
        syncedPosition = Math.max(syncedPosition, record.syncedPosition());
    }

    /**
     * Validates the end of the journal, by scanning the data after the last valid record.
     *
     * @throws JournalCorruptException if there is damage at or below the synced position, or the journal ends below it
     */
    public void judgeEnd() {
        salvaged = 0;
        // Fail before the scan below, which reads all remaining data, if the damage is already known to be corruption.
        failIfDamageIsSynced();
        final boolean isUntouched = position == checkpoint.position() && checkpoint.isEndOfGeneration();
        for (long g = Math.max(isUntouched ? generation + 1 : generation, 1); g <= generationRead; g++) {
            if (!isVoid(g)) {
                source.salvage(g, this::onSalvaged);
            }
        }
        failIfDamageIsSynced();
        if (position < syncedPosition) {
            throw new JournalCorruptException(
                    source.file(),
                    position + 1,
                    "journal ends below the synced position: positionLast=" + position + " syncedPosition="
                            + syncedPosition);
        }
        if (damage != null) {
            damage = new Cut(damage.generation(), damage.file(), damage.position(), damage.reason(), salvaged);
        }
    }

    private void failIfDamageIsSynced() {
        if (damage != null && damage.position() <= syncedPosition) {
            throw new JournalCorruptException(
                    damage.file(), damage.position(), damage.reason() + " syncedPosition=" + syncedPosition);
        }
    }

    private void onSalvaged(final RecordView record) {
        if (record.position() <= position) {
            return;
        }
        updateSyncedPosition(record);
        salvaged++;
        if (damage == null) {
            final String reason = "record found after the readable end: position=" + record.position();
            damage = new Cut(record.generation(), source.file(), position + 1, reason, 0);
        }
    }

    private static String hex(final int crc) {
        return Integer.toHexString(crc);
    }

    /** Returns the position of the last valid record, or 0 if there is none. */
    public long position() {
        return position;
    }

    /** Returns the CRC of the last valid record, or 0 if there is none. */
    public int crc() {
        return crc;
    }

    /** Returns the locator of the last valid record, or 0 if there is none. */
    public long locator() {
        return locator;
    }

    /** Returns the generation of the last valid record, or 0 if there is none. */
    public long generation() {
        return generation;
    }

    /** Returns the number of generations in which valid records were read. */
    public long generations() {
        return generations;
    }

    /** Returns the highest generation entered, with or without valid records, or 0 if there is none. */
    public long generationHighest() {
        return generationRead;
    }

    /** Returns the highest synced position known so far, or 0. */
    public long syncedPosition() {
        return syncedPosition;
    }

    /**
     * Returns the damage to the checkpoint's last record that was skipped because the next record chains to it, or
     * null.
     */
    public Cut passed() {
        return skippedDamage;
    }

    /**
     * Returns the damage after the last valid record, or null. Once {@link #judgeEnd} has returned, it is a tail to
     * truncate.
     */
    public Cut cut() {
        return damage;
    }
}

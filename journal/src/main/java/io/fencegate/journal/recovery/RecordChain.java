package io.fencegate.journal.recovery;

/**
 * Reads the records of all generations in order and verifies that they are one chain: every checksum, every position,
 * every link to the record before, every take-over of a new generation from the one before.
 *
 * <p>A generation ends where the next one takes over: the first record of a generation stands at the position behind the
 * last good one, and carries its CRC. So what was cut at an earlier start stays in its generation's files and is never
 * read again. Damage behind which no generation takes over is judged at the end: at or below the highest synced position
 * known, it is corruption; wholly above, it is cut.
 *
 * <p>Pure; one thread.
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
    private boolean begun;
    private boolean inGeneration;
    private boolean first;
    private boolean ended;
    private Cut damage;
    private Cut passed;
    private long salvaged;

    /**
     * Starts behind a checkpoint.
     *
     * @param source of the records
     * @param journalId to which every generation must belong
     * @param checkpoint behind which the first record is read; {@link Checkpoint#NONE} for position 1
     * @param syncedPosition highest one known from elsewhere, 0 if none
     */
    public RecordChain(
            final RecordSource source, final long journalId, final Checkpoint checkpoint, final long syncedPosition) {
        this.source = source;
        this.journalId = journalId;
        this.checkpoint = checkpoint;
        this.syncedPosition = Math.max(checkpoint.syncedPosition(), syncedPosition);
    }

    /**
     * Reads the next record of a journal to which nothing is added any more.
     *
     * @param record filled with a verified record
     * @return false at the end of the journal, which has then been judged
     * @throws JournalCorruptException if damage stands at or below the synced position, or the journal ends below it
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
     * Reads the next record if it is there; the source may have more later.
     *
     * @param record filled with a verified record
     * @return false if there is none so far; {@link #judgeEnd} says what that means
     */
    public boolean poll(final RecordView record) {
        begin(record);
        do {
            while (inGeneration && source.next(record)) {
                if (follows(record)) {
                    remember(record);
                    return true;
                }
            }
        } while (enterGeneration());
        return false;
    }

    /** Goes to where it starts, once; {@link #poll} does so by itself. */
    void begin(final RecordView record) {
        if (begun) {
            return;
        }
        begun = true;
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
            // The checkpoint tells all that this record did, and the next one vouches for it by its link. Without one
            // behind it this is damage like any other, to a record that was on disk.
            damage = new Cut(generation, source.file(), position, defect, 0);
            syncedPosition = Math.max(syncedPosition, position);
        }
    }

    /** Goes behind the checkpoint; returns what is wrong with its last record, or null. */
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

    /** What the checkpoint's own start, or its cut, has passed over: another generation takes over behind its position. */
    private boolean isVoid(final long younger) {
        return checkpoint.position() > 0 && younger > checkpoint.generation() && younger < checkpoint.generationLast();
    }

    private boolean follows(final RecordView record) {
        final String reason = defectOf(record);
        if (reason == null) {
            return true;
        }
        if (record.isIntact()) {
            noteSynced(record);
        }
        if (record.isDefectOnDisk()) {
            syncedPosition = Math.max(syncedPosition, position + 1);
        }
        if (damage == null) {
            damage = new Cut(generationRead, source.file(), position + 1, reason, 0);
        }
        inGeneration = false;
        return false;
    }

    private String defectOf(final RecordView record) {
        if (record.kind() == RecordView.Kind.DEFECT) {
            return record.defect();
        }
        if (record.crc() != record.crcComputed()) {
            return wrongChecksum(record);
        }
        if (record.position() != position + 1) {
            return "positions are not contiguous: position=" + record.position() + " expected=" + (position + 1);
        }
        if (record.previousCrc() != crc) {
            return "checksum chain is broken: previousCrc=" + hex(record.previousCrc()) + " expected=" + hex(crc);
        }
        if (record.syncedPosition() < 0 || record.syncedPosition() >= record.position()) {
            return "synced position is invalid: syncedPosition=" + record.syncedPosition();
        }
        return first ? defectOfStart(record) : defectOfRest(record);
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
        return record.kind() == RecordView.Kind.GENERATION_STARTED ? "generation has a second start record" : null;
    }

    private void remember(final RecordView record) {
        if (first) {
            first = false;
            generation = generationRead;
            generations++;
        }
        if (damage != null && damage.position() == position) {
            passed = damage;
        }
        damage = null;
        position = record.position();
        crc = record.crc();
        locator = record.locator();
        noteSynced(record);
    }

    private void noteSynced(final RecordView record) {
        syncedPosition = Math.max(syncedPosition, record.syncedPosition());
    }

    /**
     * Judges what stands behind the last record that was read.
     *
     * @throws JournalCorruptException if damage stands at or below the synced position, or the journal ends below it
     */
    public void judgeEnd() {
        salvaged = 0;
        // The search below reads all that is left: not needed where the damage is known to be corruption.
        judgeDamage();
        final boolean isUntouched = position == checkpoint.position() && checkpoint.isEndOfGeneration();
        for (long g = Math.max(isUntouched ? generation + 1 : generation, 1); g <= generationRead; g++) {
            if (!isVoid(g)) {
                source.salvage(g, this::onSalvaged);
            }
        }
        judgeDamage();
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

    private void judgeDamage() {
        if (damage != null && damage.position() <= syncedPosition) {
            throw new JournalCorruptException(
                    damage.file(), damage.position(), damage.reason() + " syncedPosition=" + syncedPosition);
        }
    }

    private void onSalvaged(final RecordView record) {
        if (record.position() <= position) {
            return;
        }
        noteSynced(record);
        salvaged++;
        if (damage == null) {
            final String reason = "record found after the readable end: position=" + record.position();
            damage = new Cut(record.generation(), source.file(), position + 1, reason, 0);
        }
    }

    private static String hex(final int crc) {
        return Integer.toHexString(crc);
    }

    /** Position of the last good record so far. @return 0 if there is none */
    public long position() {
        return position;
    }

    /** CRC of the last good record so far. @return 0 if there is none */
    public int crc() {
        return crc;
    }

    /** Locator of the last good record so far. @return 0 if there is none */
    public long locator() {
        return locator;
    }

    /** Generation of the last good record so far. @return 0 if there is none */
    public long generation() {
        return generation;
    }

    /** Generations that hold good records so far. @return from 0 */
    public long generations() {
        return generations;
    }

    /** Highest generation seen, with or without good records. @return 0 if there is none */
    public long generationHighest() {
        return generationRead;
    }

    /** Highest synced position known so far. @return from 0 */
    public long syncedPosition() {
        return syncedPosition;
    }

    /** What is wrong with the checkpoint's last record, for which the next one vouches. @return null if nothing is */
    public Cut passed() {
        return passed;
    }

    /**
     * What stands behind the last good record and does not follow it: what is cut, once {@link #judgeEnd} has let it pass.
     *
     * @return null where nothing was met
     */
    public Cut cut() {
        return damage;
    }
}

package io.fencegate.journal.chain;

/** The result of verifying a journal against a checkpoint. */
public sealed interface ChainReport {
    /**
     * Every surviving record in the checkpoint's range is unchanged.
     *
     * @param positionFirst from here to the checkpoint's end, the journal has every record
     * @param keptRecords the number of earlier records that retention has kept, and that were verified
     * @param keptRecordsOutside the number of kept records that precede the checkpoint's range
     */
    record Same(long positionFirst, long keptRecords, long keptRecordsOutside) implements ChainReport {}

    /**
     * The first change is in this range of positions, which includes both ends.
     *
     * @param mayBeOlder whether the journal ends before the checkpoint, and may never have had the later records
     */
    record Differs(long positionFirst, long positionLast, String reason, boolean mayBeOlder) implements ChainReport {}

    /** No change was found, but the journal lacks hashes that a full verification needs. */
    record Unverifiable(String reason) implements ChainReport {}

    /** The checkpoint belongs to another journal than the one with this ID. */
    record OtherJournal(long journalId) implements ChainReport {}
}

package io.fencegate.replica.log;

import io.fencegate.codecs.JournalLimits;
import org.agrona.BitUtil;

/**
 * The layout of a log entry, little-endian: a header, and any number of logical journal records, each aligned to 8
 * bytes. A snapshot is such a header alone, with the writing session in place of the barrier. Inside an atomic
 * batch, it is followed by the length (4 bytes) of the batch's records so far, and by those records without padding.
 *
 * <pre>
 *   0        4                     8           16                 24        32
 *  +--------+---------------------+-----------+------------------+---------+-----------+
 *  | format | previousFingerprint | journalId | previousPosition | barrier | records … |
 *  +--------+---------------------+-----------+------------------+---------+-----------+
 * </pre>
 */
final class BatchDescriptor {
    /** Version 1 of a log entry. */
    static final int BATCH_FORMAT = 0x4647_0201;

    /** The entry that retires the log for a resize. It has nothing after its format. */
    static final int RETIRE_FORMAT = 0x4647_0202;

    /** Version 1 of a snapshot. */
    static final int SNAPSHOT_FORMAT = 0x4647_0301;

    /** Version 2 of a snapshot, used only inside an atomic batch. */
    static final int SNAPSHOT_IN_BATCH_FORMAT = 0x4647_0302;

    /** A snapshot of a retired log, with the fields of version 1. */
    static final int SNAPSHOT_RETIRED_FORMAT = 0x4647_0303;

    static final int PREVIOUS_FINGERPRINT_OFFSET = 4;
    static final int JOURNAL_ID_OFFSET = 8;
    static final int PREVIOUS_POSITION_OFFSET = 16;
    static final int BARRIER_OFFSET = 24;
    static final int HEADER_LENGTH = 32;

    /** The longest record fits, and the entry stays below Aeron's limit of an eighth of a 1 MiB term. */
    static final int RECORDS_LENGTH_MAX = align(JournalLimits.RECORD_LENGTH_MAX);

    private BatchDescriptor() {}

    static int align(final int recordLength) {
        return BitUtil.align(recordLength, Long.BYTES);
    }
}

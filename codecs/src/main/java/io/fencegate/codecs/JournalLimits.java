package io.fencegate.codecs;

import io.fencegate.codecs.journal.EntryHeadDecoder;
import io.fencegate.codecs.journal.FenceEntryEncoder;
import io.fencegate.codecs.journal.FenceRaisedEncoder;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.codecs.journal.NameEncodingDecoder;
import io.fencegate.codecs.journal.PayloadEncodingDecoder;
import io.fencegate.codecs.journal.RecordAppendedEncoder;
import io.fencegate.codecs.journal.RecordHeadDecoder;
import io.fencegate.codecs.journal.RequestRefusedEncoder;
import io.fencegate.codecs.journal.ResourceEntryEncoder;
import io.fencegate.codecs.journal.SegmentHeaderEncoder;
import io.fencegate.codecs.journal.WriteAcceptedEncoder;

/**
 * The lengths of the journal's records and entries. The relations between them are checked when the class is loaded.
 */
public final class JournalLimits {
    /** Version of the directory's format that this build writes, and the only one that it reads. */
    public static final int FORMAT_VERSION = 2;

    /**
     * The schema version in the header of a record that has not changed since that version. A member of the release
     * that knows no later version can then apply it.
     */
    public static final int UNCHANGED_RECORD_VERSION = 3;

    /** Length of the header that precedes every message's block, in bytes. */
    public static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    /** Offset of the first byte that a message's checksum covers, in bytes. */
    public static final int CHECKED_OFFSET = MessageHeaderDecoder.lengthEncodingOffset();

    /** Length of an accepted write without its payload, in bytes. */
    public static final int ACCEPTED_FIXED_LENGTH =
            HEADER_LENGTH + WriteAcceptedEncoder.BLOCK_LENGTH + PayloadEncodingDecoder.varDataEncodingOffset();

    /** Length of an accepted write that is part of a batch or has flags, without its payload, in bytes. */
    public static final int APPENDED_FIXED_LENGTH =
            HEADER_LENGTH + RecordAppendedEncoder.BLOCK_LENGTH + PayloadEncodingDecoder.varDataEncodingOffset();

    /** Shortest record, in bytes. */
    public static final int RECORD_LENGTH_MIN = HEADER_LENGTH + RecordHeadDecoder.ENCODED_LENGTH;

    /** Longest record, in bytes: an accepted write with the longest payload. */
    public static final int RECORD_LENGTH_MAX = APPENDED_FIXED_LENGTH + WireLimits.PAYLOAD_LENGTH_MAX;

    /** Longest label in a record, in bytes. */
    public static final int LABEL_LENGTH_MAX = WireLimits.NAME_LENGTH_MAX;

    /** Longest principal in a record, in bytes. */
    public static final int PRINCIPAL_LENGTH_MAX = 64;

    /** Longest resource name, label and principal with their three length prefixes, in bytes. */
    private static final int NAMES_LENGTH_MAX = 3 * NameEncodingDecoder.varDataEncodingOffset()
            + WireLimits.NAME_LENGTH_MAX
            + LABEL_LENGTH_MAX
            + PRINCIPAL_LENGTH_MAX;

    /** Longest record of a raised fence, in bytes. */
    public static final int FENCE_LENGTH_MAX = HEADER_LENGTH + FenceRaisedEncoder.BLOCK_LENGTH + NAMES_LENGTH_MAX;

    /** Longest record of a refusal, in bytes. */
    public static final int REFUSAL_LENGTH_MAX = HEADER_LENGTH + RequestRefusedEncoder.BLOCK_LENGTH + NAMES_LENGTH_MAX;

    /** Length of a segment's header, in bytes. */
    public static final int SEGMENT_HEADER_LENGTH = HEADER_LENGTH + SegmentHeaderEncoder.BLOCK_LENGTH;

    /** Longest entry of the fence log, in bytes: a fence with the longest name. */
    public static final int ENTRY_LENGTH_MAX = HEADER_LENGTH
            + FenceEntryEncoder.BLOCK_LENGTH
            + NameEncodingDecoder.varDataEncodingOffset()
            + WireLimits.NAME_LENGTH_MAX;

    /** Longest resource entry of a checkpoint, in bytes: one with the longest name. */
    public static final int RESOURCE_LENGTH_MAX = HEADER_LENGTH
            + ResourceEntryEncoder.BLOCK_LENGTH
            + NameEncodingDecoder.varDataEncodingOffset()
            + WireLimits.NAME_LENGTH_MAX;

    /** Alignment of the fence log's entries, in bytes. */
    public static final int ENTRY_ALIGNMENT = 8;

    static {
        check(RecordHeadDecoder.ENCODED_LENGTH % Long.BYTES == 0, "fields after the record's head are aligned");
        check(EntryHeadDecoder.ENCODED_LENGTH % Long.BYTES == 0, "fields after the entry's head are aligned");
        check(ENTRY_LENGTH_MAX <= RESOURCE_LENGTH_MAX, "a buffer for a checkpoint's resource fits every entry");
        check(HEADER_LENGTH % Long.BYTES == 0, "blocks are aligned");
        check(
                HEADER_LENGTH + WriteAcceptedEncoder.payloadCrcEncodingOffset() == WireLimits.CACHE_LINE_LENGTH,
                "an accepted write's identity fits one cache line");
        check(FENCE_LENGTH_MAX < RECORD_LENGTH_MAX, "the longest fence is a record");
        check(REFUSAL_LENGTH_MAX < RECORD_LENGTH_MAX, "the longest refusal is a record");
    }

    private JournalLimits() {}

    private static void check(final boolean condition, final String relation) {
        if (!condition) {
            throw new ExceptionInInitializerError("limits contradict each other: " + relation);
        }
    }
}

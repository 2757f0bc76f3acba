package io.fencegate.journal.fencelog;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.journal.recovery.JournalForeignException;
import java.nio.charset.StandardCharsets;
import org.agrona.checksum.Crc32c;

/**
 * The layout of the checkpoint and fence log files.
 * <pre>
 *  checkpoint-000000000003       never modified once written
 *       0  Checkpoint            the position covered, and the number of resources
 *          ResourceEntry …       in handle order; aligned to 8 bytes
 *  fence-000000000003.log        the first file after the checkpoint; continued in fence-000000000004.log
 *       0  FenceLogHeader        journalId, format, magic
 *     512  SyncedPosition        even counts   \ one disk sector each, written alternately, so that a torn
 *    1024  SyncedPosition        odd counts    / write leaves the other slot intact
 *    4096  FenceEntry …          and ReclaimEntry; append-only; aligned to 8 bytes
 *          zeros                 preallocated by writing, so that a sync has no extents to convert
 * </pre>
 *
 * <p>An entry's offset counts entry bytes across all files: each file continues where the previous one ends.
 */
final class FenceLogDescriptor {
    static final byte[] MAGIC = "FENCELOG".getBytes(StandardCharsets.US_ASCII);
    static final byte[] CHECKPOINT_MAGIC = "FENCECPT".getBytes(StandardCharsets.US_ASCII);
    static final int HEADER_OFFSET = 0;
    static final int SLOT_OFFSET = 512;
    static final int SLOT_LENGTH = 512;
    static final int SLOTS = 2;
    static final int ENTRIES_OFFSET = 4096;

    private FenceLogDescriptor() {}

    static int slotOffset(final long count) {
        return SLOT_OFFSET + (int) (count % SLOTS) * SLOT_LENGTH;
    }

    static long align(final long length) {
        return length + JournalLimits.ENTRY_ALIGNMENT - 1 & -JournalLimits.ENTRY_ALIGNMENT;
    }

    static int checksum(final long address, final int offset, final int length) {
        return Crc32c.INSTANCE.compute(
                address, offset + JournalLimits.CHECKED_OFFSET, length - JournalLimits.CHECKED_OFFSET);
    }

    /** Throws unless a file's format and schema version are ones that this release reads. */
    static void checkFormat(final String file, final int format, final int schemaVersion) {
        if (format > JournalLimits.FORMAT_VERSION || schemaVersion > MessageHeaderDecoder.SCHEMA_VERSION) {
            throw new JournalForeignException(
                    file,
                    "it was written by a newer version: format=" + format + " known=" + JournalLimits.FORMAT_VERSION);
        }
        if (format < JournalLimits.FORMAT_VERSION) {
            throw new JournalForeignException(
                    file,
                    "it was written by an older version: format=" + format + " known=" + JournalLimits.FORMAT_VERSION);
        }
    }
}

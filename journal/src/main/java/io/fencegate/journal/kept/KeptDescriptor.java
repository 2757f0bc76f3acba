package io.fencegate.journal.kept;

import java.util.zip.CRC32C;

/**
 * The layout of a kept file. It is immutable, and has at most one <em>run</em> for each handle: records of one
 * incarnation with consecutive offsets. Each row of a table ends with a checksum.
 *
 * <pre>
 *   header   0 magic       8 journalId    16 runs           20 entries       24 crc
 *   runs     0 handle      4 count         8 incarnation    16 offsetFirst   24 recordsEnd  32 payloadLength
 *           40 entryFirst 44 crc                                               by handle
 *   lasts    0 position    8 run          12 crc                               each run's last record, by position
 *   entries  0 recordAt    8 payloadBefore 16 generation    24 salt          28 crc      one for each record
 *   records  as they were in their segments, by run and offset
 * </pre>
 */
final class KeptDescriptor {
    /** "FENCEKP1" in little-endian order; the digit is the format's version. */
    static final long MAGIC = 0x3150_4B45_434E_4546L;

    static final int HEADER_MAGIC = 0;
    static final int HEADER_JOURNAL_ID = 8;
    static final int HEADER_RUNS = 16;
    static final int HEADER_ENTRIES = 20;
    static final int HEADER_LENGTH = 28;

    static final int RUN_HANDLE = 0;
    static final int RUN_COUNT = 4;
    static final int RUN_INCARNATION = 8;
    static final int RUN_OFFSET_FIRST = 16;
    static final int RUN_RECORDS_END = 24;
    static final int RUN_PAYLOAD_LENGTH = 32;
    static final int RUN_ENTRY_FIRST = 40;
    static final int RUN_LENGTH = 48;

    static final int LAST_POSITION = 0;
    static final int LAST_RUN = 8;
    static final int LAST_LENGTH = 16;

    static final int ENTRY_RECORD_AT = 0;
    static final int ENTRY_PAYLOAD_BEFORE = 8;
    static final int ENTRY_GENERATION = 16;
    static final int ENTRY_SALT = 24;
    static final int ENTRY_LENGTH = 32;

    private KeptDescriptor() {}

    static long lastsAt(final int runs) {
        return HEADER_LENGTH + (long) runs * RUN_LENGTH;
    }

    static long entriesAt(final int runs) {
        return lastsAt(runs) + (long) runs * LAST_LENGTH;
    }

    static long recordsAt(final int runs, final int entries) {
        return entriesAt(runs) + (long) entries * ENTRY_LENGTH;
    }

    /**
     * Computes a row's checksum, which also depends on where the row belongs.
     *
     * @param place the file's ID plus the row's offset in the file
     */
    static int checksum(final CRC32C crc, final byte[] bytes, final int at, final int rowLength, final long place) {
        crc.reset();
        crc.update(bytes, at, rowLength - Integer.BYTES);
        return (int) crc.getValue() ^ (int) place;
    }
}

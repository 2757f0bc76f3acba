package io.fencegate.verification.checker.model;

import java.util.zip.CRC32C;

/**
 * A record as the product reports it.
 *
 * @param token the token that wrote it
 * @param position its position in the journal
 * @param content the length and checksum of its payload, or {@link #DELETION}
 */
public record StoredRecord(long token, long position, long content) {
    /** The content of a deletion. */
    public static final long DELETION = -1;

    /** Returns the content of a payload. */
    public static long contentOf(final byte[] payload) {
        final CRC32C crc = new CRC32C();
        crc.update(payload);
        return (long) payload.length << Integer.SIZE | crc.getValue();
    }

    /** Returns the length of its payload. */
    public int length() {
        return (int) (content >>> Integer.SIZE);
    }
}

package io.fencegate.journal.reading;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.agrona.DirectBuffer;

/**
 * Computes the SHA-256 of consecutive encoded records, each from its checksum to its last byte, for a
 * {@code JournalHash}.
 *
 * <p>Not thread-safe. Does not allocate per record.
 */
public final class JournalDigest {
    private static final int CHUNK_LENGTH = 1 << 16;

    private final MessageDigest sha256;
    private final byte[] chunk = new byte[CHUNK_LENGTH];
    private int chunkLength;
    private long positionFirst;
    private long positionLast;

    public JournalDigest() {
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not provide SHA-256", e);
        }
    }

    public void add(final long position, final DirectBuffer bytes) {
        if (positionFirst == 0) {
            positionFirst = position;
        }
        positionLast = position;
        int offset = 0;
        while (offset < bytes.capacity()) {
            if (chunkLength == CHUNK_LENGTH) {
                update();
            }
            final int length = Math.min(bytes.capacity() - offset, CHUNK_LENGTH - chunkLength);
            bytes.getBytes(offset, chunk, chunkLength, length);
            chunkLength += length;
            offset += length;
        }
    }

    private void update() {
        sha256.update(chunk, 0, chunkLength);
        chunkLength = 0;
    }

    /** Returns the position of the first record, or 0 if there is none. */
    public long positionFirst() {
        return positionFirst;
    }

    /** Returns the position of the last record, or 0 if there is none. */
    public long positionLast() {
        return positionLast;
    }

    /** Returns the hash in hexadecimal. No record may be added afterwards. */
    public String finish() {
        update();
        return HexFormat.of().formatHex(sha256.digest());
    }
}

package io.fencegate.journal;

import io.fencegate.journal.recovery.RecordView;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.agrona.DirectBuffer;

/**
 * Computes the SHA-256 of consecutive encoded records, each from its checksum to its last byte, for a
 * {@link JournalHash}.
 *
 * <p>Not thread-safe. Does not allocate per record.
 */
final class JournalDigest {
    private static final int PIECE_LENGTH = 1 << 16;

    private final MessageDigest sha256;
    private final byte[] piece = new byte[PIECE_LENGTH];
    private int pieceLength;
    private long positionFirst;
    private long positionLast;

    JournalDigest() {
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not provide SHA-256", e);
        }
    }

    void add(final RecordView record) {
        add(record.position(), record.encoded());
    }

    void add(final long position, final DirectBuffer bytes) {
        if (positionFirst == 0) {
            positionFirst = position;
        }
        positionLast = position;
        int offset = 0;
        while (offset < bytes.capacity()) {
            if (pieceLength == PIECE_LENGTH) {
                update();
            }
            final int length = Math.min(bytes.capacity() - offset, PIECE_LENGTH - pieceLength);
            bytes.getBytes(offset, piece, pieceLength, length);
            pieceLength += length;
            offset += length;
        }
    }

    private void update() {
        sha256.update(piece, 0, pieceLength);
        pieceLength = 0;
    }

    /** Returns the hash. No record may be added afterwards. */
    JournalHash finish() {
        update();
        return new JournalHash(positionFirst, positionLast, HexFormat.of().formatHex(sha256.digest()));
    }
}

package io.fencegate.client.session.reader;

import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.codecs.FetchModes;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The bytes of a bookmark. Applications store them, so every later release must read this layout. Numbers are
 * big-endian, and the checksum is the CRC-32C of the bytes before it.
 *
 * <pre>
 *    0 version   1 offset   9 hash of the name   17 incarnation
 *   25 generation   33 position   41 fingerprint                     of the last record
 *   49 journalId    57 generation                                    of the gateway that had it
 *   65 checksum
 * </pre>
 *
 * A bookmark that no gateway has confirmed has zeros from the incarnation on.
 */
public final class BookmarkDescriptor {
    public static final int LENGTH = 69;

    private static final byte VERSION = 1;
    private static final int OFFSET = 1;
    private static final int NAME_HASH = 9;
    private static final int CHECKSUM = 65;

    private BookmarkDescriptor() {}

    /** Encodes a position in a resource, or in any resource if the name is empty. */
    public static byte[] encode(final String resource, final LogPosition position) {
        final ByteBuffer bytes = ByteBuffer.allocate(LENGTH)
                .put(VERSION)
                .putLong(position.offset())
                .putLong(resource.isEmpty() ? 0 : hashOf(resource));
        // A reader at offset 0 has seen nothing, and may continue in any history.
        if (position.offset() > 0 && position.gateway() != null) {
            bytes.putLong(position.incarnation())
                    .putLong(position.generationLast())
                    .putLong(position.positionLast())
                    .putLong(position.fingerprint())
                    .putLong(position.gateway().journalId())
                    .putLong(position.gateway().generation());
        }
        return bytes.putInt(CHECKSUM, checksumOf(bytes.array())).array();
    }

    /** Returns why these bytes are not a bookmark, or null if they are one. */
    public static String validate(final byte[] bytes) {
        if (bytes.length != LENGTH) {
            return bytes.length < LENGTH ? "it is truncated" : "it is too long";
        }
        if (ByteBuffer.wrap(bytes).getInt(CHECKSUM) != checksumOf(bytes)) {
            return "its checksum is wrong";
        }
        if (bytes[0] != VERSION) {
            return "a newer release has written it";
        }
        final LogPosition position = decode(bytes);
        final boolean isInRange = position.offset() >= FetchModes.OFFSET_FIRST
                && (position.incarnation() | position.generationLast() | position.positionLast()) >= 0;
        return isInRange ? null : "a field is out of range";
    }

    /** Decodes valid bytes. */
    public static LogPosition decode(final byte[] bytes) {
        final ByteBuffer fields = ByteBuffer.wrap(bytes).position(NAME_HASH + Long.BYTES);
        final long incarnation = fields.getLong();
        final long generation = fields.getLong();
        final long position = fields.getLong();
        final long fingerprint = fields.getLong();
        final GatewayIdentity gateway = new GatewayIdentity(fields.getLong(), fields.getLong());
        return gateway.generation() <= 0
                ? LogPosition.at(offsetOf(bytes))
                : new LogPosition(offsetOf(bytes), incarnation, generation, position, gateway, fingerprint);
    }

    /** Returns the offset of the next record, or one of the special offsets of {@link FetchModes}. */
    public static long offsetOf(final byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong(OFFSET);
    }

    /** Returns whether valid bytes were taken from this resource, or from none. */
    public static boolean isFor(final byte[] bytes, final String resource) {
        final long hash = ByteBuffer.wrap(bytes).getLong(NAME_HASH);
        return hash == 0 || hash == hashOf(resource);
    }

    private static long hashOf(final String resource) {
        long hash = resource.length();
        for (int i = 0; i < resource.length(); i++) {
            hash = ReadMark.mix(hash, resource.charAt(i));
        }
        return hash | 1;
    }

    private static int checksumOf(final byte[] bytes) {
        final CRC32C crc = new CRC32C();
        crc.update(bytes, 0, CHECKSUM);
        return (int) crc.getValue();
    }
}

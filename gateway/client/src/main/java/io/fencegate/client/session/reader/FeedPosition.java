package io.fencegate.client.session.reader;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Where a feed is in each partition's journal. Applications store its bytes, so every later release must read this
 * layout. Numbers are big-endian, and checksums are CRC-32C.
 *
 * <pre>
 *   0 version   1 checksum of the prefix   5 for each partition: position, fingerprint   then the checksum of the above
 * </pre>
 *
 * @param prefixCrc ties the position to its prefix, because another prefix has other records before it
 * @param marks one for each partition; or only the start of all partitions, if the position is not resolved
 * @param isResolved whether gateways have returned it
 */
public record FeedPosition(int prefixCrc, List<Mark> marks, boolean isResolved) {
    /** The last journal position that a feed has passed, and the gateway's fingerprint of the record there. */
    public record Mark(long position, long fingerprint) {}

    private static final byte VERSION = 1;
    private static final int FIXED_LENGTH = 1 + 2 * Integer.BYTES;
    private static final int MARK_LENGTH = 2 * Long.BYTES;

    /** Returns a start for any prefix and partition: 0, or a special position of {@code FeedModes}. */
    public static FeedPosition unresolved(final long position) {
        return new FeedPosition(0, List.of(new Mark(position, 0)), false);
    }

    public static FeedPosition of(final String prefix, final List<Mark> marks) {
        return new FeedPosition(crcOf(prefix), marks, true);
    }

    public boolean isFor(final String prefix) {
        return !isResolved || prefixCrc == crcOf(prefix);
    }

    public Mark markOf(final int partition) {
        return marks.get(isResolved ? partition : 0);
    }

    public byte[] encode() {
        final ByteBuffer bytes = ByteBuffer.allocate(FIXED_LENGTH + marks.size() * MARK_LENGTH)
                .put(VERSION)
                .putInt(prefixCrc);
        marks.forEach(mark -> bytes.putLong(mark.position()).putLong(mark.fingerprint()));
        return bytes.putInt(crcOf(bytes.array(), bytes.position())).array();
    }

    /** Returns why these bytes are not a position, or null if they are one. */
    public static String validate(final byte[] bytes) {
        final int checksumAt = bytes.length - Integer.BYTES;
        if (bytes.length < FIXED_LENGTH + MARK_LENGTH
                || ByteBuffer.wrap(bytes).getInt(checksumAt) != crcOf(bytes, checksumAt)) {
            return "it is truncated, or its checksum is wrong";
        }
        if (bytes[0] != VERSION) {
            return "a newer release has written it";
        }
        final boolean isInRange = (bytes.length - FIXED_LENGTH) % MARK_LENGTH == 0
                && decode(bytes).marks.stream().allMatch(mark -> mark.position() >= 0);
        return isInRange ? null : "a field is out of range";
    }

    /** Decodes valid bytes. */
    public static FeedPosition decode(final byte[] bytes) {
        final ByteBuffer fields = ByteBuffer.wrap(bytes).position(1);
        final int prefixCrc = fields.getInt();
        final List<Mark> marks = Stream.generate(() -> new Mark(fields.getLong(), fields.getLong()))
                .limit((bytes.length - FIXED_LENGTH) / MARK_LENGTH)
                .toList();
        return new FeedPosition(prefixCrc, marks, true);
    }

    private static int crcOf(final String prefix) {
        final byte[] bytes = prefix.getBytes(StandardCharsets.UTF_8);
        return crcOf(bytes, bytes.length);
    }

    private static int crcOf(final byte[] bytes, final int length) {
        final CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}

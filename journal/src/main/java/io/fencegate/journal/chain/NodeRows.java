package io.fencegate.journal.chain;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * A block of the rows of a chain file. Each row is one node.
 *
 * <pre>
 *   0 crc of the rest   4 level   8 last position   16 hash
 * </pre>
 *
 * <p>Not thread-safe. Does not allocate.
 */
final class NodeRows {
    static final int ROW_LENGTH = 48;
    static final int COUNT = 128;

    private static final int LEVEL = 4;
    private static final int LAST = 8;
    private static final int HASH = 16;

    final ByteBuffer bytes = ByteBuffer.allocate(COUNT * ROW_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    private final CRC32C crc = new CRC32C();

    /** Appends a row at the buffer's position. */
    void put(final Node node) {
        final int at = bytes.position();
        bytes.putInt(0).putInt(node.level).putLong(node.last).put(node.hash);
        bytes.putInt(at, checksum(at));
    }

    /** Reads a row before the buffer's position. Returns false if it is missing or damaged. */
    boolean get(final int index, final Node node) {
        final int at = index * ROW_LENGTH;
        if (at + ROW_LENGTH > bytes.position() || bytes.getInt(at) != checksum(at)) {
            return false;
        }
        node.level = bytes.getInt(at + LEVEL);
        node.last = bytes.getLong(at + LAST);
        bytes.get(at + HASH, node.hash);
        return node.level >= 0
                && node.level <= Node.LEVEL_MAX
                && node.last > 0
                && node.last % Node.span(node.level) == 0;
    }

    private int checksum(final int at) {
        crc.reset();
        crc.update(bytes.array(), at + LEVEL, ROW_LENGTH - LEVEL);
        return (int) crc.getValue();
    }
}

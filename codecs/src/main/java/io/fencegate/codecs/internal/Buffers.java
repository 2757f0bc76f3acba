package io.fencegate.codecs.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32C;

/** Writes and checksums the remaining bytes of a buffer. Stateless; writing does not allocate. */
public final class Buffers {
    private Buffers() {}

    /** Writes all remaining bytes at the channel's position. */
    public static void write(final ByteBuffer bytes, final FileChannel channel) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Writes all remaining bytes, and returns their number. Index 0 of the buffer is at this offset of the file. */
    public static int write(final ByteBuffer bytes, final FileChannel channel, final long offset) throws IOException {
        final int count = bytes.remaining();
        while (bytes.hasRemaining()) {
            channel.write(bytes, offset + bytes.position());
        }
        return count;
    }

    /** Returns the CRC-32C of the remaining bytes, and consumes them. */
    public static int crc(final ByteBuffer bytes) {
        final CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}

package io.fencegate.cluster.integrity;

import io.fencegate.codecs.internal.Buffers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads files and checks ranges of their bytes. */
public final class StoredBytes {
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(4096);

    private StoredBytes() {}

    /** Reads the start of a file into a little-endian buffer, which is empty if the file is missing. */
    public static ByteBuffer read(final Path file, final int lengthMax) throws IOException {
        if (!Files.exists(file)) {
            return ByteBuffer.allocate(0);
        }
        try (InputStream in = Files.newInputStream(file)) {
            return ByteBuffer.wrap(in.readNBytes(lengthMax)).order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    public static ByteBuffer read(final Path file) throws IOException {
        return read(file, Integer.MAX_VALUE);
    }

    public static int crc(final ByteBuffer bytes, final int offset, final int length) {
        return Buffers.crc(bytes.slice(offset, length));
    }

    public static boolean isZero(final ByteBuffer bytes, final int from, final int to) {
        for (int offset = from; offset < to; offset += ZEROS.capacity()) {
            final int length = Math.min(ZEROS.capacity(), to - offset);
            if (!bytes.slice(offset, length).equals(ZEROS.slice(0, length))) {
                return false;
            }
        }
        return true;
    }

    /** Fills the last four bytes with the CRC of the others. */
    public static byte[] withCrc(final ByteBuffer bytes) {
        final int length = bytes.capacity() - Integer.BYTES;
        return bytes.putInt(length, crc(bytes, 0, length)).array();
    }

    public static boolean endsWithCrc(final ByteBuffer bytes) {
        final int length = bytes.capacity() - Integer.BYTES;
        return length > 0 && bytes.getInt(length) == crc(bytes, 0, length);
    }
}

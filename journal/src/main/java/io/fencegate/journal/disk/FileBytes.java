package io.fencegate.journal.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads files in blocks. Stateless, and does not allocate. */
public final class FileBytes {
    private FileBytes() {}

    /**
     * Fills an empty buffer from a file offset, up to the buffer's limit or the end of the file. A {@link Background}
     * thread may pause first.
     *
     * @return the number of bytes read
     */
    public static int fill(final ByteBuffer bytes, final FileChannel channel, final long offset) throws IOException {
        Background.rest();
        int read;
        do {
            read = channel.read(bytes, offset + bytes.position());
        } while (read > 0 && bytes.hasRemaining());
        return bytes.position();
    }

    /** Returns the offset after the last non-zero byte among the first {@code length}, or 0 if all are zero. */
    public static int usedIn(final UnsafeBuffer bytes, final int length) {
        int end = length;
        while (end >= Long.BYTES && bytes.getLong(end - Long.BYTES) == 0) {
            end -= Long.BYTES;
        }
        while (end > 0 && bytes.getByte(end - 1) == 0) {
            end--;
        }
        return end;
    }
}

package io.fencegate.journal.fencelog;

import static io.fencegate.journal.fencelog.FenceLogDescriptor.checksum;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.journal.disk.FileBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads a file's messages through a fixed-size buffer, and validates each one's length and checksum.
 *
 * <p>Not thread-safe. Does not allocate per message.
 */
final class FileWindow implements AutoCloseable {
    /** Small, because recovery opens all fence log files after the checkpoint at once. */
    private static final int WINDOW_LENGTH = 64 << 10;

    private final FileChannel channel;
    private final String file;
    private final long fileLength;
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(WINDOW_LENGTH);
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private long windowOffset;
    private int windowLength;

    private FileWindow(final FileChannel channel, final Path path) throws IOException {
        this.channel = channel;
        file = path.toString();
        fileLength = channel.size();
    }

    static FileWindow open(final Path path) throws IOException {
        final FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
        try {
            return new FileWindow(channel, path);
        } catch (final IOException e) {
            channel.close();
            throw e;
        }
    }

    String file() {
        return file;
    }

    /** Returns the length of the file when it was opened. */
    long length() {
        return fileLength;
    }

    UnsafeBuffer buffer() {
        return buffer;
    }

    /** Returns the header of the message that {@link #find} last loaded. */
    MessageHeaderDecoder header() {
        return header;
    }

    /** Loads the message at a file offset. Returns its index in the buffer, or -1 if there is no intact message. */
    int find(final long offset) {
        final int index = load(offset, JournalLimits.HEADER_LENGTH);
        if (index < 0) {
            return -1;
        }
        header.wrap(buffer, index);
        final long length = header.length();
        if (length < JournalLimits.HEADER_LENGTH
                || length > JournalLimits.RESOURCE_LENGTH_MAX
                || header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return -1;
        }
        final int messageIndex = load(offset, (int) length);
        if (messageIndex < 0) {
            return -1;
        }
        header.wrap(buffer, messageIndex);
        return (int) header.crc() == checksum(buffer.addressOffset(), messageIndex, (int) length) ? messageIndex : -1;
    }

    /** Discards the buffered bytes, so that the next read sees what a gateway has written since. */
    void invalidate() {
        windowLength = 0;
    }

    /** Loads the header at a file offset, without validating it. */
    MessageHeaderDecoder headerAt(final long offset) {
        return header.wrap(buffer, Math.max(load(offset, JournalLimits.HEADER_LENGTH), 0));
    }

    /**
     * Returns the offset of the first non-zero byte at or after {@code from}, or the file's length if there is none.
     */
    long firstNonZero(final long from) {
        long offset = from;
        while (offset < fileLength) {
            final int index = load(offset, 1);
            if (index < 0) {
                return fileLength;
            }
            int i = index;
            while (i + Long.BYTES <= windowLength && buffer.getLong(i) == 0) {
                i += Long.BYTES;
            }
            for (; i < windowLength; i++) {
                if (buffer.getByte(i) != 0) {
                    return windowOffset + i;
                }
            }
            offset = windowOffset + windowLength;
        }
        return fileLength;
    }

    private int load(final long offset, final int length) {
        if (offset < windowOffset || offset + length > windowOffset + windowLength) {
            fill(offset);
        }
        return offset + length <= windowOffset + windowLength ? (int) (offset - windowOffset) : -1;
    }

    private void fill(final long offset) {
        try {
            windowLength = FileBytes.fill(bytes.clear(), channel, offset);
        } catch (final IOException e) {
            throw new UncheckedIOException("fence log cannot be read: file=" + file, e);
        }
        windowOffset = offset;
    }

    /** Closes the file and frees the buffer at once, which invalidates all messages read. */
    @Override
    public void close() throws IOException {
        buffer.wrap(0, 0);
        BufferUtil.free(bytes);
        channel.close();
    }
}

package io.fencegate.journal.segment;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.journal.disk.FileSpace;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentLength;
import io.fencegate.journal.queue.SegmentLocator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Internal: writes the segments of one generation of a journal that nobody reads yet. It uses plain writes, so it
 * preallocates nothing, and a full disk is an exception. Not thread-safe.
 */
public final class GenerationWriter implements AutoCloseable {
    private static final int BUFFER_LENGTH = 2 * Segment.DOCUMENT_LENGTH_MAX;
    private static final int SPACE_CHECK_LENGTH = 4 << 20;

    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    private final JournalDirectory directory;
    private final SegmentMaker maker;
    private final long generation;
    private final long freeFloorBytes;
    private FileChannel channel;
    private int number;
    private int salt;
    private long flushedLength;
    private long checkedLength;

    /** Creates a writer without touching any file. Its first segment has the number after {@code segmentBefore}. */
    public GenerationWriter(
            final JournalDirectory directory,
            final long journalId,
            final long generation,
            final int segmentBefore,
            final long freeFloorBytes) {
        this.directory = directory;
        this.generation = generation;
        this.freeFloorBytes = freeFloorBytes;
        maker = new SegmentMaker(directory, journalId, generation);
        number = segmentBefore;
    }

    /** Begins a segment if there is none, or if the current one has reached a length. Call it between batches. */
    public void rollAt(final long segmentLength) throws IOException {
        if (channel != null && flushedLength + bytes.position() < segmentLength) {
            return;
        }
        finish();
        FileSpace.check(directory.root(), Segment.FILE_LENGTH_MIN, freeFloorBytes);
        final Segment empty = maker.create(++number, Segment.FILE_LENGTH_MIN, 0);
        salt = empty.salt();
        flushedLength = empty.end();
        checkedLength = 0;
        empty.close(0);
        channel = FileChannel.open(directory.segmentFile(generation, number), StandardOpenOption.WRITE);
    }

    /** {@return the salt for the checksum of the next record} */
    public int salt() {
        return salt;
    }

    /** Appends a record that begins its buffer, and returns its locator. */
    public long append(final DirectBuffer record, final int length) throws IOException {
        if (bytes.remaining() < Segment.DOCUMENT_LENGTH_MAX) {
            flush();
        }
        final long locator = SegmentLocator.of(number, flushedLength + bytes.position());
        record.getBytes(0, bytes.putInt(length), length);
        while (!BitUtil.isAligned(bytes.position(), Integer.BYTES)) {
            bytes.put((byte) 0);
        }
        return locator;
    }

    /** Completes and syncs the current segment. */
    public void finish() throws IOException {
        if (channel != null) {
            flush();
            bytes.put(new byte[SegmentLength.TERMINATOR_LENGTH]);
            flush();
            channel.force(true);
            close();
        }
    }

    private void flush() throws IOException {
        if (flushedLength - checkedLength >= SPACE_CHECK_LENGTH) {
            checkedLength = flushedLength;
            FileSpace.check(directory.root(), SPACE_CHECK_LENGTH, freeFloorBytes);
        }
        flushedLength += Buffers.write(bytes.flip(), channel, flushedLength);
        bytes.clear();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
        channel = null;
    }
}

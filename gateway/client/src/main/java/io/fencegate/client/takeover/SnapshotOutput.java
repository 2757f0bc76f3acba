package io.fencegate.client.takeover;

import io.fencegate.client.session.writer.Batch;
import io.fencegate.codecs.RecordFlags;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import org.agrona.MutableDirectBuffer;

/**
 * Cuts a snapshot into chunks. It holds bytes back until its buffer is full and more follow, so that the last chunk can
 * be marked. Only {@link #end} does that: a state that fails may close the stream too.
 */
final class SnapshotOutput extends OutputStream {
    /** A fraction of a writer's window, so that several chunks are in flight. */
    private static final int CHUNK_LENGTH_MAX = 32 << 10;

    /** Keeps a duty cycle short. */
    private static final int CHUNKS_PER_POLL = 4;

    private final LogWriter writer;
    private final MutableDirectBuffer buffer;
    private final int chunkLength;
    private final int lengthMax;
    private final long offsetFirst;
    private int length;
    private int sentLength;
    private long chunkCount;

    /** The flags of the chunk that takes the last of the buffered bytes; none if that chunk is not due. */
    private int flagsLast;

    /** The chunk that met back pressure, or null. */
    private Batch unsent;

    private boolean isEnded;
    private RuntimeException failure;

    SnapshotOutput(final LogWriter writer, final SnapshotBuffer memory, final long offsetFirst, final boolean waits) {
        this.offsetFirst = offsetFirst;
        this.writer = writer;
        buffer = memory.bytes();
        chunkLength = Math.max(1, Math.min(CHUNK_LENGTH_MAX, writer.chunkLengthMax()));
        lengthMax = Math.max(1, memory.lengthMax(waits) / chunkLength) * chunkLength;
    }

    /** Returns an unfinished snapshot of one empty chunk, which fills an offset, and which every reader ignores. */
    static SnapshotOutput filler(final LogWriter writer, final SnapshotBuffer memory, final long offset) {
        final SnapshotOutput unfinished = new SnapshotOutput(writer, memory, offset, true);
        unfinished.flagsLast = RecordFlags.CHUNK;
        return unfinished;
    }

    @Override
    public void write(final int value) throws IOException {
        makeRoom();
        buffer.putByte(length++, (byte) value);
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int count) throws IOException {
        Objects.checkFromIndexSize(offset, count, bytes.length);
        for (int done = 0; done < count; ) {
            makeRoom();
            final int part = Math.min(count - done, lengthMax - length);
            buffer.putBytes(length, bytes, offset + done, part);
            length += part;
            done += part;
        }
    }

    private void makeRoom() throws IOException {
        if (length == lengthMax && !isEnded) {
            try {
                flagsLast = RecordFlags.CHUNK;
                send(true);
                length = 0;
                sentLength = 0;
            } catch (final RuntimeException thrown) {
                failure = thrown;
                isEnded = true;
            }
        }
        if (isEnded) {
            throw new IOException("The snapshot has ended.", failure);
        }
    }

    /** Ends the stream, and drops the rest of an incomplete snapshot. It throws a failure that the state has caught. */
    void end(final boolean isComplete) {
        isEnded = true;
        flagsLast = isComplete ? RecordFlags.CHUNK | RecordFlags.CHUNK_LAST : RecordFlags.NONE;
        if (failure != null) {
            throw failure;
        }
    }

    /** Offers the chunks that are due, and returns whether none is left. */
    boolean send(final boolean waits) {
        for (int count = 0; flagsLast != RecordFlags.NONE && (waits || count < CHUNKS_PER_POLL); count++) {
            final int part = Math.min(chunkLength, length - sentLength);
            final boolean isLast = sentLength + part == length;
            if (unsent == null) {
                unsent = newChunk(part, isLast ? flagsLast : RecordFlags.CHUNK);
            }
            if (!writer.offer(unsent, waits)) {
                return false;
            }
            unsent = null;
            chunkCount++;
            sentLength += part;
            flagsLast = isLast ? RecordFlags.NONE : flagsLast;
        }
        return flagsLast == RecordFlags.NONE;
    }

    /** The condition keeps a chunk from following anything but its predecessor. */
    private Batch newChunk(final int part, final int flags) {
        final Batch chunk = writer.newChunk()
                .flags(chunkCount == 0 ? flags | RecordFlags.CHUNK_FIRST : flags)
                .ifNext(offsetFirst + chunkCount);
        chunk.add(buffer, sentLength, part);
        return chunk;
    }
}

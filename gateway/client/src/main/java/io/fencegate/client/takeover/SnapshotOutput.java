package io.fencegate.client.takeover;

import io.fencegate.client.error.RefusedException;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.codecs.RecordFlags;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Cuts a snapshot into chunks. A full chunk is held back until more follows, so that the last one can be marked. Only
 * {@link #finish} does that: a state that fails may close the stream too.
 */
final class SnapshotOutput extends OutputStream {
    /** A quarter of a writer's window, so that several chunks are in flight. */
    private static final int CHUNK_LENGTH_MAX = 32 << 10;

    private final LogWriter writer;
    private final byte[] chunk;
    private final long offsetFirst;
    private int length;
    private long chunkCount;
    private boolean isEnded;
    private RuntimeException failure;

    SnapshotOutput(final LogWriter writer, final long offsetFirst) {
        this.offsetFirst = offsetFirst;
        this.writer = writer;
        chunk = new byte[Math.max(1, Math.min(CHUNK_LENGTH_MAX, writer.chunkLengthMax()))];
    }

    /** Fills one offset with an unfinished snapshot, which every reader ignores, and returns its chunk. */
    static LogWriter.Written skipOffset(final LogWriter writer, final long offset) {
        final SnapshotOutput unfinished = new SnapshotOutput(writer, offset);
        unfinished.send(RecordFlags.CHUNK);
        return unfinished.finish(false);
    }

    @Override
    public void write(final int value) throws IOException {
        makeRoom();
        chunk[length++] = (byte) value;
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int count) throws IOException {
        Objects.checkFromIndexSize(offset, count, bytes.length);
        for (int done = 0; done < count; ) {
            makeRoom();
            final int part = Math.min(count - done, chunk.length - length);
            System.arraycopy(bytes, offset + done, chunk, length, part);
            length += part;
            done += part;
        }
    }

    private void makeRoom() throws IOException {
        if (length == chunk.length && !isEnded) {
            send(RecordFlags.CHUNK);
        }
        if (isEnded) {
            throw new IOException("The snapshot has ended.", failure);
        }
    }

    private void send(final int flags) {
        // The condition keeps a chunk from following anything but its predecessor.
        final Batch batch = new Batch()
                .flags(chunkCount == 0 ? flags | RecordFlags.CHUNK_FIRST : flags)
                .ifNext(offsetFirst + chunkCount);
        batch.add(new UnsafeBuffer(chunk), 0, length);
        try {
            writer.writeChunk(batch);
            chunkCount++;
            length = 0;
        } catch (final RuntimeException thrown) {
            failure = thrown;
            isEnded = true;
        }
    }

    /**
     * Ends the stream, writes the last chunk if the snapshot is complete, and waits for all chunks. It throws the
     * writer's first failure, even if the state has caught that.
     *
     * @return the last chunk that was written, or null
     */
    LogWriter.Written finish(final boolean isComplete) {
        if (isComplete && !isEnded) {
            send(RecordFlags.CHUNK | RecordFlags.CHUNK_LAST);
        }
        isEnded = true;
        try {
            writer.flushChunks();
        } catch (final RefusedException refused) {
            // The chunks after a refused one are refused too.
            failure = failure == null ? refused : failure;
        }
        if (failure != null) {
            throw failure;
        }
        return chunkCount == 0 ? null : writer.lastChunk();
    }
}

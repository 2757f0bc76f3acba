package io.fencegate.client.takeover;

import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.codecs.RecordFlags;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.function.Supplier;

/** Joins the chunks of one snapshot as they arrive. It remembers why it broke off, even if the state catches that. */
final class SnapshotInput extends InputStream {
    private final Supplier<RecordQueue> more;
    private RecordQueue records;
    private int index;
    private int limit;
    private boolean isLastChunk;
    private boolean isReplaced;
    private RuntimeException failure;

    /** The queue is at the snapshot's first chunk. {@code more} returns the later records, or null at the end. */
    SnapshotInput(final RecordQueue records, final Supplier<RecordQueue> more) {
        this.records = records;
        this.more = more;
        startChunk();
    }

    private void startChunk() {
        index = records.payloadOffset();
        limit = index + records.payloadLength();
        isLastChunk = records.has(RecordFlags.CHUNK_LAST);
    }

    @Override
    public int read() throws IOException {
        return hasBytes() ? Byte.toUnsignedInt(records.buffer().getByte(index++)) : -1;
    }

    @Override
    public int read(final byte[] bytes, final int offset, final int count) throws IOException {
        Objects.checkFromIndexSize(offset, count, bytes.length);
        if (count == 0 || !hasBytes()) {
            return count == 0 ? 0 : -1;
        }
        final int part = Math.min(count, limit - index);
        records.buffer().getBytes(index, bytes, offset, part);
        index += part;
        return part;
    }

    /** Waits for the next chunk, because callers take 0 for the end of the stream. */
    @Override
    public int available() throws IOException {
        return hasBytes() ? limit - index : 0;
    }

    private boolean hasBytes() throws IOException {
        while (index == limit && !isLastChunk) {
            if (isBroken()) {
                throw new IOException(
                        "The snapshot was replaced, or the gateway failed, while it was loaded.", failure);
            }
            nextChunk();
        }
        return index < limit;
    }

    private void nextChunk() {
        try {
            while (records != null && !records.next()) {
                records = more.get();
            }
        } catch (final RuntimeException thrown) {
            failure = thrown;
            return;
        }
        isReplaced = records == null || !records.has(RecordFlags.CHUNK) || records.has(RecordFlags.CHUNK_FIRST);
        if (!isReplaced) {
            startChunk();
        }
    }

    boolean isBroken() {
        return isReplaced || failure != null;
    }

    /**
     * Skips what the state has not read, and throws the failure of the read, if any.
     *
     * @return the position after the snapshot's last chunk, or null if that is missing
     */
    LogPosition finish() {
        while (!isLastChunk && !isBroken()) {
            nextChunk();
        }
        index = limit;
        if (failure != null) {
            throw failure;
        }
        return isReplaced ? null : records.positionAfter();
    }
}

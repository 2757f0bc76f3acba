package io.fencegate.client.takeover;

import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.codecs.RecordFlags;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.agrona.DirectBuffer;

/**
 * Joins the chunks of one snapshot: first those that it has collected, and then the others as they arrive. It remembers
 * why it broke off, even if the state catches that.
 */
final class SnapshotInput extends InputStream {
    private final RecordFeed feed;
    private final Feeds feeds;
    private final SnapshotBuffer memory;
    private RecordQueue records;
    private DirectBuffer bytes;
    private int index;
    private int limit;
    private boolean hasFirstChunk;
    private boolean isLastChunk;
    private boolean isReplaced;
    private RuntimeException failure;

    /** The feed starts at the snapshot's first chunk. */
    SnapshotInput(final RecordFeed feed, final Feeds feeds, final SnapshotBuffer memory) {
        this.feed = feed;
        this.feeds = feeds;
        this.memory = memory;
        bytes = memory.bytes();
    }

    /** Copies the chunks that have arrived. Returns true once no more can be collected, so that reading may begin. */
    boolean collect(final boolean waits) {
        boolean mayTake = true;
        while (!isLastChunk && !isReplaced && (!hasFirstChunk || limit < memory.lengthMax(waits))) {
            if (records != null && records.next()) {
                if (acceptChunk()) {
                    memory.bytes().putBytes(limit, records.buffer(), records.payloadOffset(), records.payloadLength());
                    limit += records.payloadLength();
                }
            } else if (mayTake) {
                records = feeds.take(feed, waits);
                isReplaced = records == null && feed.isComplete();
                mayTake = waits;
            } else {
                return false;
            }
        }
        return true;
    }

    /** Returns false if the current record does not continue the snapshot. */
    private boolean acceptChunk() {
        isReplaced = !records.has(RecordFlags.CHUNK) || records.has(RecordFlags.CHUNK_FIRST) == hasFirstChunk;
        isLastChunk = !isReplaced && records.has(RecordFlags.CHUNK_LAST);
        hasFirstChunk = true;
        return !isReplaced;
    }

    @Override
    public int read() throws IOException {
        return hasBytes() ? Byte.toUnsignedInt(bytes.getByte(index++)) : -1;
    }

    @Override
    public int read(final byte[] target, final int offset, final int count) throws IOException {
        Objects.checkFromIndexSize(offset, count, target.length);
        if (count == 0 || !hasBytes()) {
            return count == 0 ? 0 : -1;
        }
        final int part = Math.min(count, limit - index);
        bytes.getBytes(index, target, offset, part);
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
                records = feeds.take(feed, true);
            }
        } catch (final RuntimeException thrown) {
            failure = thrown;
            return;
        }
        isReplaced = records == null;
        if (!isReplaced && acceptChunk()) {
            bytes = records.buffer();
            index = records.payloadOffset();
            limit = index + records.payloadLength();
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

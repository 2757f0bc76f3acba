package io.fencegate.journal.chain;

import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.agrona.CloseHelper;

/**
 * Reads a chain file: nodes that cover consecutive positions, in order. A missing file has no rows. Reads throw
 * {@link JournalCorruptException} if a row is damaged, and {@link UncheckedIOException} if it cannot be read.
 *
 * <p>Not thread-safe. Does not allocate per row.
 */
final class NodeFile implements AutoCloseable {
    private final NodeRows rows = new NodeRows();
    private final Node node = new Node();
    private final Path path;
    private final FileChannel channel;
    private long block = -1;
    private long count;

    /** The first position of each block that a search has visited, so that later searches read only one block. */
    private long[] blockFirsts;

    private NodeFile(final Path path, final FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /** Opens a file without the rows at its end that are torn, or that reach beyond a position. */
    static NodeFile open(final Path path, final long positionMax) throws IOException {
        final NodeFile file;
        try {
            file = new NodeFile(path, FileChannel.open(path));
        } catch (final NoSuchFileException missing) {
            return new NodeFile(path, null);
        }
        try {
            file.count = file.channel.size() / NodeRows.ROW_LENGTH;
            while (file.count > 0 && (!file.tryRead(file.count - 1) || file.node.last > positionMax)) {
                file.count--;
            }
            return file;
        } catch (final IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    Path path() {
        return path;
    }

    long count() {
        return count;
    }

    /** Returns the last position that the rows cover, or 0 if there are none. */
    long last() {
        return count == 0 ? 0 : read(count - 1).last;
    }

    /** Reads a row. The node is valid until the next call of any method. */
    Node read(final long row) {
        if (!tryRead(row)) {
            throw damaged(row);
        }
        return node;
    }

    /** Reads a row, which must continue a range. */
    Node readAfter(final Frontier range, final long row) {
        if (!range.isNext(read(row))) {
            throw damaged(row);
        }
        return node;
    }

    /** Returns the row that covers a position. That is the first row for an earlier one, and the last for a later one. */
    long rowOf(final long position) {
        if (blockFirsts == null) {
            blockFirsts = new long[Math.toIntExact(Math.ceilDiv(count, NodeRows.COUNT))];
        }
        long low = 0;
        final long high = count - 1;
        // Rows at the start of a block are tried first, and they are remembered.
        for (long step = Long.highestOneBit(Math.max(high, 1)); step > 0; step >>= 1) {
            if (low + step <= high && firstOf(low + step) <= position) {
                low += step;
            }
        }
        return low;
    }

    private long firstOf(final long row) {
        if (row % NodeRows.COUNT != 0) {
            return read(row).first();
        }
        final int index = (int) (row / NodeRows.COUNT);
        if (blockFirsts[index] == 0) {
            blockFirsts[index] = read(row).first();
        }
        return blockFirsts[index];
    }

    private boolean tryRead(final long row) {
        if (block != row / NodeRows.COUNT) {
            block = -1;
            try {
                FileBytes.fill(rows.bytes.clear(), channel, row / NodeRows.COUNT * rows.bytes.capacity());
            } catch (final IOException e) {
                throw new UncheckedIOException("the hash chain cannot be read: file=" + path, e);
            }
            block = row / NodeRows.COUNT;
        }
        return rows.get((int) (row % NodeRows.COUNT), node);
    }

    private JournalCorruptException damaged(final long row) {
        return new JournalCorruptException(
                path.toString(),
                0,
                "a file of the hash chain is damaged: offset=" + row * NodeRows.ROW_LENGTH
                        + "; see \"Has anything changed?\" in docs/operate/audit.md");
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
    }
}

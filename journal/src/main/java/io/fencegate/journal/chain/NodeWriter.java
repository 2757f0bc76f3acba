package io.fencegate.journal.chain;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.LongPredicate;

/**
 * Appends nodes to a chain file. Consecutive nodes are merged into as few rows as possible, until a {@link #cut}.
 *
 * <p>Not thread-safe. Does not allocate per node.
 */
final class NodeWriter implements AutoCloseable {
    private final NodeRows rows = new NodeRows();
    private final Frontier merged;
    private final Path path;
    private final FileChannel channel;
    private long rowsAdded;

    /**
     * Opens or creates a file in a journal's directory.
     *
     * @param rowsKept the rows after these are removed
     * @param position the first position of the first node that will be added
     */
    NodeWriter(final Path path, final long rowsKept, final long position) throws IOException {
        this.path = path;
        merged = new Frontier(position);
        channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            new KeptDirectory(new JournalDirectory(path.getParent())).adoptOwner(path);
            truncate(rowsKept);
        } catch (final IOException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * Atomically replaces a file by the rows of a source, which may be that file.
     *
     * @param isUnchanged selects the rows that stay as they are; the others are merged
     */
    static void rewrite(final NodeFile source, final LongPredicate isUnchanged, final Path target) throws IOException {
        final Path temporary = JournalDirectory.fresh(target);
        try (NodeWriter writer = new NodeWriter(temporary, 0, source.read(0).first())) {
            for (long row = 0; row < source.count(); row++) {
                final Node node = source.readAfter(writer.merged, row);
                if (isUnchanged.test(row)) {
                    writer.addAlone(node);
                } else {
                    writer.add(node);
                }
            }
            writer.sync();
            SyncedFile.install(temporary, target);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    void truncate(final long rowsKept) throws IOException {
        channel.truncate(rowsKept * NodeRows.ROW_LENGTH).position(rowsKept * NodeRows.ROW_LENGTH);
    }

    void add(final Node node) {
        merged.add(node);
    }

    /** Adds a node as a row of its own. */
    void addAlone(final Node node) {
        cut();
        merged.add(node);
        cut();
    }

    /** Ends a row after the last node. */
    void cut() {
        for (int i = 0; i < merged.size(); i++) {
            if (!rows.bytes.hasRemaining()) {
                flush();
            }
            rows.put(merged.node(i));
        }
        rowsAdded += merged.size();
        merged.restart(merged.last() + 1);
    }

    long lengthAdded() {
        return rowsAdded * NodeRows.ROW_LENGTH;
    }

    /** Cuts, and makes all rows durable. The caller syncs the directory. */
    void sync() throws IOException {
        cut();
        flush();
        channel.force(false);
    }

    private void flush() {
        try {
            Buffers.write(rows.bytes.flip(), channel);
            rows.bytes.clear();
        } catch (final IOException e) {
            throw new UncheckedIOException("the hash chain cannot be written: file=" + path, e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

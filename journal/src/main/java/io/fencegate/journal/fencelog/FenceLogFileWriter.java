package io.fencegate.journal.fencelog;

import static io.fencegate.journal.fencelog.FenceLogDescriptor.HEADER_OFFSET;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.SLOTS;
import static io.fencegate.journal.fencelog.FenceLogDescriptor.slotOffset;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.disk.FileSpace;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * One fence log file, fully preallocated and open for appends.
 *
 * <p>One thread creates it. The event loop then appends to it, and the sync agent syncs it.
 */
class FenceLogFileWriter implements AutoCloseable {
    private static final int ZEROS_LENGTH = 64 << 10;

    private final long number;
    private final int length;
    private final FileChannel channel;
    private volatile FenceLogFileWriter successor;

    FenceLogFileWriter(final long number, final int length, final FileChannel channel) {
        this.number = number;
        this.length = length;
        this.channel = channel;
    }

    /** Creates an empty file atomically: after a crash it is either absent, or complete and synced. */
    static FenceLogFileWriter create(
            final JournalDirectory directory, final long number, final long journalId, final int length)
            throws IOException {
        final Path path = directory.fenceLog(number);
        final Path temporary = JournalDirectory.fresh(path);
        Files.deleteIfExists(temporary);
        final FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            FileSpace.disableCopyOnWrite(temporary);
            final FenceLogFileWriter file = new FenceLogFileWriter(number, length, channel);
            file.fill(journalId);
            SyncedFile.install(temporary, path);
            return file;
        } catch (final IOException e) {
            channel.close();
            Files.deleteIfExists(temporary);
            throw e;
        }
    }

    private void fill(final long journalId) throws IOException {
        final ByteBuffer zeros = ByteBuffer.allocateDirect(ZEROS_LENGTH);
        for (long offset = 0; offset < length; ) {
            zeros.limit((int) Math.min(ZEROS_LENGTH, length - offset)).position(0);
            offset += write(zeros, offset);
        }
        final EntryEncoder encoder = new EntryEncoder();
        write(encoder.logHeader(journalId), HEADER_OFFSET);
        for (int slot = 0; slot < SLOTS; slot++) {
            write(encoder.synced(0, 0, 0), slotOffset(slot));
        }
        channel.force(true);
    }

    int write(final ByteBuffer bytes, final long offset) throws IOException {
        return Buffers.write(bytes, channel, offset);
    }

    void sync() throws IOException {
        channel.force(false);
    }

    long number() {
        return number;
    }

    int length() {
        return length;
    }

    /**
     * Links the file in which the log continues. No entry is appended to this one afterwards. Event loop thread only.
     */
    void successor(final FenceLogFileWriter next) {
        successor = next;
    }

    FenceLogFileWriter successor() {
        return successor;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

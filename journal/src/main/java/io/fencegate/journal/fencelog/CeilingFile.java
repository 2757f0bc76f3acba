package io.fencegate.journal.fencelog;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.disk.FileSpace;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.agrona.CloseHelper;

/**
 * Writes a running gateway's {@link StoredCeiling} and its {@link Witness}. The file is overwritten in place, so a
 * change needs no space.
 *
 * <p>{@link #witness} belongs to the event loop, and {@link #store} to the sync agent.
 */
public final class CeilingFile implements AutoCloseable {
    private final CRC32C crc = new CRC32C();
    private final Path path;
    private final FileChannel channel;
    private final Witness witness;
    private final ByteBuffer content;

    private CeilingFile(final Path path, final FileChannel channel, final Witness witness) throws IOException {
        this.path = path;
        this.channel = channel;
        this.witness = witness;
        content = StoredCeiling.template(witness.path());
    }

    /**
     * Creates the file atomically, with no ceiling yet. Requires the writer lock.
     *
     * @param sharedMemory the directory for the witness
     * @throws IOException if there is no space, or that directory is not on a tmpfs
     */
    public static CeilingFile create(final JournalDirectory directory, final long journalId, final Path sharedMemory)
            throws IOException {
        final Witness witness = Witness.create(sharedMemory, directory, journalId);
        final Path temporary = JournalDirectory.fresh(directory.ceiling());
        FileChannel channel = null;
        try {
            channel = FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            FileSpace.disableCopyOnWrite(temporary);
            final CeilingFile file = new CeilingFile(directory.ceiling(), channel, witness);
            file.write(0);
            channel.force(true);
            SyncedFile.install(temporary, directory.ceiling());
            return file;
        } catch (final IOException e) {
            CloseHelper.quietCloseAll(channel, witness);
            Witness.delete(witness.path(), directory);
            Files.deleteIfExists(temporary);
            throw e;
        }
    }

    /** Notes the end of the fence log, before an open is acknowledged without a sync. Does not allocate or block. */
    public void witness(final long offset) {
        witness.store(offset);
    }

    /**
     * Writes and syncs a ceiling, or 0 for none.
     *
     * @throws UncheckedIOException if that fails; the process must stop
     */
    public void store(final long token) {
        try {
            write(token);
            channel.force(false);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot store the token ceiling: file=" + path, e);
        }
    }

    private void write(final long token) throws IOException {
        StoredCeiling.putToken(content.clear(), token, crc);
        Buffers.write(content, channel, 0);
    }

    /** Closes both files, and leaves them in place. Call it after all agents have stopped. */
    @Override
    public void close() {
        CloseHelper.closeAll(channel, witness);
    }
}
